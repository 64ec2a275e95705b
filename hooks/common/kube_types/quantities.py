"""Reads Kubernetes quantities such as 1.5Gi."""

import re
from decimal import Decimal

QUANTITY_PATTERN = (
    r"^\s*([-+]?(?:[0-9]{1,30}(?:\.[0-9]{0,30})?|\.[0-9]{1,30}))"
    r"(?:([KMGTPE])i|([numkMGTPE])|[eE]([-+]?[0-9]{1,2}))?\s*$"
)
"""Also valid in a JSON Schema."""


def parse_quantity(value: object) -> Decimal | None:
    """Returns the number that a quantity stands for, or None if the value is not a quantity."""
    found = re.match(QUANTITY_PATTERN, str(value))
    if found is None:
        return None
    number, binary, decimal, exponent = found.groups()
    if binary:
        return Decimal(number) * Decimal(1024) ** ("KMGTPE".index(binary) + 1)
    return Decimal(number).scaleb(3 * ("num kMGTPE".index(decimal) - 3) if decimal else int(exponent or 0))

"""Says what can be required of a value that differs between two renders."""

import re
from typing import Any

_TIME = re.compile(r"\d{10}|\d{14}|\d{4}-\d\d-\d\d.*")
_PEM = re.compile(r"-----BEGIN [A-Z ]+-----[^-]{40,}-----END [A-Z ]+-----|LS0tLS1CRUdJTi[\w+/=]{40,}")
"""A key or certificate, as text or in Base64."""
_PASSWORD_OR_KEY = re.compile(r"[\w+/=-]+|-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]+-----END [A-Z ]+-----\s*")


def have_same_shape(first: Any, second: Any) -> bool:
    """Says whether two values are equally long, apart from keys, certificates and times, whose lengths vary."""
    if first is None or second is None:
        return False
    texts = [str(first), str(second)]
    if all(_TIME.fullmatch(text) for text in texts):
        return True
    lengths = [[len(part) for part in _PEM.split(text)] for text in texts]
    return lengths[0] == lengths[1]


def must_be_kept(path: str, value: Any) -> bool:
    """Says whether a value is a password, an ID or a private key in a Secret or a ConfigMap.

    A time, a checksum annotation, a certificate or a file that contains a password may change with the chart.
    """
    text = str(value)
    return path.startswith(".data.") and bool(_PASSWORD_OR_KEY.fullmatch(text)) and not _TIME.fullmatch(text)

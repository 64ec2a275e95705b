"""Reads the values that restrict users, which each chart records in its main CRD."""

import json

from hooks.common.kube_types.objects import Raw, dig

RESTRICTIONS = "arubacloud.com/restrictions"


def recorded_restrictions(crd: Raw | None) -> dict[str, Raw] | None:
    """Returns the values by their section, or None without a record. Raises ValueError for other content."""
    if not (text := dig(crd, "metadata", "annotations", RESTRICTIONS)):
        return None
    try:
        sections = json.loads(text)
    except ValueError:
        sections = None
    if not (isinstance(sections, dict) and all(isinstance(values, dict) for values in sections.values())):
        name = dig(crd, "metadata", "name")
        raise ValueError(f"the annotation {RESTRICTIONS} of the CRD {name} does not contain chart values")
    return sections

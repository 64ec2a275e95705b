"""The groups of kinds that an installation can enable. A kind without a group is always served.

A group is disabled by default, because its CRDs may not be installed. A related rule for a kind without a CRD blocks
every pass of the object that has the rule (mc §4.4).
"""

GROUPS = ("connectivity", "containers", "databases", "keys", "operations")
NONE = "none"
"""Stands for no group where an empty value would mean the default."""


def parse_groups(text: str) -> tuple[str, ...]:
    """Returns the groups in a list with commas. Raises ValueError for an unknown one."""
    names = {name.strip() for name in text.split(",")} - {""}
    if names != {NONE} and not names <= set(GROUPS):
        raise ValueError(f"expected {NONE}, or a comma-separated list of {', '.join(GROUPS)}")
    return tuple(group for group in GROUPS if group in names)


def missing_group_hint(group: str) -> str:
    return f"it needs the group {group} in the setting kind-groups (chart value enableGroups.{group}=true)"

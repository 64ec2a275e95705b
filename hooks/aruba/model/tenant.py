"""The rule for tenant names. They become part of a path in Vault, so most characters are forbidden."""

import re

TENANT = r"^([A-Za-z0-9_][A-Za-z0-9._-]{0,126})?$"
"""The pattern in the CRDs. It allows an empty value, which means that no tenant is set."""


def is_valid_tenant(tenant: str) -> bool:
    """Whether the name is safe as a segment of a path. Checked again because the schema can be bypassed."""
    return re.fullmatch(TENANT.strip("^$"), tenant) is not None and ".." not in tenant

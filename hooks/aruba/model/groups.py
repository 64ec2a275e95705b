"""The groups of kinds that an installation can enable. A kind without a group is always served."""

from __future__ import annotations

GROUPS = ("containers", "databases")

"""Type aliases and constants that many tests share."""

from __future__ import annotations

from typing import Any

Object = dict[str, Any]
"""A JSON object: a Kubernetes object, a part of one, or a row of the simulated cloud."""

MERGE_PATCH_HEADERS = {"Content-Type": "application/merge-patch+json"}

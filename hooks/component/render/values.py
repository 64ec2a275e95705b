"""Merges the values for charts and templates."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from hooks.common.parsing.documents import merge_values
from hooks.component.render.documents import read_values
from hooks.component.render.fault import BadInput
from hooks.component.render.job import RenderJob


def combine_values(job: RenderJob, files: Sequence[tuple[str, bytes]]) -> dict[str, Any]:
    """Merges the decrypted `spec.valuesFiles`, the entries of `spec.valuesFrom` and `spec.values`, in this order."""
    if not isinstance(job.values, dict | None):
        raise BadInput("spec.values must be an object with names and values")
    by_origin: dict[str, bytes] = {}
    for origin, content in (*files, *job.values_from):
        by_origin.pop(origin, None)  # what is named twice counts at its last place
        by_origin[origin] = content
    return merge_values(read_values(by_origin), job.values or {})

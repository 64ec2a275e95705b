"""Merges the values for charts and templates."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from hooks.component.render.documents import read_values
from hooks.component.render.fault import BadInput
from hooks.component.render.job import Job
from hooks.reading.documents import merged


def given_values(job: Job, files: Sequence[tuple[str, bytes]]) -> dict[str, Any]:
    """Merges the decrypted `spec.valuesFiles`, the entries of `spec.valuesFrom` and `spec.values`, in this order."""
    if not isinstance(job.values, dict | None):
        raise BadInput("spec.values must be an object with names and values")
    given: dict[str, bytes] = {}
    for origin, content in (*files, *job.values_from):
        given.pop(origin, None)  # what is named twice counts at its last place
        given[origin] = content
    return merged(read_values(given), job.values or {})

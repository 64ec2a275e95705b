"""Merges the values for charts and templates."""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from typing import Any

from hooks.component.render.documents import read_maps
from hooks.component.render.fault import BadInput
from hooks.component.render.job import Job
from hooks.reading.documents import merged


def given_values(job: Job, files: Sequence[tuple[str, bytes]]) -> dict[str, Any]:
    """Merges the decrypted `spec.valuesFiles`, the entries of `spec.valuesFrom` and `spec.values`, in this order."""
    if not isinstance(job.values, dict | None):
        raise BadInput("spec.values must be an object with names and values")
    values: dict[str, Any] = {}
    for origin, content in (*files, *job.values_from):
        # As Helm does, this merges the documents of one file first.
        values = merged(values, reduce(merged, read_maps(origin, content, secret=True), {}))
    return merged(values, job.values or {})

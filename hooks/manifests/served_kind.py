"""Describes a kind to the manifest writers."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.manifests.schema import Schema


class ServedKind(NamedTuple):
    """A kind that an operator serves. CRD, reference page and samples follow from it."""

    names: dict[str, Any]
    """`spec.names` of the CRD."""
    columns: list[dict[str, Any]]
    """What `kubectl get` shows."""
    spec: Schema
    """The schema of the spec. Its description is also the description of the kind."""
    status: Schema | None = None
    """The schema of the status. Without it, the kind has no status subresource."""
    rules: Sequence[dict[str, Any]] = ()
    """CEL rules for the whole object."""
    selectable: Sequence[str] = ()
    """JSON paths of the fields that field selectors can name."""
    samples: Mapping[str, Raw] = {}
    """Sample objects by the end of their file names; the page shows `full`. Empty if users create none."""
    annotations: Mapping[str, str] = {}
    """The annotations of the CRD."""


def printer_column(name: str, path: str, kind: str = "string", priority: int = 0) -> dict[str, Any]:
    """Returns a column; one with a priority above 0 is shown only with `-o wide`."""
    column: dict[str, Any] = {"name": name, "type": kind, "jsonPath": path}
    return {**column, "priority": priority} if priority else column

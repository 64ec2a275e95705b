"""Defines the columns that `kubectl get` shows for a kind. Called by `crd` and `pages`."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, get_args

from pydantic import BaseModel

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import Column, To
from hooks.manifests.served_kind import printer_column


def printer_columns(kind: Kind) -> list[dict[str, Any]]:
    """Returns the columns: first the state, then the kind's own columns, the age, and the message.

    A message has any length, and kubectl cuts nothing. So only `-o wide` shows it, where it moves no other column.
    """
    return [
        printer_column("Phase", ".status.phase"),
        printer_column("Ready", '.status.conditions[?(@.type=="Ready")].status'),
        printer_column("Reason", '.status.conditions[?(@.type=="Ready")].reason'),
        printer_column("State", ".status.cloudState", priority=1),
        *_declared_columns(kind.spec, ".spec"),
        *_declared_columns(kind.status, ".status"),
        printer_column("Resource ID", ".status.resourceID", priority=1),
        printer_column("Age", ".metadata.creationTimestamp", "date"),
        printer_column("Message", ".status.message", priority=1),
    ]


def _declared_columns(model: type[BaseModel], path: str) -> Iterator[dict[str, Any]]:
    for name, info in model.model_fields.items():
        leaf = ".name" if any(isinstance(mark, To) for mark in info.metadata) else ""
        for mark in info.metadata:
            if isinstance(mark, Column):
                yield printer_column(mark.name, f"{path}.{name}{leaf}", mark.type, mark.priority)
        for inner in (info.annotation, *get_args(info.annotation)):
            if isinstance(inner, type) and issubclass(inner, BaseModel):
                yield from _declared_columns(inner, f"{path}.{name}")

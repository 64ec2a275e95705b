"""`Key`, which identifies a Kubernetes object for both operators and all commands."""

from __future__ import annotations

from typing import NamedTuple

from hooks.common.kube_types.objects import Raw


class Key(NamedTuple):
    """Identifies an object in a cluster. The version is no part of it: one object can be read in several versions."""

    group: str
    """Empty for the core group."""
    kind: str
    namespace: str
    """Empty for a cluster-scoped object."""
    name: str

    @classmethod
    def of(cls, live: Raw) -> Key:
        """Returns the key of a live object."""
        meta = live["metadata"]
        return cls(live["apiVersion"].rpartition("/")[0], live["kind"], meta.get("namespace", ""), meta["name"])

    @property
    def path(self) -> str:
        """`namespace/name`, or the name alone."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name

    def __str__(self) -> str:
        return f"{self.kind} {self.path}"

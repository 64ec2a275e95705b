"""The input of an offline render that stands for the cluster."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from hooks.component.engine.read.manifest import Manifest


class ClusterFacts(NamedTuple):
    """What a pass would learn from the cluster. `kube_version` has the form v1.36.0."""

    kube_version: str
    api_versions: Sequence[str]
    revision: int
    seed: bytes
    now: datetime
    objects: Sequence[Manifest] = ()
    """Objects that exist already, and that `lookup` finds."""
    may_have_other_apis: bool = False
    """A lookup in an unknown API group finds nothing, as with `helm template`, and does not fail."""
    with_later_hooks: bool = False
    """The preview also has the hooks that the Component would run in upgrades, rollbacks and tests."""

"""What `import` makes of one Kustomization, HelmRelease or Helm release."""

from dataclasses import dataclass
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw


class ImportNote(NamedTuple):
    """Something that the Component does differently, or cannot do. Equal notes of many objects are printed once."""

    text: str
    blocks: bool = False
    """The Component cannot replace the object until this is solved."""


@dataclass(frozen=True)
class MarkedValue:
    """A value with the comments by which a tool updates it."""

    spelling: str
    """The value as one line of YAML."""
    above: tuple[str, ...]
    behind: tuple[str, ...]


class ImportedComponent(NamedTuple):
    origin: Key
    component: Raw | None
    """None if the object is left out. A note that blocks says why."""
    notes: tuple[ImportNote, ...] = ()
    inputs: tuple[Raw, ...] = ()
    """The new objects that the Component refers to, such as its source."""
    marked: tuple[Raw, ...] = ()
    """If the repository has markers: the manifests, with a MarkedValue in place of each value that has one."""
    policy_namespaces: frozenset[str] = frozenset()
    """The Namespaces of the ImagePolicies that these markers name."""

    @property
    def manifests(self) -> list[Raw]:
        return [*self.inputs, self.component] if self.component else []

    @property
    def is_blocked(self) -> bool:
        return any(note.blocks for note in self.notes)

    @property
    def takes_over(self) -> bool:
        """Whether the Component replaces its origin when it is applied."""
        return self.component is not None and not self.component["spec"].get("suspend")

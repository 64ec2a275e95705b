"""Decides which Flux sources fetch the repository of a checkout."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress

from hooks.cli.checkout.discovery import is_component, path_of_component
from hooks.cli.checkout.findings import CheckedObject
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.component.model.spec import SourceRef
from hooks.component.sources import flux
from hooks.component.sources.registry import find_source


class OwnSources:
    """Knows which sources stand for this repository: those for which a Component names one of its folders."""

    def __init__(self, objects: Sequence[CheckedObject], folders: Collection[str]) -> None:
        self._urls = {obj.key: dig(obj.raw, "spec", "url") for obj in objects if obj.key.group == flux.GROUP}
        uses = list(self._uses(objects))
        self._used = list(dict.fromkeys(source for source, _ in uses))
        of_git = {self._identity(source) for source, _ in uses if source.kind == "GitRepository"}
        # With a single Git repository, a path that does not exist is a mistake rather than a sign of another source.
        self._own = {self._identity(source) for source, path in uses if path and path in folders}
        self._own = self._own or (of_git if len(of_git) == 1 else set())

    @property
    def sources(self) -> list[flux.FluxSource]:
        """The sources of this repository that the Components among the objects use."""
        own = (key for key in self._used if self._identity(key) in self._own)
        return [flux.FluxSource(key.namespace, key.name, key.kind) for key in own]

    def folders_of(self, objects: Iterable[CheckedObject]) -> list[str]:
        """Returns the folders of this repository that the Components among the objects render."""
        return [path for source, path in self._uses(objects) if self._identity(source) in self._own]

    def _identity(self, source: Key) -> str:
        return str(self._urls.get(source) or source)

    @staticmethod
    def _uses(objects: Iterable[CheckedObject]) -> Iterator[tuple[Key, str]]:
        for obj in (obj for obj in objects if is_component(obj.raw)):
            if (source := source_of(obj)) and source.kind not in flux.BUILT_KINDS:
                yield source, path_of_component(obj.raw)


def source_of(component: CheckedObject) -> Key | None:
    """Returns the Flux source of a Component, or None if it has another type of source."""
    with suppress(ValueError):  # the schema reports it
        ref = SourceRef.model_validate(dig(component.raw, "spec", "sourceRef"))
        if isinstance(source := find_source(component.key.namespace, ref), flux.FluxSource):
            return source.object_key
    return None

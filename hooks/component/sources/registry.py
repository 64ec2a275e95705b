"""The table of the types of source. Code that does not care about the type finds a Component's source here."""

from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.component.model.resources import BLUEPRINT
from hooks.component.model.spec import SourceRef
from hooks.component.sources import flux
from hooks.component.sources.blueprints import BlueprintSource
from hooks.component.sources.http import HttpSource
from hooks.component.sources.interface import Source


class SourceType(NamedTuple):
    field: str
    """Its field in `spec.sourceRef`."""
    build: Callable[[str, Any], Source]
    """Returns the source for the Component's Namespace and the value of that field."""
    group: str = ""
    kind: str = ""
    """The kind of the source, if the source is an object."""
    plural: str = ""
    has_packaged_chart: bool | None = False
    """Whether its files are the output of `helm package`. None if only the files can tell."""


SOURCE_TYPES = (
    SourceType("blueprint", BlueprintSource.of, BLUEPRINT.group, BLUEPRINT.kind, BLUEPRINT.plural),
    *(SourceType(kind.field, partial(flux.FluxSource.of, kind.name), flux.GROUP, *kind[1:]) for kind in flux.KINDS),
    SourceType("httpRepository", lambda _namespace, repository: HttpSource(repository), has_packaged_chart=None),
)


def find_source_type(ref: SourceRef) -> SourceType | None:
    return next((source_type for source_type in SOURCE_TYPES if getattr(ref, source_type.field)), None)


def find_source(namespace: str, ref: SourceRef) -> Source | None:
    """Returns the source that a Component in this Namespace names."""
    source_type = find_source_type(ref)
    return source_type.build(namespace, getattr(ref, source_type.field)) if source_type else None


def plural_of(ref: SourceRef) -> str | None:
    """Returns the plural of the source's kind, if the source is an object."""
    return (source_type.plural or None) if (source_type := find_source_type(ref)) else None


def source_objects(namespace: str, ref: SourceRef) -> tuple[Key, ...]:
    """Returns the object that has the files, for a message about it. An archive on a web server is none."""
    source = find_source(namespace, ref)
    return (source.object_key,) if source and source.object_key else ()

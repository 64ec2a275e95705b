"""Warns about plans that look like a rename without `moved-from`, which loses data or blocks a Component."""

from collections.abc import Iterator, Sequence

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import long_form, named_references
from hooks.aruba.model.phases import Phase
from hooks.aruba.planning import PlannedAction
from hooks.aruba.planning.simulation import FinalStatus, PlanVerb
from hooks.cli.connection.cluster import path_name
from hooks.cli.previews import remedies
from hooks.cli.previews.rendered import RenderedObjects
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.model.owners import owner_of


def warn_of_renames(
    catalog: Catalog, planned: Sequence[PlannedAction], manifests: Sequence[Raw], absent: Sequence[Raw]
) -> Iterator[Message]:
    """Yields a warning for each kind with data that the plan creates, if it also deletes one or a prune would.

    `absent` are the objects that the files lack. Without a prune, only one with the spec of a new object counts,
    because the files may be just a part of the Namespace.
    """
    for kind in (kind for kind in catalog if kind.may_contain_data):
        added, destroyed = (_paths_with_verb(planned, kind, verb) for verb in (PlanVerb.ADD, PlanVerb.DESTROY))
        if added and destroyed:
            yield rename_warning(str(kind), destroyed, added, "this plan deletes")
        elif added:
            created = [item for item in manifests if item["kind"] == str(kind) and path_name(item) in added]
            new = [_comparable_spec(kind, item) for item in created]
            same_spec = [
                path_name(item) for item in absent if item["kind"] == str(kind) and _comparable_spec(kind, item) in new
            ]
            if same_spec:
                yield rename_warning(str(kind), same_spec, added, "a prune would delete")


def rename_warning(kind: str, deleted: Sequence[str], created: Sequence[str], deletion: str) -> Message:
    """Returns the warning for these objects, each as `namespace/name`."""
    value = f": {deleted[0].rpartition('/')[2]}" if len(deleted) == 1 else " with the old name"
    cause = f"{deletion} {kind} {list_first(deleted)} with its data, and {kind} {list_first(created)} is a new one"
    return Message(cause, (remedies.MARK_RENAME.advise(value=value),))


def with_blocked_successors(
    catalog: Catalog, planned: Sequence[PlannedAction], outcomes: Sequence[FinalStatus], rendered: RenderedObjects
) -> list[FinalStatus]:
    """Corrects the outcome of each new object that needs a volume or an address of an object that its Component drops.

    The simulation deletes the dropped object at once, but the Component keeps it until the new one has been created.
    """
    blocked: dict[tuple[str, str], Message] = {}
    for kind in catalog:
        destroyed = _objects_with_verb(rendered.deleted, planned, kind, PlanVerb.DESTROY)
        holders = {(owner_of(old), used): old for old in destroyed for _, used in _exclusive_references(kind, old)}
        for new in _objects_with_verb(rendered.applied, planned, kind, PlanVerb.ADD):
            for field, used in _exclusive_references(kind, new):
                if not field.attached_later and (old := holders.get((owner_of(new), used))):
                    cause = (
                        f"It needs {used}, which {kind} {path_name(old)} still uses. The Component deletes the old "
                        "object only after the new one has been created"
                    )
                    advice = remedies.MARK_RENAME.advise(value=f": {old['metadata']['name']}")
                    blocked.setdefault((str(kind), path_name(new)), Message(cause, (advice,)))
    return [
        outcome._replace(phase=Phase.CREATING, done=False, message=message)
        if (message := blocked.get((outcome.kind, outcome.path)))
        else outcome
        for outcome in outcomes
    ]


def _exclusive_references(kind: Kind, item: Raw) -> Iterator[tuple[FieldSpec, str]]:
    """Yields the objects that this one cannot share with others, each after its field."""
    for field, ref in named_references(kind, item.get("spec") or {}, item["metadata"].get("namespace")):
        if field.to and field.exclusive and not field.overwrites:
            yield field, f"{field.to.kind} {ref.namespace}/{ref.name}"


def _objects_with_verb(
    objects: Sequence[Raw], planned: Sequence[PlannedAction], kind: Kind, verb: PlanVerb
) -> list[Raw]:
    paths = set(_paths_with_verb(planned, kind, verb))
    return [item for item in objects if item["kind"] == str(kind) and path_name(item) in paths]


def _paths_with_verb(planned: Sequence[PlannedAction], kind: Kind, verb: PlanVerb) -> list[str]:
    steps = (step for step in planned if (step.kind, step.verb) == (str(kind), verb) and not step.item)
    return list(dict.fromkeys(step.path for step in steps))


def _comparable_spec(kind: Kind, item: Raw) -> object:
    """Returns the spec with its defaults and complete references."""
    spec = long_form(kind, item.get("spec") or {}, item["metadata"].get("namespace"))
    try:
        return kind.spec.model_validate(spec)
    except ValueError:
        return spec

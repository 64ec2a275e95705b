"""Removes the operator's metadata from a single object."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from hooks.aruba.model.annotations import OPERATOR_ANNOTATIONS, OWNER_LABEL, USER_LABEL, go_finalizer
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.moves import MOVE_LABEL
from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster import CommandClient, meta
from hooks.cli.objects.releasing.active_operators import ActiveOperator
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.webhook_api.controller import finalizer_name

FIELD_MANAGER = "aruba-hooks-release"
MAX_ATTEMPTS = 2


class ReleaseTarget(NamedTuple):
    """An object to release, and the active operators that would manage it again."""

    kind: Kind
    path: str
    operators: tuple[ActiveOperator, ...]
    uid: str = ""
    """The UID with which the object was listed. If it is gone by now, it counts as released."""
    keeps_controller: bool = False
    """Whether the CompositeController of the kind remains, because other objects need their finalizers."""


class OperatorMetadata(NamedTuple):
    """The metadata that this operator and the Go operator added to an object, and the finalizers of others."""

    finalizers: tuple[str, ...]
    annotations: tuple[str, ...]
    labels: tuple[str, ...]
    foreign_finalizers: tuple[str, ...]
    deleting: bool

    @property
    def completes_deletion(self) -> bool:
        """Whether the object is gone once its finalizers are removed."""
        return self.deleting and not self.foreign_finalizers

    def format_lines(self) -> Iterator[str]:
        for label, names in (("finalizer", self.finalizers), ("annotation", self.annotations), ("label", self.labels)):
            yield from (f"{label:<10}  {name}" for name in names)


class ReleaseResult(NamedTuple):
    """The result in a sentence, and the removed metadata."""

    succeeded: bool
    text: str
    lines: tuple[str, ...] = ()
    obstacles: tuple[ActiveOperator, ...] = ()
    """The operators because of which it was refused."""


def read_metadata(kind: Kind, item: Raw) -> OperatorMetadata:
    """Reads the metadata of an object."""
    data = meta(item)
    ours = {finalizer_name(kind.names.plural, GROUP), go_finalizer(kind.names.singular)}
    finalizers = [str(name) for name in data.get("finalizers") or ()]
    return OperatorMetadata(
        finalizers=tuple(name for name in finalizers if name in ours),
        annotations=tuple(name for name in OPERATOR_ANNOTATIONS if name in (data.get("annotations") or {})),
        labels=tuple(
            sorted(name for name in data.get("labels") or {} if name.startswith((OWNER_LABEL, USER_LABEL, MOVE_LABEL)))
        ),
        foreign_finalizers=tuple(name for name in finalizers if name not in ours),
        deleting=bool(data.get("deletionTimestamp")),
    )


async def release_object(cluster: CommandClient, target: ReleaseTarget, apply: bool) -> ReleaseResult:
    """Releases an object, or reports what a release would change. After a conflict, it reads the object once more."""
    try:
        return await _release(cluster, target, apply)
    except RequestFailed as error:
        return ReleaseResult(False, error.failure.text)


async def _release(cluster: CommandClient, target: ReleaseTarget, apply: bool) -> ReleaseResult:
    previous_uid = target.uid
    for _ in range(MAX_ATTEMPTS):
        item = await cluster.get_path(target.path)
        if item is None:
            if previous_uid:
                return ReleaseResult(True, "deleted in the meantime")
            return ReleaseResult(False, "this object does not exist")
        uid = str(meta(item).get("uid", ""))
        if previous_uid and uid != previous_uid:
            return ReleaseResult(True, "deleted in the meantime; the new object of the same name is not changed")
        result, previous_uid = await _try_release(cluster, target, item, apply), uid
        if result is not None:
            return result
    message = "it changed twice in the meantime: stop the program that changes it, then run this again"
    return ReleaseResult(False, message)


async def _try_release(cluster: CommandClient, target: ReleaseTarget, item: Raw, apply: bool) -> ReleaseResult | None:
    """Returns None if the object has changed since it was read."""
    metadata = read_metadata(target.kind, item)
    lines = tuple(metadata.format_lines())
    if not lines:
        return ReleaseResult(True, f"nothing to remove; {_describe_effect(target, metadata)}")
    if target.operators and not metadata.completes_deletion:
        return ReleaseResult(False, _refusal_message(target.operators[0]), lines, target.operators)
    if not apply:
        message = f"would be released; {_describe_effect(target, metadata)}{_in_flight_warning(target)}"
        return ReleaseResult(True, message, lines)
    response = await cluster.patch_path(target.path, _build_patch(item, metadata), FIELD_MANAGER)
    if not isinstance(response, Stale):
        return ReleaseResult(True, f"released; {_describe_effect(target, metadata)}{_in_flight_warning(target)}", lines)
    return None


def _refusal_message(operator: ActiveOperator) -> str:
    """Explains a refusal. The operator would restore the metadata, or delete the resource of a terminating object."""
    return f"refused, because {operator.name} would immediately manage it again"


def _in_flight_warning(target: ReleaseTarget) -> str:
    return "; a call that the operator has already started may still reach the cloud" if target.operators else ""


def _describe_effect(target: ReleaseTarget, metadata: OperatorMetadata) -> str:
    if metadata.completes_deletion:
        return "this completes its deletion"
    if metadata.deleting:
        return f"it is being deleted and waits for other finalizers: {', '.join(metadata.foreign_finalizers)}"
    if target.keeps_controller:
        return "the object is kept, but Metacontroller adds its finalizer again. If a deletion waits, run this again"
    return "the object is kept, and no operator manages it"


def _build_patch(item: Raw, metadata: OperatorMetadata) -> dict[str, Any]:
    """Builds the patch. It applies only to the version that was read, because it replaces the list of finalizers."""
    data = meta(item)
    change: dict[str, Any] = {"uid": data.get("uid"), "resourceVersion": data.get("resourceVersion")}
    if metadata.finalizers:
        change["finalizers"] = list(metadata.foreign_finalizers)
    for field, names in (("annotations", metadata.annotations), ("labels", metadata.labels)):
        if names:
            change[field] = dict.fromkeys(names)
    return {"metadata": change}

"""Releases a single object. Used by `release`."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from hooks.aruba.model.annotations import OWNER_LABEL, USER_LABEL, WRITTEN, go_finalizer
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.moves import MOVE_LABEL
from hooks.aruba.model.phases import GROUP
from hooks.cli.release.operators import Operator
from hooks.cli.shared.cluster import Cluster, meta
from hooks.contract.controller import our_finalizer
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Patched, Stale

MANAGER = "aruba-hooks-release"
ATTEMPTS = 2


class Release(NamedTuple):
    """An object to release, and the active operators that would manage it again."""

    kind: Kind
    path: str
    operators: tuple[Operator, ...]


class Parts(NamedTuple):
    """The metadata that this operator and the Go operator added to an object, and the finalizers of others."""

    finalizers: tuple[str, ...]
    annotations: tuple[str, ...]
    labels: tuple[str, ...]
    others: tuple[str, ...]
    deleting: bool

    @property
    def completes_deletion(self) -> bool:
        """Whether the object is gone once its finalizers are removed."""
        return self.deleting and not self.others

    def lines(self) -> Iterator[str]:
        for word, names in (("finalizer", self.finalizers), ("annotation", self.annotations), ("label", self.labels)):
            yield from (f"{word:<10}  {name}" for name in names)


class Report(NamedTuple):
    """The result in a sentence, and the removed metadata."""

    fine: bool
    text: str
    lines: tuple[str, ...] = ()


def parts(kind: Kind, item: Raw) -> Parts:
    """Reads the metadata of an object."""
    data = meta(item)
    own = {our_finalizer(kind.names.plural, GROUP), go_finalizer(kind.names.singular)}
    finalizers = [str(name) for name in data.get("finalizers") or ()]
    return Parts(
        finalizers=tuple(name for name in finalizers if name in own),
        annotations=tuple(name for name in WRITTEN if name in (data.get("annotations") or {})),
        labels=tuple(
            sorted(name for name in data.get("labels") or {} if name.startswith((OWNER_LABEL, USER_LABEL, MOVE_LABEL)))
        ),
        others=tuple(name for name in finalizers if name not in own),
        deleting=bool(data.get("deletionTimestamp")),
    )


async def release_object(cluster: Cluster, release: Release, act: bool) -> Report:
    """Releases an object, or reports what a release would change. After a conflict, it reads the object once more."""
    seen = ""
    for _ in range(ATTEMPTS):
        item = await cluster.get(release.path)
        if item is None:
            return Report(True, "deleted in the meantime") if seen else Report(False, "this object does not exist")
        if isinstance(item, KubeFailure):
            return Report(False, item.text)
        uid = str(meta(item).get("uid", ""))
        if seen and uid != seen:
            return Report(True, "deleted in the meantime; the new object of the same name is not changed")
        report, seen = await _attempt(cluster, release, item, act), uid
        if report is not None:
            return report
    return Report(False, "it changed twice in the meantime: stop the program that changes it, then run this again")


async def _attempt(cluster: Cluster, release: Release, item: Raw, act: bool) -> Report | None:
    """Returns None if the object has changed since it was read."""
    found = parts(release.kind, item)
    lines = tuple(found.lines())
    if not lines:
        return Report(True, f"nothing to remove; {_after(found)}")
    if release.operators and not found.completes_deletion:
        return Report(False, _refusal(release.operators[0]), lines)
    if not act:
        return Report(True, f"would be released; {_after(found)}{_late(release)}", lines)
    answer = await cluster.patch(release.path, _change(item, found), MANAGER)
    if isinstance(answer, Patched):
        return Report(True, f"released; {_after(found)}{_late(release)}", lines)
    return None if isinstance(answer, Stale) else Report(False, answer.text)


def _refusal(operator: Operator) -> str:
    """The operator would restore the metadata, or delete the resource of an object that other finalizers keep."""
    return f"refused, because {operator.name} would manage it again at once: {operator.stop}, or use --force"


def _late(release: Release) -> str:
    return "; a call that the operator has already started may still reach the cloud" if release.operators else ""


def _after(found: Parts) -> str:
    if found.completes_deletion:
        return "this completes its deletion"
    if found.deleting:
        return f"it is being deleted and waits for other finalizers: {', '.join(found.others)}"
    return "the object stays, and no operator manages it"


def _change(item: Raw, found: Parts) -> dict[str, Any]:
    """Builds the patch. It applies only to the version that was read, because it replaces the list of finalizers."""
    data = meta(item)
    change: dict[str, Any] = {"uid": data.get("uid"), "resourceVersion": data.get("resourceVersion")}
    if found.finalizers:
        change["finalizers"] = list(found.others)
    for member, names in (("annotations", found.annotations), ("labels", found.labels)):
        if names:
            change[member] = dict.fromkeys(names)
    return {"metadata": change}

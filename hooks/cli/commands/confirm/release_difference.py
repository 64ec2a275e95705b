"""Reads the waiting and the running revision, and compares them as far as the user may read them."""

from contextlib import suppress
from http import HTTPStatus
from typing import NamedTuple

from hooks.cli.commands.confirm.difference_report import Difference
from hooks.cli.commands.confirm.object_changes import GroupKinds, RevisionComparison
from hooks.cli.commands.confirm.renamed import find_left_behind
from hooks.cli.components.revisions import locate_running, read_revision
from hooks.cli.connection.cluster import CommandClient
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.component import Component
from hooks.component.model.faults import Fault, refused
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import OperationStage, RevisionPointer, WaitingRelease
from hooks.component.stored import StoredRevision, gate_secret_names, release_secret_name


class _Running(NamedTuple):
    """The revision that runs, or why it is unknown."""

    content: StoredRevision | Fault
    place: RevisionPointer | None = None


async def find_difference(cluster: CommandClient, component: Component, waiting: WaitingRelease) -> Difference:
    difference = await _compare_revisions(cluster, component, waiting)
    left_behind = await find_left_behind(cluster, component)
    if difference.changes is not None:
        return difference._replace(changes=[*difference.changes, *left_behind])
    names = (f"drop {change.key}, which {change.remarks[0]}" for change in left_behind)
    return difference._replace(names=[*names, *difference.names])


async def _compare_revisions(cluster: CommandClient, component: Component, waiting: WaitingRelease) -> Difference:
    assert waiting.next is not None
    stored = await read_revision(cluster, component, waiting.next)
    running = await _read_running(cluster, component)
    number = waiting.next.revision
    if isinstance(stored, Fault):
        hidden = Difference("The operator lists these changes:", number, names=waiting.changes)
        return _explain(hidden, "only names are shown, and the content is hidden", stored, component, running)

    comparison = RevisionComparison(component, stored, await _find_cluster_scoped(cluster, component))
    if running is None:
        title = f"Revision {number} is the first of this Component, so all of it is shown as new"
        return Difference(title, number, None, comparison.compare(None))
    if isinstance(running.content, Fault):
        whole = Difference(f"All of the waiting revision {number}", number, None, comparison.compare(None))
        effect = "everything is shown as new, and the content of the running revision is hidden"
        return _explain(whole, effect, running.content, component, running)

    assert running.place is not None
    base = running.place.revision
    title = f"Difference between the running revision {base} and the waiting revision {number}"
    notes = _note_context(component, running.content, stored)
    return Difference(title, number, base, comparison.compare(running.content), notes=notes)


async def _read_running(cluster: CommandClient, component: Component) -> _Running | None:
    """Returns None before the first release. Of several faults, it returns one that a permission would correct."""
    places = locate_running(component)
    if places is None:
        return None
    failures = []
    for place in places:
        found = _Running(await read_revision(cluster, component, place), place)
        if isinstance(found.content, StoredRevision):
            return found
        failures.append(found)
    forbidden = [failure for failure in failures if _is_forbidden(failure.content)]
    return next(iter(forbidden or failures), _Running(refused("they are not stored")))


def _is_forbidden(found: StoredRevision | Fault) -> bool:
    return isinstance(found, Fault) and found.code == HTTPStatus.FORBIDDEN


async def _find_cluster_scoped(cluster: CommandClient, component: Component) -> GroupKinds:
    """Every user may read the discovery. Without it, a new object may be shown with a Namespace that it will lack."""
    kinds = {item.key[:2] for item in (*component.status.inventory, *component.hooks) if not item.namespace}
    with suppress(RequestFailed):
        kinds |= {(kind.group, kind.kind) for kind in await cluster.resources() if not kind.namespaced}
    return kinds


def _note_context(component: Component, running: StoredRevision, waiting: StoredRevision) -> list[str]:
    notes = []
    if running.namespace != waiting.namespace:
        notes.append(f"the default Namespace changes from {running.namespace} to {waiting.namespace}")
    operation = component.status.operation
    if operation and operation.stage is not OperationStage.DONE:
        notes.append("the running revision has not finished, so this release also applies what is left of it")
    return notes


def _explain(
    difference: Difference, effect: str, fault: Fault, component: Component, running: _Running | None
) -> Difference:
    """Adds why a revision is hidden, and the Role if that would help."""
    if not _is_forbidden(fault):
        return difference._replace(notes=[f"{effect}, because the manifests are not readable: {fault.text}"])
    names = list(gate_secret_names(component.name))  # the releases take turns with them
    if running and running.place and running.place.secret and running.place.secret not in names:
        names.append(running.place.secret)
    listed = f"{', '.join(names[:-1])} and {names[-1]}"
    contents = "They have all manifests of the Component, including its Secrets"
    if release_secret_name(component.name) in names:
        contents += " and what its passwords are generated from"
    note = (
        f"{effect}, because you lack the permission to get the Secrets {listed}. {contents}. "
        "Ask the owner of the Namespace to apply this Role, and to bind it to you:"
    )
    return difference._replace(notes=[note], role=_build_role(component, names))


def _build_role(component: Component, secret_names: list[str]) -> Raw:
    approving = {
        "apiGroups": [COMPONENT.group],
        "resources": [COMPONENT.plural],
        "verbs": ["get", "list", "patch", "approve"],
    }
    reading = {"apiGroups": [""], "resources": ["secrets"], "resourceNames": secret_names, "verbs": ["get"]}
    return {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "Role",
        "metadata": {"name": f"approve-{component.name}", "namespace": component.namespace},
        "rules": [approving, reading],
    }

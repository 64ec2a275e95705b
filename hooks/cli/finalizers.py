"""`finalizers`: names the objects that could not be deleted without the Component operator, or releases them.

The chart runs it before `helm uninstall`, which stops if the exit code is not 0.
"""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import Mapping
from functools import partial
from typing import NamedTuple

from hooks.cli.shared.cluster import (
    CONTROLLERS,
    DEFINITIONS,
    Cluster,
    add_kubeconfig,
    at,
    meta,
    path_name,
    with_cluster,
)
from hooks.component.engine.observe.ownership import is_ours, owner_id
from hooks.component.model.names import API_VERSION, GROUP, NAME
from hooks.component.names import PLURALS
from hooks.contract.controller import our_finalizer
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Patched
from hooks.meta.text import some_of

_ADVICE = (
    "Without the operator, they would stay in Terminating when you delete them. "
    "To delete them with all dependents, run `kubectl delete components.core.cs.sap.com,blueprints.core.cs.sap.com "
    "--all --all-namespaces` before you uninstall it. "
    "To keep the dependents, uninstall with --no-hooks, then run `aruba-hooks finalizers --remove`. "
    "To keep the operator, run `helm rollback` with the last revision in `helm history`."
)
"""One line, because Helm 4 prints line breaks in a log as escapes."""
_APIS = ((DEFINITIONS, "customresourcedefinitions"), ("/apis/apiregistration.k8s.io/v1", "apiservices"))
"""The dependents that get a finalizer."""


class Held(NamedTuple):
    """An object with one of the operator's finalizers."""

    api: str
    plural: str
    item: Raw
    finalizer: str

    @property
    def path(self) -> str:
        return path_of(self.api, self.plural, meta(self.item).get("namespace", ""), meta(self.item)["name"])

    def __str__(self) -> str:
        return f"{self.plural.removesuffix('s')} {path_name(self.item)}"


EXAMPLES = """
%(prog)s
%(prog)s --remove
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    ways = parser.add_mutually_exclusive_group()
    ways.add_argument("--hand-back", action="store_true", help="replace the finalizers by that of SAP's operator")
    ways.add_argument("--remove", action="store_true", help="remove the finalizers; all dependents stay")


def run(args: Namespace) -> int:
    """Returns 0 if no object is held any more, 1 if some are or may be, 2 for an unusable kubeconfig."""
    return with_cluster("finalizers", args, partial(examine, remove=args.remove, hand_back=args.hand_back))


async def examine(cluster: Cluster, *, remove: bool, hand_back: bool = False) -> int:
    ours = {(f"/apis/{API_VERSION}", one): our_finalizer(one, GROUP) for one in PLURALS}
    held = await _held(cluster, ours)
    if isinstance(held, str):
        problem = held
    elif remove or hand_back:
        problem = await _installed(cluster) or await (_remove if remove else _hand_back)(cluster, held)
    else:
        names = some_of([str(one) for one in held])
        problem = f"These objects have the Component operator's finalizer: {names}. {_ADVICE}" if held else ""
    print(problem or "No Component and no Blueprint has the operator's finalizer.")
    return 1 if problem else 0


async def _held(cluster: Cluster, finalizers: Mapping[tuple[str, str], str]) -> list[Held] | str:
    """Returns the objects that have the finalizer of their API and plural, or a message."""
    held = []
    for (api, plural), finalizer in finalizers.items():
        items = await cluster.items(path_of(api, plural, ""))
        if isinstance(items, KubeFailure):
            return f"Cannot list {plural}: {items.text}"
        held += [
            Held(api, plural, one, finalizer) for one in items or () if finalizer in meta(one).get("finalizers", ())
        ]
    return held


async def _installed(cluster: Cluster) -> str:
    """Returns a message unless the controllers are gone."""
    for name in (f"{plural}.{GROUP}" for plural in PLURALS):
        found = await cluster.get(f"{CONTROLLERS}/compositecontrollers/{name}")
        if isinstance(found, KubeFailure):
            return f"Cannot read the CompositeController {name}: {found.text}"
        if found is not None:
            return f"The CompositeController {name} would add the finalizers again: uninstall the operator first."
    return ""


async def _remove(cluster: Cluster, held: list[Held]) -> str:
    """Releases the dependents first, because a second run finds them only through their Components."""
    apis = await _held(cluster, dict.fromkeys(_APIS, NAME))
    if isinstance(apis, str):
        return apis
    system = await cluster.get("/api/v1/namespaces/kube-system")
    if isinstance(system, KubeFailure):
        return f"Cannot read the Namespace kube-system, which identifies the cluster: {system.text}"
    components = (meta(one.item) for one in held if one.plural == "components")
    owners = [owner_id(at(system, "metadata", "uid"), one["namespace"], one["name"]) for one in components]
    for one in [*(api for api in apis if any(is_ours(api.item, owner) for owner in owners)), *held]:
        if problem := await _replace(cluster, one, []):
            return problem
        print(f"{one}: released")
    return ""


async def _hand_back(cluster: Cluster, held: list[Held]) -> str:
    """Leaves the finalizer of SAP's operator in place of ours. CRDs and APIServices have the same one with both."""
    problems = []
    for one in held:
        if problem := await _hand_back_one(cluster, one):
            problems.append(problem)
        else:
            print(f"{one}: handed back")
    return "\n".join(problems)


async def _hand_back_one(cluster: Cluster, one: Held) -> str:
    new = NAME not in meta(one.item)["finalizers"]
    if new and meta(one.item).get("deletionTimestamp"):
        return (
            f"{one} is being deleted, and cannot get another finalizer: install this operator again to finish the "
            "deletion, or run `aruba-hooks finalizers --remove` to keep the dependents."
        )
    if new and one.plural == "components" and not at(one.item, "status", "releaseService"):
        # Otherwise this operator would take the status for one of SAP's, even if that operator never starts.
        answer = await cluster.patch(f"{one.path}/status", {"status": {"releaseService": "Helm"}}, NAME)
        if not isinstance(answer, Patched):
            return f"{one} was not released: {answer.text}. Run the command again."
        one = one._replace(item=answer.raw)
    return await _replace(cluster, one, [NAME])


async def _replace(cluster: Cluster, one: Held, finalizers: list[str]) -> str:
    """Replaces our finalizer, and that of SAP's operator, which this one has taken over."""
    live = meta(one.item)
    others = [name for name in live["finalizers"] if name not in (one.finalizer, NAME)]
    change = {"uid": live["uid"], "resourceVersion": live["resourceVersion"], "finalizers": [*others, *finalizers]}
    answer = await cluster.patch(one.path, {"metadata": change}, NAME)
    return "" if isinstance(answer, Patched) else f"{one} was not released: {answer.text}. Run the command again."

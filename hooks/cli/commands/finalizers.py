"""`finalizers`: names the objects that could not be deleted without the Component operator, or releases them.

The chart runs it before `helm uninstall`, which stops if the exit code is not 0.
"""

import os
from argparse import Namespace
from collections.abc import Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.cli.commands import cloud_finalizers
from hooks.cli.connection.cluster import CRD_API, METACONTROLLER_API, ApiClient, meta, path_name, with_cluster
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.installation.setup.remedies import DELETE_COMPONENTS, KEEP_OPERATOR, REMOVE_FINALIZERS
from hooks.cli.output.formatting import print_message, report_failure
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, Patched
from hooks.common.text import list_first
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.engine.observe.ownership import is_owned_by, owner_id
from hooks.component.model.names import API_VERSION, GROUP, SAP_OPERATOR_NAME
from hooks.component.names import PLURALS
from hooks.kube.transport import path_of

_HOOK_VARIABLES = ("HELM_RELEASE", "HELM_NAMESPACE", "HELM_REVISION")
"""The chart sets them for its hook, which may have no permission to find its release."""
_REMOVE = REMOVE_FINALIZERS.advise(first="", uninstall=())
_API_COLLECTIONS = ((CRD_API, "customresourcedefinitions"), ("/apis/apiregistration.k8s.io/v1", "apiservices"))
"""The dependents that get a finalizer."""


class HeldObject(NamedTuple):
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


def run(args: Namespace) -> int:
    """Returns 0 if no object has our finalizer, 1 if some do or may, 2 for invalid arguments or kubeconfigs."""
    names_cloud_objects = args.kind is not None or args.all
    if names_cloud_objects and not args.hand_back:
        return cloud_finalizers.run(args)
    if names_cloud_objects:
        return report_failure("finalizers", "--hand-back is only for Components: remove the kind and --cloud")
    if args.namespace or args.force:
        return report_failure(
            "finalizers", "--namespace and --force are only for cloud objects: add KIND NAME or --cloud"
        )

    async def report(cluster: ApiClient) -> int:
        problem = await process_finalizers(cluster, remove=args.remove, hand_back=args.hand_back, environ=os.environ)
        if _HOOK_VARIABLES[-1] not in os.environ:  # the reader of the hook's log has another kubeconfig
            problem = for_cluster(problem, args)
        # In the hook's Pod this is one line, as it must be: Helm 4 prints line breaks in a log as escapes.
        print_message(problem or "No Component and no Blueprint has the operator's finalizer.")
        return 1 if problem else 0

    return with_cluster("finalizers", args, report)


async def process_finalizers(
    cluster: ApiClient, *, remove: bool, hand_back: bool = False, environ: Mapping[str, str] = MappingProxyType({})
) -> Message:
    """Returns why objects may still have the finalizer, or an empty message."""
    finalizers = {(f"/apis/{API_VERSION}", plural): finalizer_name(plural, GROUP) for plural in PLURALS}
    held = await _list_held(cluster, finalizers)
    if isinstance(held, str):
        return Message(held)
    if not (held or remove or hand_back):
        return Message()
    obstacle = await _check_uninstalled(cluster)
    if not (remove or hand_back):
        cause = (
            f"These objects have the Component operator's finalizer: {list_first([str(obj) for obj in held])}. "
            "Without the operator, they would stay in Terminating when you delete them"
        )
        return Message(cause, _advise(environ) if obstacle else (_REMOVE,))
    if obstacle:
        return Message(obstacle)
    return Message(await _remove_finalizers(cluster, held)) if remove else await _hand_back(cluster, held)


def _advise(environ: Mapping[str, str]) -> tuple[Advice, ...]:
    """Returns the choices while the operator is installed."""
    name, namespace, revision = (environ.get(variable) for variable in _HOOK_VARIABLES)
    if not (name and namespace and revision):
        first = "uninstall it (docs/operate/uninstall.md)"
        return REMOVE_FINALIZERS.advise(first=first, uninstall=()), DELETE_COMPONENTS.advise()
    uninstall = ("helm", "uninstall", name, "-n", namespace, "--no-hooks", "&&")
    return (
        REMOVE_FINALIZERS.advise(first="", uninstall=uninstall),
        KEEP_OPERATOR.advise(release=name, namespace=namespace, revision=revision),
        DELETE_COMPONENTS.advise(),
    )


async def _list_held(cluster: ApiClient, finalizers: Mapping[tuple[str, str], str]) -> list[HeldObject] | str:
    """Returns the objects that have the finalizer of their API and plural, or a message."""
    finalized = []
    for (api, plural), finalizer in finalizers.items():
        items = await cluster.list_items(path_of(api, plural, ""))
        if isinstance(items, KubeFailure):
            return f"Cannot list {plural}: {items.text}"
        matching = [obj for obj in items or () if finalizer in meta(obj).get("finalizers", ())]
        finalized += [HeldObject(api, plural, obj, finalizer) for obj in matching]
    return finalized


async def _check_uninstalled(cluster: ApiClient) -> str:
    """Returns an error message unless the operator's CompositeControllers are deleted."""
    for name in (f"{plural}.{GROUP}" for plural in PLURALS):
        found = await cluster.get(f"{METACONTROLLER_API}/compositecontrollers/{name}")
        if isinstance(found, KubeFailure):
            return f"Cannot read the CompositeController {name}: {found.text}"
        if found is not None:
            return f"The CompositeController {name} would add the finalizers again: uninstall the operator first."
    return ""


async def _remove_finalizers(cluster: ApiClient, held: list[HeldObject]) -> str:
    """Removes the finalizers, from dependents first, because a second run finds those only through their Components."""
    api_definitions = await _list_held(cluster, dict.fromkeys(_API_COLLECTIONS, SAP_OPERATOR_NAME))
    if isinstance(api_definitions, str):
        return api_definitions
    system = await cluster.get("/api/v1/namespaces/kube-system")
    if isinstance(system, KubeFailure):
        return f"Cannot read the Namespace kube-system, which identifies the cluster: {system.text}"
    components = (meta(obj.item) for obj in held if obj.plural == "components")
    owners = [owner_id(dig(system, "metadata", "uid"), obj["namespace"], obj["name"]) for obj in components]
    for obj in [*(api for api in api_definitions if any(is_owned_by(api.item, owner) for owner in owners)), *held]:
        if problem := await _replace_finalizer(cluster, obj, []):
            return problem
        print(f"{obj}: released")
    return ""


async def _hand_back(cluster: ApiClient, held: list[HeldObject]) -> Message:
    """Leaves the finalizer of SAP's operator in place of ours. CRDs and APIServices have the same one with both."""
    problems = []
    for obj in held:
        if problem := await _hand_back_object(cluster, obj):
            problems.append(problem)
        else:
            print(f"{obj}: handed back")
    return Message.join(problems, " ")


async def _hand_back_object(cluster: ApiClient, obj: HeldObject) -> Message:
    lacks_sap_finalizer = SAP_OPERATOR_NAME not in meta(obj.item)["finalizers"]
    if lacks_sap_finalizer and meta(obj.item).get("deletionTimestamp"):
        cause = f"{obj} is being deleted, and cannot get another finalizer. Install this operator again to finish that."
        return Message(cause, (_REMOVE,))
    if lacks_sap_finalizer and obj.plural == "components" and not dig(obj.item, "status", "releaseService"):
        # Otherwise this operator would take the status for one of SAP's, even if that operator never starts.
        response = await cluster.patch(f"{obj.path}/status", {"status": {"releaseService": "Helm"}}, SAP_OPERATOR_NAME)
        if not isinstance(response, Patched):
            return Message(f"{obj} was not released: {response.text}. Run the command again.")
        obj = obj._replace(item=response.raw)
    return Message(await _replace_finalizer(cluster, obj, [SAP_OPERATOR_NAME]))


async def _replace_finalizer(cluster: ApiClient, obj: HeldObject, finalizers: list[str]) -> str:
    """Replaces our finalizer, and that of SAP's operator, which this one has taken over."""
    live = meta(obj.item)
    others = [name for name in live["finalizers"] if name not in (obj.finalizer, SAP_OPERATOR_NAME)]
    change = {"uid": live["uid"], "resourceVersion": live["resourceVersion"], "finalizers": [*others, *finalizers]}
    response = await cluster.patch(obj.path, {"metadata": change}, SAP_OPERATOR_NAME)
    return "" if isinstance(response, Patched) else f"{obj} was not released: {response.text}. Run the command again."

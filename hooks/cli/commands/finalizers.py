"""`finalizers`: names the objects that could not be deleted without the Component operator, or releases them.

The chart runs it before `helm uninstall`, which stops if the exit code is not 0.
"""

import os
from argparse import Namespace
from collections.abc import Mapping
from types import MappingProxyType

from hooks.cli.commands import cloud_finalizers
from hooks.cli.connection.cluster import CommandClient, with_cluster
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.installation.setup.remedies import DELETE_COMPONENTS, KEEP_OPERATOR, REMOVE_FINALIZERS
from hooks.cli.objects.arguments import report_errors
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.releasing import components
from hooks.cli.output.formatting import print_message, report_failure
from hooks.common.advice import Advice, Message
from hooks.common.text import list_first

_HOOK_VARIABLES = ("HELM_RELEASE", "HELM_NAMESPACE", "HELM_REVISION")
"""The chart sets them for its hook, which may have no permission to find its release."""


def run(args: Namespace) -> int:
    """Returns 0 if no object has our finalizer, 1 if some do or may, 2 for invalid arguments or kubeconfigs."""
    names_cloud_objects = args.kind is not None or args.all
    if names_cloud_objects and not args.hand_back:
        return report_errors("finalizers", lambda: cloud_finalizers.run(args))
    if names_cloud_objects:
        return report_failure("finalizers", "--hand-back is only for Components: remove the kind and --cloud")
    if args.namespace or args.force:
        return report_failure(
            "finalizers", "--namespace and --force are only for cloud objects: add KIND NAME or --cloud"
        )

    async def report(cluster: CommandClient) -> int:
        problem = await process_finalizers(cluster, remove=args.remove, hand_back=args.hand_back, environ=os.environ)
        if _HOOK_VARIABLES[-1] not in os.environ:  # the reader of the hook's log has another kubeconfig
            problem = for_cluster(problem, args)
        # In the hook's Pod this is one line, as it must be: Helm 4 prints line breaks in a log as escapes.
        print_message(problem or "No Component and no Blueprint has the operator's finalizer.")
        return 1 if problem else 0

    return with_cluster("finalizers", args, report)


async def process_finalizers(
    cluster: CommandClient, *, remove: bool, hand_back: bool = False, environ: Mapping[str, str] = MappingProxyType({})
) -> Message:
    """Returns why objects may still have the finalizer, or an empty message."""
    try:
        if remove:
            await components.release(cluster)
        elif hand_back:
            await components.hand_back(cluster)
        else:
            return await _describe_held(cluster, environ)
    except CommandError as error:
        return error.message
    return Message()


async def _describe_held(cluster: CommandClient, environ: Mapping[str, str]) -> Message:
    held = [str(obj) for obj in await components.list_objects(cluster) if obj.has_our_finalizer]
    if not held:
        return Message()
    cause = (
        f"These objects have the Component operator's finalizer: {list_first(held)}. "
        "Without the operator, they would stay in Terminating when you delete them"
    )
    try:
        await components.find_idle_controllers(cluster)
    except CommandError:
        return Message(cause, _advise(environ))
    return Message(cause, (components.REMOVE,))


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

"""Parses the names of objects and namespaces on the command line, as kubectl does."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence

from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import missing_group_hint
from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.model import SCHEDULE, SCHEDULE_GROUP, has_schedules
from hooks.cli.connection.cluster import CommandClient, with_cluster
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.connection.permissions import read_team_permissions
from hooks.cli.objects.component_lookup import is_component_kind, unknown_name
from hooks.cli.objects.keys import command_words
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import report_failure
from hooks.cli.usage.options import NAME_FORMS
from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first
from hooks.component.model.names import OBJECT_NAME
from hooks.component.model.resources import COMPONENT
from hooks.component.sources import flux
from hooks.kube.kubeconfig import KubeconfigError


def run_with_objects(
    command: str,
    args: Namespace,
    action: Callable[[ObjectClient, str, Namespace], Awaitable[int]],
    *,
    only_components: bool = False,
) -> int:
    """Connects and runs `action` with the chosen namespace, which is empty for all. Returns the exit code.

    With `only_components`, the client knows no cloud kinds, whose declarations take long to import.
    """

    async def run_action(cluster: CommandClient) -> int:
        namespace = "" if args.all_namespaces else args.namespace or cluster.namespace
        if namespace and not OBJECT_NAME.fullmatch(namespace):
            raise KubeconfigError(f"--namespace {namespace!r} is not a valid namespace name")
        catalog = Catalog(()) if only_components else await cluster.served_kinds(discover())
        args.permissions = await read_team_permissions(cluster, namespace)
        return await action(ObjectClient(cluster, catalog, getattr(args, "timeout", None) or 0.0), namespace, args)

    return report_errors(command, lambda: with_cluster(command, args, run_action), args)


def report_errors(command: str, action: Callable[[], int], args: Namespace | None = None) -> int:
    """Runs a command that can be repeated. A `CommandError` or Ctrl-C becomes a message and an exit code.

    With `args`, the commands in that message act on the cluster that the user has selected.
    """
    try:
        return action()
    except CommandError as error:
        message = error.message if args is None else for_cluster(error.message, args)
        return report_failure(command, message, code=1)
    except KeyboardInterrupt:
        return report_failure(command, "interrupted. Run the command again to finish it", code=130)


def describe_scope(namespace: str) -> str:
    return f"in namespace {namespace}" if namespace else "in any namespace"


def is_component_plugin(args: Namespace) -> bool:
    """Whether the command was called as `kubectl component`."""
    return getattr(args, "program", "") == "kubectl component"


def select_cloud_objects(
    catalog: Catalog, objects: Iterable[ObjectView], arguments: Sequence[str], namespace: str
) -> list[ObjectView]:
    """Returns the cloud objects that the arguments name. It refuses an ambiguous name."""
    in_scope = [obj for obj in objects if namespace in ("", obj.key.namespace)]
    selected: dict[Key, ObjectView] = {}
    for kind, name in parse_object_names(catalog, arguments):
        if kind in (COMPONENT.kind, SCHEDULE.kind):
            raise CommandError(f"this command supports only cloud objects, not {kind}s")
        selected |= {obj.key: obj for obj in find_by_name(in_scope, kind, name, namespace, unique=True)}
    return list(selected.values())


def parse_object_names(catalog: Catalog, arguments: Sequence[str], default: str = "") -> Iterator[tuple[str, str]]:
    """Yields kind and name of each object. A bare name has the kind `default`, even if it is the name of a kind."""
    if len(arguments) > 1 and (first := _resolve_kind(catalog, arguments[0])) and default in ("", first):
        arguments = [f"{arguments[0]}/{name}" for name in arguments[1:]]
    for argument in arguments:
        prefix, _, name = argument.rpartition("/")
        kind = _resolve_kind(catalog, prefix)
        if prefix and not kind:
            if other := _resolve_kind(discover(), prefix):
                group = SCHEDULE_GROUP if other == SCHEDULE.kind else discover()[other].group
                raise CommandError(f"the cluster has no kind {other}: {missing_group_hint(group)}")
            if prefix.lower() in {word for kind in flux.KINDS for word in (kind.name.lower(), kind.plural)}:
                raise CommandError(f"{prefix!r} is a source: name its Component. `reconcile --with-source` fetches it")
            raise CommandError(
                f"{prefix!r} is not a kind of these operators: use {NAME_FORMS}, and -n for the namespace"
            )
        yield kind or default, name


def find_by_name(
    objects: Iterable[ObjectView], kind: str, name: str, namespace: str, *, unique: bool
) -> list[ObjectView]:
    """Returns the objects with this name, or raises `CommandError` if there is none. An empty kind matches any."""
    candidates = [obj for obj in objects if kind in ("", obj.key.kind)]
    found = [obj for obj in candidates if obj.key.name == name]
    if not found:
        cause = f"there is no {kind or 'object'} {name!r} {describe_scope(namespace)}"
        raise unknown_name(cause, name, [obj.key.name for obj in candidates], "aruba")
    if unique and len(found) > 1:
        choices = list_first([" ".join(command_words(obj.key)) for obj in found])
        raise CommandError(f"{len(found)} objects are named {name!r}. Choose one: {choices}")
    return found


def _resolve_kind(catalog: Catalog, argument: str) -> str:
    if is_component_kind(argument):
        return COMPONENT.kind
    name = argument.lower().removesuffix(f".{GROUP}")
    served = [kind.names for kind in catalog] + [SCHEDULE] * has_schedules(catalog)
    return next((names.kind for names in served if name in map(str.lower, names)), "")

"""`finalizers` for cloud objects: removes the operator's metadata, without cloud calls.

For users who lost the cloud account, move objects to another cluster, or remove the operator. It changes objects only
when asked to. Each write applies only to the version of the object that was shown.
"""

from __future__ import annotations

import difflib
from argparse import Namespace

from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster import ARUBA_API, CommandClient, meta, with_cluster
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.installation.controllers import CONTROLLERS, delete_controllers, is_in_group
from hooks.cli.installation.operators import ARUBA
from hooks.cli.objects.releasing.active_operators import explain_stop, find_active_operators
from hooks.cli.objects.releasing.metadata import ReleaseResult, ReleaseTarget, release_object
from hooks.cli.output.formatting import print_message, report_failure
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, if_readable
from hooks.kube.transport import path_of

PREAMBLE = "This command never calls the cloud: the cloud resources of these objects are not changed.\n"


def run(args: Namespace) -> int:
    """Returns 0, 1 if some object was not released, 2 for invalid arguments or an unusable kubeconfig."""
    try:
        kinds = _resolve_kinds(discover(), args.kind)
        paths = _parse_names(kinds, args)
    except ValueError as error:
        return report_failure("finalizers", str(error))

    return with_cluster("finalizers", args, lambda cluster: release_all(cluster, kinds, paths, args))


async def release_all(cluster: CommandClient, kinds: list[Kind], paths: list[tuple[str, str]], args: Namespace) -> int:
    selected = kinds if args.kind else list(await cluster.served_kinds(discover()))
    print(PREAMBLE)
    operators = {kind.names.kind: await find_active_operators(cluster, kind) for kind in selected}
    if args.all:
        targets, results = await _list_targets(cluster, selected, args.namespace)
    else:
        targets = dict(_target(selected[0], namespace or cluster.namespace, name) for namespace, name in paths)
        results = {}
    controllers = await _read_controllers(cluster, selected[0] if args.kind else None)
    # Deleting a controller releases all objects of its kind, so it needs that request, and a list of them.
    deletes_controllers = args.all and not args.namespace and not results and not any(operators.values())
    if deletes_controllers and args.remove:
        await delete_controllers(cluster, controllers)
    elif deletes_controllers:
        for controller in controllers:
            print(f"CompositeController {meta(controller)['name']}: would be deleted")
    kept = set() if deletes_controllers else {meta(item)["name"] for item in controllers}
    for name, target in targets.items():
        active = () if args.force else tuple(operators[target.kind.names.kind])
        request = target._replace(operators=active, keeps_controller=_controller_name(target.kind) in kept)
        results[name] = await release_object(cluster, request, apply=args.remove)
        print(f"{name}: {results[name].text}")
        for line in results[name].lines:
            print(f"  {line}")
    refused = [name for name, result in results.items() if not result.succeeded]
    print(_format_summary(len(results), refused, args.remove))
    if stop := explain_stop(operator for result in results.values() for operator in result.obstacles):
        cause = f"Stop the operator first, or use --force. {stop.cause}".strip()
        print_message(for_cluster(stop.with_cause(cause), args))
    return 1 if refused else 0


def _resolve_kinds(catalog: Catalog, kind_name: str | None) -> list[Kind]:
    """Returns the kind of this name, or all kinds without a name. Raises ValueError for an unknown name."""
    if kind_name is None:
        return list(catalog)
    by_name = {name.lower(): kind for kind in catalog for name in (*kind.names, kind.names.singular)}
    kind = by_name.get(kind_name.lower().removesuffix(f".{GROUP}"))
    if kind is not None:
        return [kind]
    suggestions = difflib.get_close_matches(kind_name.lower(), by_name, n=1)
    hint = f"did you mean {suggestions[0]}?" if suggestions else f"the kinds are {', '.join(map(str, catalog))}"
    raise ValueError(f"there is no kind {kind_name!r}: {hint}")


def _parse_names(kinds: list[Kind], args: Namespace) -> list[tuple[str, str]]:
    """Returns the namespace, if given, and the name of each object. Raises ValueError for invalid arguments."""
    if args.all == bool(args.objects):
        raise ValueError("pass either names or --cloud" if args.all else "pass objects as NAME or NS/NAME, or --cloud")
    path_of(ARUBA_API, kinds[0].names.plural, args.namespace)
    found = []
    for text in args.objects:
        namespace, _, name = text.rpartition("/")
        try:
            path_of(ARUBA_API, kinds[0].names.plural, namespace, name)
        except ValueError:
            raise ValueError(f"{text!r} is not NS/NAME or NAME, such as default/shop-net") from None
        if namespace and args.namespace not in ("", namespace):
            raise ValueError(f"{text} is not in --namespace {args.namespace}: specify only one namespace")
        found.append((namespace or args.namespace, name))
    return found


async def _list_targets(
    cluster: CommandClient, kinds: list[Kind], namespace: str
) -> tuple[dict[str, ReleaseTarget], dict[str, ReleaseResult]]:
    """Returns all objects by their titles, and prints and returns a result for each kind that cannot be listed."""
    targets: dict[str, ReleaseTarget] = {}
    failures = {}
    listings = await cluster.list_kinds(kinds, namespace)
    for kind, listed in zip(kinds, listings.values(), strict=True):
        if isinstance(listed, KubeFailure):
            print(f"{kind}: {listed.text}")
            failures[f"every {kind}"] = ReleaseResult(False, listed.text)
        else:
            items = map(meta, listed or ())
            targets |= dict(_target(kind, item["namespace"], item["name"], item["uid"]) for item in items)
    return targets, failures


def _target(kind: Kind, namespace: str, name: str, uid: str = "") -> tuple[str, ReleaseTarget]:
    path = path_of(ARUBA_API, kind.names.plural, namespace, name)
    return f"{kind} {namespace}/{name}", ReleaseTarget(kind, path, (), uid)


def _controller_name(kind: Kind) -> str:
    return f"{kind.names.plural}.{GROUP}"


async def _read_controllers(cluster: CommandClient, kind: Kind | None) -> list[Raw]:
    """Returns the controllers of one kind or of all. `find_active_operators` reports if they cannot be listed."""
    listed = await if_readable(cluster.list_items(CONTROLLERS, slim=True))
    own = [item for item in listed or () if is_in_group(item, ARUBA)]
    return [item for item in own if kind is None or meta(item)["name"] == _controller_name(kind)]


def _format_summary(count: int, refused: list[str], is_applied: bool) -> str:
    if refused:
        return f"\nNot released: {', '.join(refused)}"
    if not count:
        return "\nNo objects found."
    if not is_applied:
        return "\nNothing was changed. Run the command again with --remove to make these changes."
    return "\nDone."

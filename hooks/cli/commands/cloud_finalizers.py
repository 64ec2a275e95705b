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
from hooks.cli.connection.cluster import ARUBA_API, ApiClient, meta, with_cluster
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.releasing.active_operators import ActiveOperator, explain_stop, find_active_operators
from hooks.cli.objects.releasing.metadata import ReleaseResult, ReleaseTarget, release_object
from hooks.cli.output.formatting import print_message, report_failure
from hooks.common.kube_types.results import KubeFailure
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


async def release_all(cluster: ApiClient, kinds: list[Kind], paths: list[tuple[str, str]], args: Namespace) -> int:
    selected = kinds if args.kind else list(await cluster.served_kinds(discover()))
    print(PREAMBLE)
    names = list(dict.fromkeys((namespace or cluster.namespace, name) for namespace, name in paths))
    results: dict[str, ReleaseResult] = {}
    for kind in selected:
        results |= await _release_kind(cluster, kind, names, args)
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


async def _release_kind(
    cluster: ApiClient, kind: Kind, paths: list[tuple[str, str]], args: Namespace
) -> dict[str, ReleaseResult]:
    """Prints and returns the result for each object, by its name."""
    if args.all:
        listed = await cluster.list_items(path_of(ARUBA_API, kind.names.plural, args.namespace))
        if isinstance(listed, KubeFailure):
            print(f"{kind}: {listed.text}")
            return {f"every {kind}": ReleaseResult(False, listed.text)}
        paths = [(str(meta(item)["namespace"]), str(meta(item)["name"])) for item in listed or ()]
    if not paths:
        return {}
    operators = await find_active_operators(cluster, kind)
    return {
        f"{kind} {'/'.join(path)}": await _release_and_print(cluster, kind, path, operators, args) for path in paths
    }


async def _release_and_print(
    cluster: ApiClient, kind: Kind, namespaced_name: tuple[str, str], operators: list[ActiveOperator], args: Namespace
) -> ReleaseResult:
    path = path_of(ARUBA_API, kind.names.plural, *namespaced_name)
    target = ReleaseTarget(kind, path, () if args.force else tuple(operators))
    report = await release_object(cluster, target, apply=args.remove)
    print(f"{kind} {'/'.join(namespaced_name)}: {report.text}")
    for line in report.lines:
        print(f"  {line}")
    return report


def _format_summary(count: int, refused: list[str], is_applied: bool) -> str:
    if refused:
        return f"\nNot released: {', '.join(refused)}"
    if not count:
        return "\nNo objects found."
    if not is_applied:
        return "\nNothing was changed. Run the command again with --remove to make these changes."
    return "\nDone."

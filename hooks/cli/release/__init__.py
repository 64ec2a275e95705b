"""`release`: removes the operator's finalizers, annotations and labels from objects, without calls to the cloud.

For users who lost the cloud account, move objects to another cluster, or remove the operator. It changes objects only
with --yes. Each write applies only to the version of the object that was shown.
"""

from __future__ import annotations

import difflib
import sys
from argparse import ArgumentParser, Namespace

from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP
from hooks.cli.release.one_object import Release, release_object
from hooks.cli.release.operators import Operator, active_operators
from hooks.cli.shared.cluster import OURS, Cluster, add_kubeconfig, meta, with_cluster
from hooks.kube.wire import path_of
from hooks.meta.outcomes import KubeFailure

HEAD = """\
This command never calls the cloud: the resources of these objects stay as they are.
Stop the operator first, or it restores what is removed: kubectl delete compositecontroller {names}
(this deletes no object and no resource; kubectl apply -k metacontroller starts the operator again).
"""

EXAMPLES = """
%(prog)s vpc shop-net -n shop          # shows the changes
%(prog)s vpc shop-net -n shop --yes    # makes them
%(prog)s --all -n shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    parser.add_argument("kind", metavar="KIND", nargs="?", help="as in kubectl: VPC, vpc, vpcs or aruvpc")
    parser.add_argument("objects", metavar="NAME", nargs="*", help="an object, as NAME or NS/NAME")
    parser.add_argument("--all", action="store_true", help="all objects of KIND, or of every kind without KIND")
    parser.add_argument("-n", "--namespace", default="", help="default: the context's; with --all, every namespace")
    parser.add_argument("--yes", action="store_true", help="change the objects; without it, only show the changes")
    parser.add_argument("--force", action="store_true", help="release objects even if an active operator would undo it")


def run(args: Namespace) -> int:
    """Returns 0, 1 if some object was not released, 2 for invalid arguments or an unusable kubeconfig."""
    catalog = discover()
    try:
        kinds = _kinds(catalog, args.kind)
        paths = _paths(kinds, args)
    except ValueError as fault:
        print(f"release: {fault}", file=sys.stderr)
        return 2

    async def work(cluster: Cluster) -> int:
        chosen = kinds if args.kind else list(await cluster.served(catalog))
        print(HEAD.format(names=" ".join(f"{kind.names.plural}.{GROUP}" for kind in chosen)))
        named = list(dict.fromkeys((namespace or cluster.namespace, name) for namespace, name in paths))
        done = [await _kind(cluster, kind, named, args) for kind in chosen]
        shown, refused = sum(d[0] for d in done), [name for d in done for name in d[1]]
        print(_summary(shown, refused, args.yes))
        return 1 if refused else 0

    return with_cluster("release", args, work)


def _kinds(catalog: Catalog, word: str | None) -> list[Kind]:
    """Returns the kind of this name, or all kinds without a name. Raises ValueError for an unknown name."""
    if word is None:
        return list(catalog)
    words = {name.lower(): kind for kind in catalog for name in (*kind.names, kind.names.singular)}
    kind = words.get(word.lower().removesuffix(f".{GROUP}"))
    if kind is not None:
        return [kind]
    near = difflib.get_close_matches(word.lower(), words, n=1)
    hint = f"did you mean {near[0]}?" if near else f"the kinds are {', '.join(map(str, catalog))}"
    raise ValueError(f"there is no kind {word!r}: {hint}")


def _paths(kinds: list[Kind], args: Namespace) -> list[tuple[str, str]]:
    """Returns the namespace, if given, and the name of each object. Raises ValueError for invalid arguments."""
    if args.all == bool(args.objects):
        raise ValueError("pass either names or --all" if args.all else "pass objects as NAME or NS/NAME, or --all")
    path_of(OURS, kinds[0].names.plural, args.namespace)
    found = []
    for text in args.objects:
        namespace, _, name = text.rpartition("/")
        try:
            path_of(OURS, kinds[0].names.plural, namespace, name)
        except ValueError:
            raise ValueError(f"{text!r} is not NS/NAME or NAME, such as default/shop-net") from None
        if namespace and args.namespace not in ("", namespace):
            raise ValueError(f"{text} is not in --namespace {args.namespace}: name only one namespace")
        found.append((namespace or args.namespace, name))
    return found


async def _kind(cluster: Cluster, kind: Kind, paths: list[tuple[str, str]], args: Namespace) -> tuple[int, list[str]]:
    """Returns the number of objects that were shown, and the names of those that were not released."""
    if args.all:
        listed = await cluster.items(path_of(OURS, kind.names.plural, args.namespace))
        if isinstance(listed, KubeFailure):
            print(f"{kind}: {listed.text}")
            return 0, [f"every {kind}"]
        paths = [(str(meta(item)["namespace"]), str(meta(item)["name"])) for item in listed or ()]
    if not paths:
        return 0, []
    operators = await active_operators(cluster, kind)
    refused = []
    for namespace, name in paths:
        if not await _one(cluster, kind, (namespace, name), operators, args):
            refused.append(f"{kind} {namespace}/{name}")
    return len(paths), refused


async def _one(
    cluster: Cluster, kind: Kind, where: tuple[str, str], operators: list[Operator], args: Namespace
) -> bool:
    release = Release(kind, path_of(OURS, kind.names.plural, *where), () if args.force else tuple(operators))
    report = await release_object(cluster, release, act=args.yes)
    print(f"{kind} {'/'.join(where)}: {report.text}")
    for line in report.lines:
        print(f"  {line}")
    return report.fine


def _summary(shown: int, refused: list[str], acted: bool) -> str:
    if refused:
        return f"\nNot released: {', '.join(refused)}"
    if not shown:
        return "\nNo objects found."
    return "\nDone." if acted else "\nNothing was changed. Run the command again with --yes to make these changes."

"""Names objects and namespaces on the command line, as kubectl does."""

from __future__ import annotations

import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from difflib import get_close_matches

from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import needs
from hooks.aruba.model.phases import GROUP
from hooks.cli.shared.cluster import OURS, Cluster, add_kubeconfig, with_cluster
from hooks.cli.shared.components import is_component
from hooks.cli.shared.hierarchy import Key, Member
from hooks.cli.shared.objects import CommandError, Objects
from hooks.component.model.resources import COMPONENT
from hooks.kube.config import Unusable
from hooks.kube.wire import path_of
from hooks.meta.text import one_line, some_of
from hooks.meta.times import parse_duration

NAMES = "NAME, KIND/NAME or KIND NAME"


def add_scope(parser: ArgumentParser) -> None:
    """Adds the options that choose the cluster and the namespace."""
    add_kubeconfig(parser)
    parser.add_argument("-n", "--namespace", default="", help="namespace (default: that of the context)")
    parser.add_argument("-A", "--all-namespaces", action="store_true", help="look in all namespaces")


def add_output(parser: ArgumentParser) -> None:
    parser.add_argument("-o", "--output", choices=("text", "json"), default="text", help="format (default: text)")


def add_timeout(parser: ArgumentParser) -> None:
    def duration(text: str) -> float:
        return parse_duration(text).total_seconds()

    parser.add_argument("--timeout", type=duration, default="2m", help="longest wait for the operator (default: 2m)")


def run_with(command: str, args: Namespace, work: Callable[[Objects, str, Namespace], Awaitable[int]]) -> int:
    """Runs `work` with the chosen namespace, which is empty for all."""

    async def connected(cluster: Cluster) -> int:
        namespace = "" if args.all_namespaces else args.namespace or cluster.namespace
        try:
            path_of(OURS, "projects", namespace)
        except ValueError:
            raise Unusable(f"--namespace {namespace!r} is not a valid namespace name") from None
        catalog = await cluster.served(discover())
        return await work(Objects(cluster, catalog, getattr(args, "timeout", 0.0)), namespace, args)

    try:
        return with_cluster(command, args, connected)
    except CommandError as fault:
        print(f"{command}: {one_line(str(fault), 4096)}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print(f"{command}: interrupted. Run the command again to finish it", file=sys.stderr)
        return 130


def place(namespace: str) -> str:
    return f"in namespace {namespace}" if namespace else "in any namespace"


def for_components(args: Namespace) -> bool:
    """Says whether the command was called as `kubectl component`."""
    return getattr(args, "program", "") == "kubectl component"


def select(
    catalog: Catalog, among: Iterable[Member], words: Sequence[str], namespace: str, *, unique: bool = False
) -> list[Member]:
    """Returns the cloud objects that the words name. `unique`: refuses a name that several objects have."""
    known = [one for one in among if namespace in ("", one.key.namespace)]
    chosen: dict[Key, Member] = {}
    for kind, name in kinds_and_names(catalog, words):
        if kind == COMPONENT.kind:
            raise CommandError("this command takes only cloud objects, and no Component")
        chosen |= {one.key: one for one in pick(known, kind, name, namespace, unique=unique)}
    return list(chosen.values())


def kinds_and_names(catalog: Catalog, words: Sequence[str], default: str = "") -> Iterator[tuple[str, str]]:
    """`default` is the kind of a bare name. With one, the name of another kind is a name like any other."""
    if len(words) > 1 and (first := _kind(catalog, words[0])) and default in ("", first):
        words = [f"{words[0]}/{name}" for name in words[1:]]
    for word in words:
        prefix, _, name = word.rpartition("/")
        kind = _kind(catalog, prefix)
        if prefix and not kind:
            if other := _kind(discover(), prefix):
                raise CommandError(f"the cluster has no kind {other}: {needs(discover()[other].group)}")
            raise CommandError(f"{prefix!r} is not a kind of these operators: write {NAMES}, and -n for the namespace")
        yield kind or default, name


def pick(among: Iterable[Member], kind: str, name: str, namespace: str, *, unique: bool) -> list[Member]:
    """Returns the objects with this name, of which there must be one. An empty kind stands for any."""
    candidates = [one for one in among if kind in ("", one.key.kind)]
    found = [one for one in candidates if one.key.name == name]
    if not found:
        close = get_close_matches(name, [one.key.name for one in candidates], 1)
        hint = f"Did you mean {close[0]}?" if close else "To see all objects, run: kubectl aruba tree -A"
        raise CommandError(f"there is no {kind or 'object'} {name!r} {place(namespace)}. {hint}")
    if unique and len(found) > 1:
        choices = some_of([one.key.arguments for one in found])
        raise CommandError(f"{len(found)} objects are named {name!r}. Choose one: {choices}")
    return found


def _kind(catalog: Catalog, word: str) -> str:
    if is_component(word):
        return COMPONENT.kind
    wanted = word.lower().removesuffix(f".{GROUP}")
    return next((kind.names.kind for kind in catalog if wanted in map(str.lower, kind.names)), "")

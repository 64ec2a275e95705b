"""Finds the Component that the command line names."""

from __future__ import annotations

from collections.abc import Sequence
from difflib import get_close_matches

from hooks.cli.shared.cluster import Cluster, meta
from hooks.cli.shared.objects import CommandError
from hooks.component.model.names import OBJECT_NAME
from hooks.component.model.resources import COMPONENT
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

COMPONENTS = f"/apis/{COMPONENT.api_version}"
NAME = "NAME, component/NAME or component NAME"


def is_component(word: str) -> bool:
    """Says whether a word names the kind, as kubectl reads it."""
    return word.lower().removesuffix(f".{COMPONENT.group}") in (COMPONENT.kind.lower(), COMPONENT.plural)


def component_path(namespace: str, name: str | None = None) -> str:
    return path_of(COMPONENTS, COMPONENT.plural, namespace, name)


async def named_component(cluster: Cluster, words: Sequence[str], namespace: str) -> Raw:
    """Returns the one Component that the words name. An empty namespace means all. Raises `CommandError`."""
    kind, _, name = "/".join(words).rpartition("/")
    if kind and not is_component(kind):
        raise CommandError(f"{' '.join(words)!r} is not one Component: write {NAME}, and -n for the namespace")
    if namespace and OBJECT_NAME.fullmatch(name):  # the right to list is not needed
        found = await cluster.get(component_path(namespace, name))
        if isinstance(found, KubeFailure):
            raise CommandError(f"cannot read Component {namespace}/{name}: {found.text}")
        if found is not None:
            return found
    listed = await cluster.items(component_path(namespace))
    if listed is None:
        raise CommandError(f"{cluster.server} has no CRD for Components: install the operator, or pass --context")
    if isinstance(listed, KubeFailure) and not namespace:
        raise CommandError(f"cannot list the Components of all namespaces, so pass -n: {listed.text}")
    others = [] if isinstance(listed, KubeFailure) else listed
    same = [one for one in others if meta(one).get("name") == name]
    if len(same) > 1:
        choices = some_of([f"-n {meta(one)['namespace']}" for one in same])
        raise CommandError(f"{len(same)} Components are named {name!r}. Choose one: {choices}")
    if not same:
        close = get_close_matches(name, [meta(one)["name"] for one in others], 1)
        hint = f"Did you mean {close[0]}?" if close else "To see all of them, run: kubectl get components -A"
        place = f"namespace {namespace}" if namespace else "any namespace"
        raise CommandError(f"there is no Component {name!r} in {place}. {hint}")
    return {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, **same[0]}

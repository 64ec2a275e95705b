"""Finds the Component that the command line names."""

from collections.abc import Sequence
from difflib import get_close_matches

from hooks.cli import remedies
from hooks.cli.connection.cluster import CommandClient, meta, patch_existing, resource_path
from hooks.cli.installation.setup.detection import runs_local_mode
from hooks.cli.installation.setup.remedies import RUN_BOTH_LOCALLY
from hooks.cli.objects.object_client import FIELD_MANAGER, CommandError, require
from hooks.cli.usage.options import COMPONENT_NAME_FORMS
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first
from hooks.component.model.component import Component, read_component
from hooks.component.model.keys import component_key_of
from hooks.component.model.names import OBJECT_NAME
from hooks.component.model.resources import COMPONENT


def is_component_kind(word: str) -> bool:
    """Whether a word names the kind, as kubectl reads it."""
    return word.lower().removesuffix(f".{COMPONENT.group}") in (COMPONENT.kind.lower(), COMPONENT.plural)


def component_path(namespace: str, name: str | None = None) -> str:
    return resource_path(COMPONENT, namespace, name)


def parse_component_name(arguments: Sequence[str], *, must_be_valid: bool = False) -> str:
    kind, _, name = "/".join(arguments).rpartition("/")
    if (kind and not is_component_kind(kind)) or (must_be_valid and not OBJECT_NAME.fullmatch(name)):
        advice = f"use {COMPONENT_NAME_FORMS}, and -n for the namespace"
        raise CommandError(f"{' '.join(arguments)!r} is not a Component name: {advice}")
    return name


async def find_component(cluster: CommandClient, arguments: Sequence[str], namespace: str) -> Raw:
    """Returns the one Component that the arguments name. An empty namespace means all. Raises `CommandError`."""
    name = parse_component_name(arguments)
    if namespace and OBJECT_NAME.fullmatch(name):  # the permission to list is not needed
        found = await require(
            cluster.get_path(component_path(namespace, name)), f"cannot read Component {namespace}/{name}"
        )
        if found is not None:
            return found
    try:
        listed = await cluster.list_items(component_path(namespace))
    except RequestFailed as error:
        if not namespace:
            raise CommandError(f"cannot list the Components of all namespaces, so pass -n: {error}") from None
        listed = []
    if listed is None and await runs_local_mode(cluster):
        raise CommandError("local mode runs without the Component operator", RUN_BOTH_LOCALLY.advise())
    if listed is None:
        raise CommandError(f"{cluster.server} has no CRD for Components: install the operator, or pass --context")
    matches = [item for item in listed if meta(item).get("name") == name]
    if len(matches) > 1:
        choices = list_first([f"-n {meta(item)['namespace']}" for item in matches])
        raise CommandError(f"{len(matches)} Components are named {name!r}. Choose one: {choices}")
    if not matches:
        scope = f"namespace {namespace}" if namespace else "any namespace"
        raise unknown_name(
            f"there is no Component {name!r} in {scope}", name, [meta(item)["name"] for item in listed], "component"
        )
    return {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, **matches[0]}


def require_component(raw: Raw) -> Component:
    """Returns the parsed Component. Raises `CommandError` if its status is not valid."""
    component = read_component(raw)
    if not isinstance(component, Component):
        raise CommandError(f"{component_key_of(raw)}: {component.text}")
    return component


async def annotate_component(cluster: CommandClient, component: Component, name: str, value: str | None) -> None:
    """Sets or removes an annotation, unless the Component was replaced."""
    change = {"metadata": {"uid": component.uid, "annotations": {name: value}}}
    path = component_path(component.namespace, component.name)
    await require(patch_existing(cluster, path, change, FIELD_MANAGER), "cannot annotate the Component")


async def poll_component(cluster: CommandClient, component: Component) -> Raw | None:
    """Reads a Component that a command waits for. Returns None after a temporary failure. Raises `CommandError`."""
    try:
        raw = await cluster.get_path(component_path(component.namespace, component.name))
    except RequestFailed as error:
        if error.failure.permanent:
            raise CommandError(f"cannot follow the Component: {error}") from None
        return None
    if raw is None:
        raise CommandError("cannot follow the Component: it was deleted")
    return raw


def unknown_name(cause: str, name: str, names: Sequence[str], plugin: str) -> CommandError:
    """Returns an error that suggests a similar name, or else how to see all names."""
    if similar := get_close_matches(name, names, 1):
        return CommandError(f"{cause}. Did you mean {similar[0]}?")
    return CommandError(cause, remedies.LIST_OBJECTS.advise(plugin=plugin))

"""Finds the objects of both operators that a command line names."""

from __future__ import annotations

from argparse import Namespace

from hooks.cli.shared.arguments import for_components, kinds_and_names, pick
from hooks.cli.shared.components import named_component
from hooks.cli.shared.forest import owners_first
from hooks.cli.shared.hierarchy import Member, component_member
from hooks.cli.shared.objects import CommandError
from hooks.cli.shared.reader import Reader, Survey
from hooks.component.model.resources import COMPONENT


async def named(reader: Reader, namespace: str, args: Namespace, *, unique: bool = False) -> list[Member]:
    """Returns the objects of `args.names`. `unique`: refuses a name that may mean several objects."""
    chosen: list[Member] = []
    default = COMPONENT.kind if for_components(args) else ""
    for kind, name in kinds_and_names(reader.objects.catalog, args.names, default):
        if kind == COMPONENT.kind and namespace:
            chosen.append(component_member(await named_component(reader.objects.cluster, [name], namespace)))
            continue
        survey = await surveyed(reader, namespace)
        same = [one for one in survey.members.values() if one.key.name == name and kind in ("", one.key.kind)]
        doubtful = kind in survey.unread if kind else survey.unread and (not same or (unique and survey.incomplete))
        if doubtful:
            problem = f"{kind}: {survey.unread[kind].text}" if kind else survey.problems[0]
            raise CommandError(f"cannot look for {name!r}, because it cannot list {problem}")
        if unique:  # a Component with the name of a cloud object must not change what a script does
            same = owners_first(one for one in same if not one.key.is_component) or same
        chosen += pick(same or survey.members.values(), kind, name, namespace, unique=unique)
    return list({one.key: one for one in chosen}.values())


async def surveyed(reader: Reader, namespace: str) -> Survey:
    """Returns the objects of both operators, of which one must be installed."""
    survey = await reader.survey(namespace)
    if not survey.installed:
        server = reader.objects.cluster.server
        raise CommandError(f"{server} has the CRDs of neither operator: install one, or pass --context")
    return survey

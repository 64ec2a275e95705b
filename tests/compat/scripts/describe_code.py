"""Describes the commands, settings and annotations that the code declares.

The input has further values to try for each setting, by its variable. Settings and annotations are searched in all
modules, so they may move between two versions.
"""

from __future__ import annotations

import dataclasses
import json
import pkgutil
import re
import sys
from argparse import SUPPRESS, Action, ArgumentParser
from collections.abc import Iterator
from importlib import import_module
from typing import Any
from unittest.mock import patch

import hooks
from hooks.__main__ import main

IGNORED_PACKAGES = ("hooks.fakes", "hooks.cli.demo", "hooks.cli.commands.demo")
QUALIFIED_NAME = re.compile(r"[a-z.-]*(arubacloud\.com|cs\.sap\.com)/(?!v\d)[\w.-]*")
"""Matches a name in the domain of an operator, but no API version."""
COMMON_VALUES = """
    true false 0 1 1000 0.5 5/s 0s 1s 10s 24h name a,b a/b /a/b INFO http://127.0.0.1/a sixteen-characters
""".split()
REQUIRED_VARIABLES = {
    "ARUBA_CLIENT_ID": "id",
    "ARUBA_CLIENT_SECRET": "secret",
    "ARUBA_VAULT_ADDRESS": "https://127.0.0.1",
    "ARUBA_ROLE_ID": "role",
    "ARUBA_ROLE_SECRET": "secret",
}
"""Variables with which the settings are valid, with and without Vault. The settings are only parsed."""


class ParserBuilt(Exception):
    """Ends the program before it parses its arguments, and carries the parser."""


def capture_parser(*arguments: str) -> ArgumentParser:
    """Returns the parser that the program builds for these arguments. It adds only the flags of the chosen command."""

    def stop(parser: ArgumentParser, *_arguments: Any) -> None:
        raise ParserBuilt(parser)

    with patch.object(ArgumentParser, "parse_known_args", stop):
        try:
            main([*arguments, "--help"])
        except ParserBuilt as built:
            return built.args[0]
    raise AssertionError("the program has not used argparse")


def subparsers_of(parser: ArgumentParser) -> dict[str, ArgumentParser]:
    (commands,) = parser._get_positional_actions()
    return commands.choices


def describe_commands() -> dict[str, Any]:
    program = capture_parser()
    commands = {"aruba-hooks": describe_parser(program)}
    del commands["aruba-hooks"]["argument 1"]  # the name of the command
    for name in subparsers_of(program):
        parser = subparsers_of(capture_parser(name))[name]
        commands[name] = describe_parser(parser)
    return commands


def describe_parser(parser: ArgumentParser) -> dict[str, Any]:
    """Describes each spelling of each flag, and the positional arguments by their number."""
    actions = dict(parser._option_string_actions)
    for number, action in enumerate(parser._get_positional_actions(), start=1):
        actions[f"argument {number}"] = action
    return {name: describe_action(parser, action) for name, action in actions.items()}


def describe_action(parser: ArgumentParser, action: Action) -> dict[str, Any]:
    excluded = []
    for group in parser._mutually_exclusive_groups:
        if action in group._group_actions:
            excluded += [flag for other in group._group_actions if other is not action for flag in other.option_strings]
    has_default = action.default and action.default != SUPPRESS
    return {
        "nargs": action.nargs,
        "required": action.required and bool(action.option_strings or action.nargs != "*"),
        "choices": None if action.choices is None else list(action.choices),
        "default": str(action.default) if has_default else None,
        "excludes": excluded,
    }


def module_members() -> Iterator[Any]:
    """Yields the value of each name in each module."""
    for module in pkgutil.walk_packages(hooks.__path__, "hooks."):
        if not module.name.startswith(IGNORED_PACKAGES):
            yield from vars(import_module(module.name)).values()


def describe_settings(members: list[Any], further_values: dict[str, list[str]]) -> dict[str, Any]:
    classes = {member for member in members if isinstance(member, type) and dataclasses.is_dataclass(member)}
    described = {}
    for settings in classes:
        if not hasattr(settings, "PREFIX"):
            continue
        for field in dataclasses.fields(settings):
            variable = settings.variable(field.name)
            values = {*COMMON_VALUES, *expected_values(field), *further_values.get(variable, [])}
            described[variable] = {
                "other names": [field.metadata[key] for key in ("alias", "fallback") if field.metadata[key]],
                "default": str(getattr(settings(), field.name)),
                "accepts": [value for value in sorted(values) if is_accepted(settings, variable, value)],
            }
    return described


def expected_values(field: dataclasses.Field) -> list[str]:
    """Returns the words with which a setting's parser refuses nonsense. Its choices and limits are among them."""
    try:
        field.metadata["parse"]("? nonsense")
    except ValueError as error:
        return str(error).replace(",", " ").split()
    return []


def is_accepted(settings: Any, variable: str, value: str) -> bool:
    return settings.load({}, {}, REQUIRED_VARIABLES | {variable: value}).settings is not None


def describe_code(further_values: dict[str, list[str]]) -> dict[str, Any]:
    members = list(module_members())
    texts = {member for member in members if isinstance(member, str)}
    return {
        "commands": describe_commands(),
        "settings": describe_settings(members, further_values),
        "annotations": sorted(filter(QUALIFIED_NAME.fullmatch, texts)),
    }


if __name__ == "__main__":
    json.dump(describe_code(json.load(sys.stdin)), sys.stdout)

"""Runs one command: `python -m hooks COMMAND`, or the console script `aruba-hooks COMMAND`.

Each command has its options in `hooks.cli.usage`, and a module of `hooks.cli` with `run(args) -> int`. That module is
imported only after the arguments are parsed.
`args.program` is the name under which the program was called, such as `kubectl aruba`.
A module may define `uses_cluster(args) -> bool` if some of its options need no cluster.
"""

import os
import re
import sys
from argparse import SUPPRESS, ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Container, Sequence
from importlib import import_module
from io import TextIOWrapper
from pathlib import Path
from shutil import get_terminal_size
from textwrap import dedent, fill, indent
from types import ModuleType

from hooks import __version__
from hooks.cli.completion import complete
from hooks.cli.usage import COMMAND_GROUPS, COMMANDS, module_name, usage_of

_NOT_FOR_COMPONENTS = ("download", "simulator", "probe", "release", "completion", "generate", "new-kind")
"""The commands that `kubectl component` lacks."""
_PLUGIN_NAME = re.compile(r"kubectl(?P<completes>_complete)?-(?P<name>[a-z]+)")
"""Matches the names under which kubectl calls a plugin or its completion. pyproject.toml lists our plugins."""
_OPTIONS_WITH_VALUE = ("-n", "--namespace", "--context", "--kubeconfig", "-o", "--output", "--operator")
"""Options that may precede the command. Their value is never a command, even if it has the name of one."""


def main(argv: Sequence[str] | None = None) -> int:
    """Runs one command and returns its exit code. Invalid arguments exit with 2, or the module's `USAGE_ERROR`."""
    if argv is None:
        _use_utf8()
    arguments = list(sys.argv[1:] if argv is None else argv)
    plugin = _PLUGIN_NAME.fullmatch(Path(sys.argv[0]).name)
    program = f"kubectl {plugin['name']}" if plugin else "aruba-hooks"
    for_components = program == "kubectl component"
    available = {name: text for name, text in COMMANDS.items() if not (for_components and name in _NOT_FOR_COMPONENTS)}
    headline = (
        "Commands for Components" if for_components else "Kubernetes operators for Aruba Cloud and for Components"
    )
    parser = ArgumentParser(
        prog=program,
        usage="%(prog)s [-h] [--version] COMMAND ...",
        description=f"{headline}\n\n{_format_overview(available)}",
        epilog="For the options and examples of a command, run: %(prog)s COMMAND --help",
        formatter_class=RawDescriptionHelpFormatter,
    )
    parser.add_argument("--version", action="version", version=f"%(prog)s {__version__}")
    parser.set_defaults(program=program)
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND", prog=program, help=SUPPRESS)
    subparsers = {name: commands.add_parser(name, description=text) for name, text in available.items()}
    for_kubectl = bool(plugin and plugin["completes"])
    if for_kubectl or arguments[:1] == ["__complete"]:
        arguments = arguments if for_kubectl else arguments[1:]
        arguments = _move_command_first(arguments[:-1]) + arguments[-1:]
        if arguments[1:] and arguments[0] in available:
            parser = subparsers[arguments[0]]
            _load_command(arguments[0], parser)
        return complete(parser, arguments, for_kubectl=for_kubectl)
    arguments = _move_command_first(arguments)
    if not arguments or arguments[0] not in available:
        parser.parse_args(arguments)
        return 2
    usage = _load_command(arguments[0], subparsers[arguments[0]])
    if for_components:
        subparsers[arguments[0]].set_defaults(operator="component")
    try:
        args = parser.parse_args(arguments)
    except SystemExit as error:
        raise SystemExit(error.code and getattr(usage, "USAGE_ERROR", error.code)) from None
    module = import_module(f"hooks.cli.{module_name(args.command)}")
    if hasattr(args, "local") and (not hasattr(module, "uses_cluster") or module.uses_cluster(args)):
        from hooks.cli.shared.formatting import print_stderr  # noqa: PLC0415 - only for commands that use a cluster
        from hooks.cli.shared.local_cluster import select_cluster  # noqa: PLC0415 - only for commands that use a cluster

        if error_message := select_cluster(args, os.environ):
            print_stderr(args.command, error_message)
            return int(getattr(usage, "USAGE_ERROR", 2))
    return int(module.run(args))


def _use_utf8() -> None:
    """Uses UTF-8 in every locale, as kubectl does. May restart Python, which has chosen the file name encoding."""
    if sys.getfilesystemencoding() == "ascii" and sys.orig_argv[1:3] != ["-X", "utf8"]:
        os.execv(sys.executable, [sys.executable, "-X", "utf8", *sys.orig_argv[1:]])  # noqa: S606 - this program
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            # Only a terminal needs its own encoding. Other output is for programs, and may become a manifest.
            stream.reconfigure(encoding=stream.encoding if stream.isatty() else "utf-8", errors="backslashreplace")


def _format_overview(available: Container[str]) -> str:
    """Returns the commands by group. argparse can only list them in one block."""
    width = max(get_terminal_size().columns - 2, 40)
    return "\n\n".join(
        f"{title}:\n"
        + "\n".join(
            fill(text, width, initial_indent=f"    {name:13}", subsequent_indent=" " * 17)
            for name, text in group.items()
            if name in available
        )
        for title, group in COMMAND_GROUPS.items()
        if any(name in available for name in group)
    )


def _move_command_first(arguments: list[str]) -> list[str]:
    """Moves the command before the options that precede it: kubectl accepts `-n team get`, so people expect it."""
    for index, argument in enumerate(arguments):
        if argument in ("-h", "--help", "--version"):
            break
        if not argument.startswith("-") and not (index and arguments[index - 1] in _OPTIONS_WITH_VALUE):
            return [argument, *arguments[:index], *arguments[index + 1 :]]
    return arguments


def _load_command(command: str, parser: ArgumentParser) -> ModuleType:
    """Imports the usage of a command, and adds its arguments and examples to its parser."""
    module = usage_of(command)
    module.add_arguments(parser)
    if examples := dedent(getattr(module, "EXAMPLES", "")).strip():
        parser.formatter_class = RawDescriptionHelpFormatter
        parser.epilog = "examples:\n" + indent(examples.replace(f"aruba-hooks {command}", "%(prog)s"), "  ")
    return module


if __name__ == "__main__":
    sys.exit(main())

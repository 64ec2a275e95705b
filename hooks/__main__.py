"""Runs one command: `python -m hooks COMMAND`, or the console script `aruba-hooks COMMAND`.

Each command has its options in `hooks.cli.usage`, and a module of `hooks.cli` with `run(args) -> int`. That module is
imported only after the arguments are parsed.
`args.program` is the name under which the program was called, such as `kubectl aruba`.
A module may define `uses_cluster(args) -> bool` if some of its options need no cluster.
"""

import atexit
import gc
import os
import re
import sys
from argparse import SUPPRESS, ArgumentParser, Namespace, RawDescriptionHelpFormatter
from collections.abc import Container, Sequence
from importlib import import_module
from io import TextIOWrapper
from pathlib import Path
from shutil import get_terminal_size
from textwrap import fill
from types import ModuleType

from hooks import __version__
from hooks.cli.usage import COMMAND_GROUPS, COMMANDS, HIDDEN_COMMANDS, add_usage, module_name, usage_of
from hooks.cli.usage.helm_verbs import describe_helm_verb, describe_unknown_arguments
from hooks.cli.usage.options import add_scope

_ONLY_FOR_THE_CLOUD = ("download", "probe")
"""`kubectl component` runs these commands too, but does not list them."""
_SHORT_COMMANDS = (
    *("why", "tree", "graph", "history", "reconcile", "suspend", "resume", "deploy", "remove", "rollback"),
    *("check", "plan", "confirm", "import"),
)
"""They spend much of their time on imports."""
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
    listed = [name for name in COMMANDS if name not in (*HIDDEN_COMMANDS, *_ONLY_FOR_THE_CLOUD * for_components)]
    for_kubectl = bool(plugin and plugin["completes"])
    if for_kubectl or arguments[:1] == ["__complete"]:
        words = arguments if for_kubectl else arguments[1:]
        _complete(words, listed, "component" if for_components else "", for_kubectl=for_kubectl)
        return 0
    headline = (
        "Commands for Components" if for_components else "Kubernetes operators for Aruba Cloud and for Components"
    )
    parser = ArgumentParser(
        prog=program,
        usage="%(prog)s [-h] [--version] COMMAND ...",
        description=f"{headline}\n\n{_format_overview(listed)}",
        epilog="For the options and examples of a command, run: %(prog)s COMMAND --help",
        formatter_class=RawDescriptionHelpFormatter,
    )
    parser.add_argument("--version", action="version", version=f"%(prog)s {__version__}")
    parser.set_defaults(program=program)
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND", prog=program, help=SUPPRESS)
    subparsers = {name: commands.add_parser(name, description=text) for name, text in COMMANDS.items()}
    command, others = _split_command(arguments)
    if command and command not in COMMANDS:
        invalid_choice = f"invalid choice: {command!r} (choose from {', '.join(listed)})"
        parser.error(describe_helm_verb(command, program) or invalid_choice)
    if not command:
        parser.parse_args(arguments)
        return 2
    add_usage(command, subparsers[command])
    usage_error = int(getattr(usage_of(command), "USAGE_ERROR", 2))
    if for_components:
        subparsers[command].set_defaults(operator="component")
    try:
        args, unknown = parser.parse_known_args([command, *others])
        if unknown:
            parser.error(describe_unknown_arguments(command, unknown, program))
    except SystemExit as error:
        raise SystemExit(error.code and usage_error) from None
    if argv is None and command in _SHORT_COMMANDS:
        _shorten_start(command)
    return _run(args, usage_error)


def _run(args: Namespace, usage_error: int) -> int:
    from hooks.common.kube_types.results import RequestFailed  # noqa: PLC0415 - not for the help

    module = _import_command(args.command)
    if hasattr(args, "local") and (not hasattr(module, "uses_cluster") or module.uses_cluster(args)):
        from hooks.cli.connection.local_cluster import select_cluster  # noqa: PLC0415 - only for commands that use a cluster
        from hooks.cli.output.formatting import print_stderr  # noqa: PLC0415 - only for commands that use a cluster

        if error_message := select_cluster(args, os.environ):
            print_stderr(args.command, error_message)
            return usage_error
    try:
        return int(module.run(args))
    except RequestFailed as error:
        from hooks.cli.output.formatting import report_failure  # noqa: PLC0415 - only after a failure

        return report_failure(args.command, error.failure.text, code=1)


def _complete(words: list[str], listed: list[str], default_kind: str, *, for_kubectl: bool) -> None:
    """Prints the candidates for the last word."""
    from hooks.cli.commands.completion.candidates import find_candidates, print_candidates  # noqa: PLC0415 - not for the help

    *earlier, word = words or [""]
    command, earlier = _split_command(earlier)
    parser = ArgumentParser()
    if command in COMMANDS:
        add_usage(command, parser)
        candidates = find_candidates(parser, [*earlier, word], default_kind)
    elif earlier[-1:] and earlier[-1] in _OPTIONS_WITH_VALUE:
        add_scope(parser)
        candidates = find_candidates(parser, [*earlier, word], "")
    else:
        candidates = [] if command else ["--help", "--version"] if word.startswith("-") else listed
    print_candidates(candidates, word, for_kubectl=for_kubectl)


def _shorten_start(command: str) -> None:
    """Imports the command. Imports leave little garbage, so the collector never visits their objects."""
    gc.disable()
    os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "1")  # the search for them reads all installed packages
    from hooks.common.cel_command import skip_cel_command  # noqa: PLC0415 - not for the help
    from hooks.common.model_config import build_models_on_demand  # noqa: PLC0415 - it imports pydantic

    skip_cel_command()
    build_models_on_demand()
    _import_command(command)
    gc.freeze()
    gc.set_threshold(100_000)
    gc.enable()
    atexit.register(gc.freeze)


def _import_command(command: str) -> ModuleType:
    return import_module(f"hooks.cli.commands.{module_name(command)}")


def _use_utf8() -> None:
    """Uses UTF-8 in every locale, as kubectl does. May restart Python, which has chosen the file name encoding."""
    if sys.getfilesystemencoding() == "ascii" and sys.orig_argv[1:3] != ["-X", "utf8"]:
        os.execv(sys.executable, [sys.executable, "-X", "utf8", *sys.orig_argv[1:]])  # noqa: S606 - this program
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            # Only a terminal needs its own encoding. Other output is for programs, and may become a manifest.
            stream.reconfigure(encoding=stream.encoding if stream.isatty() else "utf-8", errors="backslashreplace")


def _format_overview(listed: Container[str]) -> str:
    """Returns the commands by group. argparse can only list them in one block."""
    width = max(get_terminal_size().columns - 2, 40)
    return "\n\n".join(
        f"{title}:\n"
        + "\n".join(
            fill(text, width, initial_indent=f"    {name:13}", subsequent_indent=" " * 17)
            for name, text in group.items()
            if name in listed
        )
        for title, group in COMMAND_GROUPS.items()
    )


def _split_command(arguments: list[str]) -> tuple[str, list[str]]:
    """Returns the command, if any, and the other arguments. Options may precede it, as in `kubectl -n team get`."""
    for index, argument in enumerate(arguments):
        if argument in ("-h", "--help", "--version"):
            break
        if not argument.startswith("-") and not (index and arguments[index - 1] in _OPTIONS_WITH_VALUE):
            return argument, [*arguments[:index], *arguments[index + 1 :]]
    return "", arguments


if __name__ == "__main__":
    sys.exit(main())

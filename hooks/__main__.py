"""Runs one command: `python -m hooks COMMAND`, or the console script `aruba-hooks COMMAND`.

Each command is a module of `hooks.cli` with `add_arguments(parser)` and `run(args) -> int`. Only the module of the
chosen command is imported. Its text `EXAMPLES` ends its help; write `%(prog)s` there for the program and the command.
"""

from __future__ import annotations

import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Sequence
from importlib import import_module
from keyword import iskeyword
from pathlib import Path
from textwrap import dedent, indent
from types import MappingProxyType, ModuleType

from hooks import __version__
from hooks.cli.completion import complete

COMMANDS = MappingProxyType(
    {
        "serve": "serve the webhooks that Metacontroller calls",
        "local": "run an operator on this machine, with a small Kubernetes API",
        "demo": "run an example on this machine, from apply to deletion",
        "simulator": "run a simulated Aruba Cloud on this machine",
        "controllers": "print CompositeControllers for hooks that use TLS or authenticate their callers",
        "generate": "write the CRDs, controllers, RBAC, samples and reference pages of a checkout",
        "doctor": "check an installation and print a fix for each problem",
        "probe": "check with your account which of the operator's assumptions about Aruba Cloud hold",
        "release": "remove the operator's finalizers from objects and leave the cloud resources as they are",
        "import": "write manifests that adopt the resources of an existing cloud project",
        "plan": "print what applying manifests would do in Aruba Cloud, or to the objects of Components",
        "render": "print the objects that a Component would apply, without a cluster",
        "finalizers": "list the Components and Blueprints that need their operator to be deleted, or release them",
        "tree": "print objects with phase and reason, dependents below their owners",
        "why": "find the root cause of an object that is not Ready, and say what to do",
        "reconcile": "make the operator read the cloud and retry now",
        "suspend": "stop the operator's work on objects",
        "resume": "let the operator continue with suspended objects",
        "undelete": "take back a deletion that has not reached the cloud",
        "graph": "print a diagram of all objects and their references",
        "completion": "print the script that completes commands in bash, zsh or fish",
        "dashboard": "serve a page on this machine that shows objects and Events as they change",
        "new-kind": "create the source file of a new resource kind",
    }
)
"""Commands with their help. The module has underscores for hyphens, and a trailing one if the name is a keyword."""


def main(argv: Sequence[str] | None = None) -> int:
    """Runs one command and returns its exit code. Invalid arguments exit with 2, or the module's `USAGE_ERROR`."""
    words = list(sys.argv[1:] if argv is None else argv)
    called = Path(sys.argv[0]).name
    program = "kubectl aruba" if called == "kubectl-aruba" else "aruba-hooks"
    parser = ArgumentParser(
        prog=program,
        description="Kubernetes operators, as Metacontroller webhooks",
        epilog="Each command has examples: %(prog)s COMMAND --help",
    )
    parser.add_argument("--version", action="version", version=f"%(prog)s {__version__}")
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    subparsers = {name: commands.add_parser(name, help=text, description=text) for name, text in COMMANDS.items()}
    for_kubectl = called == "kubectl_complete-aruba"
    if for_kubectl or words[:1] == ["__complete"]:
        words = words if for_kubectl else words[1:]
        if words[1:] and words[0] in COMMANDS:
            parser = subparsers[words[0]]
            _load(words[0], parser)
        return complete(parser, words, for_kubectl=for_kubectl)
    chosen = next((word for word in words if not word.startswith("-")), "")
    if chosen not in COMMANDS:
        parser.parse_args(words)
        return 2
    module = _load(chosen, subparsers[chosen])
    try:
        args = parser.parse_args(words)
    except SystemExit as ended:
        raise SystemExit(ended.code and getattr(module, "USAGE_ERROR", ended.code)) from None
    return int(module.run(args))


def _load(command: str, parser: ArgumentParser) -> ModuleType:
    """Imports the module of a command, and adds its arguments and examples to its parser."""
    module = import_module(f"hooks.cli.{command.replace('-', '_')}{'_' * iskeyword(command)}")
    module.add_arguments(parser)
    if examples := dedent(getattr(module, "EXAMPLES", "")).strip():
        parser.formatter_class = RawDescriptionHelpFormatter
        parser.epilog = "examples:\n" + indent(examples.replace(f"aruba-hooks {command}", "%(prog)s"), "  ")
    return module


if __name__ == "__main__":
    sys.exit(main())

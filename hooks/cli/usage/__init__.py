"""The help and options of all commands, apart from the code that runs them, so that help and completion start fast.

Each command has an entry in `COMMAND_GROUPS`, a usage module in this package, and a module of the same name in
`commands` that defines `run`. A usage module defines `add_arguments(parser)` and `EXAMPLES`, in which `%(prog)s`
stands for the program and the command. It may set `USAGE_ERROR`, the exit code for invalid arguments, and it imports
little but the standard library.
Metavars such as OBJECT and NAMESPACE choose what completion offers. `make generate` writes the help to the reference.
"""

from argparse import ArgumentParser, RawDescriptionHelpFormatter
from importlib import import_module
from keyword import iskeyword
from textwrap import indent
from types import MappingProxyType, ModuleType

COMMAND_GROUPS = MappingProxyType(
    {
        "daily use": {
            "deploy": "deploy a chart, a kustomization or manifests as a Component, and wait until it is Ready",
            "remove": "delete a deployed Component, with its objects and the source that `deploy` has created",
            "tree": "print objects with their state, sizes and addresses as a tree, and what is billable",
            "why": "explain why an object is not Ready, and what to do about it",
            "confirm": "list what waits for your consent, or show what one step would destroy and ask",
            "reconcile": "ask the operator to reconcile objects now, and to retry what failed",
            "suspend": "pause the reconciliation of objects",
            "resume": "resume the reconciliation of suspended objects",
            "history": "list the revisions that a Component can be rolled back to",
            "notes": "print the notes of a Component's chart",
            "rollback": "roll a Component back to an earlier revision",
            "test": "run the tests of a Component's chart, and print their logs",
            "undelete": "cancel the deletion of a Component, or a deletion that the cloud has not begun",
            "download": "save a database backup to a file, also without a cluster",
            "dashboard": "serve a live page with objects and Events on this machine",
            "graph": "print a diagram of all objects and their references",
        },
        "before you apply": {
            "check": "find the mistakes in the Components and cloud objects of a repository, without a cluster",
            "plan": "preview what a checkout or manifests would change in Aruba Cloud and in Components",
            "render": "print the objects that a Component would apply, without a cluster",
            "import": "write manifests that take over from Flux or Helm, or adopt the resources of a cloud project",
        },
        "try it on this machine": {
            "demo": "run an example on this machine, from apply to deletion",
            "local": "run the operators on this machine, with a small Kubernetes API",
        },
        "install and operate": {
            "install": "install or upgrade the operators in a cluster, and check that they work",
            "uninstall": "remove the operators from a cluster, and keep all cloud resources and applications",
            "manifests": "print or write the CRDs, schemas, controllers, charts and examples in this package",
            "doctor": "check an installation and print a fix for each problem",
            "probe": "test the operator's assumptions about Aruba Cloud against your account",
            "finalizers": "list or remove the operators' finalizers, and keep cloud resources and applications",
            "completion": "print the completion script for bash, zsh or fish",
        },
    }
)
"""The commands that the help lists."""
HIDDEN_COMMANDS = MappingProxyType(
    {
        "serve": "serve the webhooks that Metacontroller calls",
        "controllers": "print CompositeControllers for webhooks that use TLS or authenticate their callers",
        "simulator": "run a simulated Aruba Cloud on this machine",
        "generate": "write the CRDs, controllers, RBAC, samples and reference pages of a checkout",
        "new-kind": "create the source file of a new resource kind",
    }
)
"""For containers, contributors and older scripts. They work, and have a help of their own."""
COMMANDS = MappingProxyType(
    {name: text for group in (*COMMAND_GROUPS.values(), HIDDEN_COMMANDS) for name, text in group.items()}
)


def module_name(command: str) -> str:
    """Returns the name with underscores for hyphens, and a trailing one if it is a keyword."""
    return command.replace("-", "_") + "_" * iskeyword(command)


def usage_of(command: str) -> ModuleType:
    return import_module(f"{__name__}.{module_name(command)}")


def add_usage(command: str, parser: ArgumentParser) -> None:
    """Adds the arguments and the examples of a command to its parser."""
    usage = usage_of(command)
    usage.add_arguments(parser)
    parser.formatter_class = RawDescriptionHelpFormatter
    parser.epilog = "examples:\n" + indent(usage.EXAMPLES.strip(), "  ")

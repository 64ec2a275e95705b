"""The help and options of all commands, apart from the code that runs them, so that help and completion start fast.

A command has a line in `COMMAND_GROUPS`, a module here, and a module of the same name in `hooks.cli` with `run`.
The module here has `add_arguments(parser)` and the text `EXAMPLES`, in which `%(prog)s` stands for the program and the
command. It may set `USAGE_ERROR`, the exit code for invalid arguments. It imports little but the standard library.
"""

from importlib import import_module
from keyword import iskeyword
from types import MappingProxyType, ModuleType

COMMAND_GROUPS = MappingProxyType(
    {
        "daily use": {
            "deploy": "deploy a chart, a kustomization or manifests as a Component, and wait until it is Ready",
            "remove": "delete a deployed Component, with its objects and the source that `deploy` has created",
            "tree": "print objects with their phase and reason, as a tree of owners and dependents",
            "why": "explain why an object is not Ready, and what to do about it",
            "reconcile": "ask the operator to reconcile objects now, and to retry what failed",
            "suspend": "pause the reconciliation of objects",
            "resume": "resume the reconciliation of suspended objects",
            "history": "list the revisions that a Component can be rolled back to",
            "rollback": "roll a Component back to an earlier revision",
            "test": "run the tests of a Component's chart, and print their logs",
            "undelete": "cancel the deletion of a Component, or one that has not reached the cloud yet",
            "download": "save a database backup to a file, also without a cluster",
            "dashboard": "serve a live page with objects and Events on this machine",
            "graph": "print a diagram of all objects and their references",
        },
        "before you apply": {
            "plan": "preview what applying manifests would change in Aruba Cloud or in a Component's objects",
            "render": "print the objects that a Component would apply, without a cluster",
            "import": "write manifests that take over from Flux or Helm, or adopt the resources of a cloud project",
        },
        "try it on this machine": {
            "demo": "run an example on this machine, from apply to deletion",
            "local": "run the operators on this machine, with a small Kubernetes API",
            "simulator": "run a simulated Aruba Cloud on this machine",
        },
        "install and operate": {
            "install": "install or upgrade the operators in a cluster, and check that they work",
            "uninstall": "remove the operators from a cluster, and keep all cloud resources and applications",
            "manifests": "print or write the CRDs, controllers, charts and examples included in this package",
            "doctor": "check an installation and print a fix for each problem",
            "probe": "test the operator's assumptions about Aruba Cloud against your account",
            "controllers": "print CompositeControllers for webhooks that use TLS or authenticate their callers",
            "serve": "serve the webhooks that Metacontroller calls",
            "release": "remove the operator's finalizers from objects, and keep their cloud resources",
            "finalizers": "list or remove the Component operator's finalizers on Components and Blueprints",
            "completion": "print the completion script for bash, zsh or fish",
        },
        "for contributors": {
            "generate": "write the CRDs, controllers, RBAC, samples and reference pages of a checkout",
            "new-kind": "create the source file of a new resource kind",
        },
    }
)
"""Commands with their help."""
COMMANDS = MappingProxyType({name: text for group in COMMAND_GROUPS.values() for name, text in group.items()})


def module_name(command: str) -> str:
    """Returns the name with underscores for hyphens, and a trailing one if it is a keyword."""
    return command.replace("-", "_") + "_" * iskeyword(command)


def usage_of(command: str) -> ModuleType:
    return import_module(f"{__name__}.{module_name(command)}")

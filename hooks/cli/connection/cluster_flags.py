"""Makes printed commands act on the cluster that the user has selected, and with a user who may run them."""

import os
from argparse import Namespace
from collections.abc import Iterator
from itertools import groupby

from hooks.cli.connection.permissions import TeamPermissions, write_of
from hooks.common.advice import Advice, Message
from hooks.common.advice.message import SHELL_OPERATORS

_WITHOUT_CLUSTER = (("aruba-hooks", "manifests"), ("aruba-hooks", "local"))


def with_cluster_flags(advice: Advice, args: Namespace) -> Advice:
    """Returns the advice with the user's `--kubeconfig` and `--context` for each program in its command.

    If `args.permissions` forbid a change, the command gets `--as`, or the advice says who must run it.
    """
    command: list[str] = []
    action = advice.action
    for _, words in groupby(advice.command, SHELL_OPERATORS.__contains__):
        part = tuple(words)
        user = _find_user(part, args)
        command += (*part, *cluster_flags(part, args))
        if user is None:
            action = _for_administrator(advice.action)
        elif user:
            command.append(f"--as={user}")
    return advice._replace(action=action, command=tuple(command))


def _find_user(words: tuple[str, ...], args: Namespace) -> str | None:
    """Returns the value of `--as` for a command: empty if it needs none, and None if it needs an administrator."""
    write = write_of(words)
    permissions: TeamPermissions | None = getattr(args, "permissions", None)
    if write is None:
        return ""
    if permissions is None or not permissions.forbids(write):
        return getattr(args, "as_user", "")
    return permissions.account if permissions.account_allows(write) else None


def _for_administrator(action: str) -> str:
    if "cluster administrator" in action:
        return action
    return f"{action.removesuffix('run')}ask a cluster administrator to run"


def for_cluster(message: Message, args: Namespace) -> Message:
    return Message(message.cause, tuple(with_cluster_flags(item, args) for item in message.advice), message.objects)


def cluster_flags(words: tuple[str, ...], args: Namespace) -> Iterator[str]:
    if words[0] in SHELL_OPERATORS or words[:2] in _WITHOUT_CLUSTER:
        return
    if kubeconfig := os.environ.get("KUBECONFIG") if args.local else args.kubeconfig:
        yield from ("--kubeconfig", str(kubeconfig))
    if args.context:
        yield from ("--kube-context" if words[0] == "helm" else "--context", args.context)

"""Makes printed commands act on the cluster that the user has selected, rather than on the current context."""

import os
from argparse import Namespace
from collections.abc import Iterator
from itertools import groupby

from hooks.common.advice import Advice, Message
from hooks.common.advice.message import SHELL_OPERATORS

_WITHOUT_CLUSTER = (("aruba-hooks", "manifests"), ("aruba-hooks", "local"))


def with_cluster_flags(advice: Advice, args: Namespace) -> Advice:
    """Returns the advice with the user's `--kubeconfig` and `--context` for each program in its command."""
    parts = (tuple(words) for _, words in groupby(advice.command, SHELL_OPERATORS.__contains__))
    return advice._replace(command=tuple(word for part in parts for word in (*part, *cluster_flags(part, args))))


def for_cluster(message: Message, args: Namespace) -> Message:
    return Message(message.cause, tuple(with_cluster_flags(item, args) for item in message.advice), message.objects)


def cluster_flags(words: tuple[str, ...], args: Namespace) -> Iterator[str]:
    if words[0] in SHELL_OPERATORS or words[:2] in _WITHOUT_CLUSTER:
        return
    if kubeconfig := os.environ.get("KUBECONFIG") if args.local else args.kubeconfig:
        yield from ("--kubeconfig", str(kubeconfig))
    if args.context:
        yield from ("--kube-context" if words[0] == "helm" else "--context", args.context)

"""Decides the `spec.rollback` of a deployed Component. No I/O."""

from argparse import Namespace

from hooks.cli.usage.deploy import DEFAULT_REVISIONS
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.component import keeps_history
from hooks.component.render.fault import BadInput

_DEFAULT = {"history": DEFAULT_REVISIONS, "automatic": False}


def requested_rollback(args: Namespace) -> Raw | None:
    """Returns the fields of `spec.rollback` that the options set. Raises `BadInput`."""
    if args.history == 0 and args.auto_rollback:
        raise BadInput("--auto-rollback needs a history: remove --history 0")
    fields = {"history": args.history, "automatic": args.auto_rollback}
    return {name: value for name, value in fields.items() if value is not None} or None


def choose_rollback(requested: Raw | None, live: Raw | None, *, has_profile: bool) -> Raw | None:
    """Returns `spec.rollback` for a new or a live Component. Only a request changes that of a live Component."""
    current: Raw | None = dig(live, "spec", "rollback")
    if requested is None:
        return current if live or has_profile else dict(_DEFAULT)
    if requested.get("history") == 0:
        return {"history": 0}
    if current is None or current.get("history") == 0:
        return _DEFAULT | requested
    return current | requested


def with_rollback(spec: Raw, rollback: Raw | None) -> Raw:
    return spec | {"rollback": rollback} if rollback else {name: spec[name] for name in spec if name != "rollback"}


def describe_unstored(live: Raw) -> str | None:
    """Says what to do if the operator could not store the last revision. The Component's message has the cause."""
    entries = dig(live, "status", "history") if keeps_history(live) else None
    if not entries or entries[-1].get("secret"):
        return None
    return "no rollback to this revision is possible until it is stored. To keep no history, add --history 0"

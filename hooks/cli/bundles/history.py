"""Decides the `spec.rollback` of a deployed Component. No I/O."""

from argparse import Namespace

from hooks.cli.usage.deploy import DEFAULT_REVISIONS
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.component import keeps_history
from hooks.component.model.names import PREFIX
from hooks.component.render.fault import BadInput

DEFAULT_LABEL = f"{PREFIX}default-history"
"""Label of a Component whose `spec.rollback` is the default of `deploy`. --history then turns automatic rollback on,
but it keeps an `automatic: false` that the user has chosen."""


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
        return current if live or has_profile else {"history": DEFAULT_REVISIONS, "automatic": False}
    if requested.get("history") == 0:
        return {"history": 0}
    if dig(current, "history") == 0:
        current = None
    if current and dig(live, "metadata", "labels", DEFAULT_LABEL):
        current = {name: value for name, value in current.items() if name != "automatic"}
    return {"history": DEFAULT_REVISIONS, **(current or {}), **requested}


def with_rollback(spec: Raw, rollback: Raw | None) -> Raw:
    return spec | {"rollback": rollback} if rollback else {name: spec[name] for name in spec if name != "rollback"}


def describe_implied_automatic(requested: Raw | None, spec: Raw, live: Raw | None) -> str | None:
    """Says so if --history alone turns on automatic rollbacks. `spec` is the one that the run applies."""
    if not requested or "automatic" in requested:
        return None
    if not _is_automatic(spec.get("rollback")) or _is_automatic(dig(live, "spec", "rollback")):
        return None
    return "--history also turns on automatic rollbacks of failed upgrades. To turn them off, add --no-auto-rollback"


def _is_automatic(rollback: Raw | None) -> bool:
    return rollback is not None and rollback.get("history") != 0 and rollback.get("automatic") is not False


def describe_unstored(live: Raw) -> str | None:
    """Says what to do if the operator could not store the last revision. The Component's message has the cause."""
    entries = dig(live, "status", "history") if keeps_history(live) else None
    if not entries or entries[-1].get("secret"):
        return None
    return "no rollback to this revision is possible until it is stored. To keep no history, add --history 0"

"""Reads what a Component says about other objects: its source, its dependencies and its inventory. No I/O."""

from __future__ import annotations

import re
from typing import NamedTuple

from hooks.cli.shared.cluster import at
from hooks.cli.shared.hierarchy import Key, Member, component_key
from hooks.component.engine.decide.dependencies import needs
from hooks.component.engine.read.location import LOCAL
from hooks.component.model.resources import BLUEPRINT
from hooks.component.model.status import HookResult, Phase, Readiness
from hooks.component.sources import flux
from hooks.meta.objects import Raw

_WAIT = re.compile(
    r"(\w+ \S+) is not ready: (.*?)(?=; \w+ \S+ is (?:not ready:|being deleted)|; and \d+ more|\. Held back |$)"
)
"""An object in a Component's message, and what it waits for."""
_MORE = re.compile(r"; and \d+ more")
_PAST = ". The failure: "
"""In a rollback, what follows is about the upgrade that was given up."""


class Record(NamedTuple):
    """One object of a Component, as the operator saw it last."""

    key: Key
    phase: str
    ready: bool
    reason: str
    message: str
    begun: bool
    """The operator has written or deleted it. The others wait for their turn."""


def records(component: Member) -> list[Record]:
    """Returns the objects and the hooks. In the keys of those in another cluster, `cluster` is set."""
    cluster = at(component.raw, "status", "cluster") or ("unknown" if at(component.raw, "spec", "kubeConfig") else "")
    waits = dict(_WAIT.findall(component.message.partition(_PAST)[0]))
    items = at(component.raw, "status", "inventory") or ()
    return [_record(item, "" if cluster == LOCAL else cluster, waits) for item in items]


def _record(item: Raw, cluster: str, waits: dict[str, str]) -> Record:
    kind, namespace, name, group, phase, state = (
        str(item.get(part) or "") for part in ("kind", "namespace", "name", "group", "phase", "status")
    )
    key = Key(kind, namespace, name, group, cluster)
    # The phase stays Ready when the object fails later.
    ready = phase == Phase.COMPLETED or (phase == Phase.READY and state in ("", Readiness.CURRENT))
    ready = ready or at(item, "hook", "result") == HookResult.SUCCEEDED
    begun = bool(phase) and not phase.startswith("Scheduled")
    if not begun:
        phase = "Pending"
    elif not ready and (phase == Phase.READY or state == Readiness.FAILED):
        phase = state
    message = "" if ready else at(item, "hook", "message") or waits.get(str(key), "")
    reason = "Hook" if item.get("hook") else "" if ready or state == phase else state if begun else item.get("phase")
    return Record(key, phase, ready, reason or "", message, begun)


def without_waits(message: str) -> str:
    """Returns what the message of a Component says besides the state of its objects."""
    present, start, past = message.partition(_PAST)
    parts = _WAIT.split(_MORE.sub("", present))[::3]
    return ". ".join(filter(None, (part.strip(".; ") for part in parts))) + start + past


def dependencies(component: Member) -> list[Key]:
    return [component_key(*name) for name in needs(component.raw)]


def source(component: Member) -> Key | None:
    """Returns the object that has the files. An archive on a web server is none."""
    kinds = {kind.field: (kind.name, flux.GROUP) for kind in flux.KINDS}
    for field, (kind, group) in (kinds | {"blueprint": (BLUEPRINT.kind, BLUEPRINT.group)}).items():
        if ref := at(component.raw, "spec", "sourceRef", field):
            return Key(kind, ref.get("namespace") or component.key.namespace, ref.get("name", ""), group)
    return None

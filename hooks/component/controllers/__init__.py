"""The webhooks of Component and Blueprint. `hooks.component.operator` hands them to the server.

Start with `reconcile`, which describes one pass and says which module or package performs each step.

# Revisions

A *revision* is everything that a release needs: its objects, Helm hooks, CRDs, notes and origin
(`hooks.component.stored.revision`). Rendering produces one, and `release.roll_out` is the only function that applies
one. The status points at each stored revision with a digest, so a changed Secret counts as missing.

| Pointer | Revision | Secret |
|---|---|---|
| `release.target` | the running one, which `status.operation` applies or has applied | the release Secret |
| `release.applied` | the one that finished last, while an operation is unfinished | the release Secret |
| `gate.waiting.next` | the one that waits for an approval or a window | a gate Secret |
| `gate.passed` | the one that has passed the gate last. It is the next one until its operation begins | the other one |
| `history` | those that became ready | the release Secret or a Secret of their own (`history`) |

A pass rolls out the first of these:

1. The revision of the history to which a rollback leads, with the current passwords (`rollback`).
2. The render of the source, if it is valid, has passed the gate, and may take its new objects.
3. The revision that has passed the gate, if the source has moved on before it could begin (`gate`).
4. The running revision (`running`), from the release Secret or the gate's copy. It gets new passwords and prunes only
   behind a gate, and if the source can be read. Elsewhere, the blocked commit may need the dropped objects again.

An operation enters the status only together with its revision, so the running revision is never older than what was
written, and no repair undoes a half-applied release. A rollback is the exception: until it has left its first stage,
nothing is repaired. If an operation stops before its objects, as after a failed pre hook, `stalled` creates the missing
ones from `release.applied`.

## Lost replies

A pass stores its revision before its first write, but Metacontroller stores the status only after the pass. So a pass
that begins an operation adds to the release Secret what its reply will say: the number, the time and the source of the
revision, the operation, and the records of the objects. The operator's key signs that. If the next pass finds a signed
operation that the status lacks, it only stores it (`recovery`). Thus no object is forgotten, and no number is used for
two contents.

A pass ends before its first write, and lets the status store all this, if it cannot write or sign the Secret. It does
the same if a new object exists already, or if a rollback needs new records, because only the status says how an object
came to be managed. The Secret always keeps the revision that the stored status calls the running one, if there is room.

If the key was replaced meanwhile, the next pass skips the number, and records the named objects that have our label.
One case remains: a reply is lost, and somebody deletes the Secret before the next pass. Then the lost pass's number is
used again, and an object that it has created stays without a record if the manifests drop it.

## Two replicas

A pass reads the release Secret before its inputs, and writes it with the version that it has read. So of two replicas
that have rendered different revisions, only one applies anything.

## Restores

A restored Component has no status. The signed record in the release Secret has its pointers (`restore`), so it can be
repaired and rolled back before its source is rendered again. It has no running revision until then if the backup lacks
the key, or the application's objects.

## Missing Secrets

A release that is too large, or whose Secret is refused, runs from its render alone. `release.target` is then empty, so
nothing is repaired from an older revision, and the message says so. Only Helm hooks that a later pass needs must be
stored: `release.hooks` points at a revision that has nothing else. A missing Secret is written again from the next
render, and never causes a deletion.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from types import MappingProxyType

from hooks.common.webhook_api.controller import Controller
from hooks.component.controllers.backoff import BackoffTracker
from hooks.component.controllers.blueprint import BlueprintController
from hooks.component.controllers.customize import customize
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.sap_takeover import SapTakeover
from hooks.component.controllers.wakeups.webhook import wake
from hooks.component.controllers.webhook import handle_call
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.monitoring.recorder import Recorder


def build_controllers(ports: Ports, recorder: Recorder) -> Mapping[str, Controller]:
    """Returns the controllers by plural.

    A pass over a Component is cancelled when its caller disconnects. The next caller may already have removed records
    from the inventory, and this pass would create their objects again.
    """
    backoff = BackoffTracker(ports.clock)
    webhook = partial(handle_call, ports=ports, recorder=recorder, backoff=backoff)
    component = Controller(
        COMPONENT.plural,
        COMPONENT.kind,
        COMPONENT.api_version,
        sync=webhook,
        finalize=webhook,
        customize=partial(customize, ports),
        wake=partial(wake, ports),
        stops_on_disconnect=True,
        allows_deep_json=True,
    )
    blueprints = BlueprintController(ports.client, ports.kube, ports.search, ports.labels)
    by_plural = {}
    for resource, controller in ((COMPONENT, component), (BLUEPRINT, blueprints.controller())):
        handle = SapTakeover(resource, ports, recorder).handle
        sync, finalize = partial(handle, controller.sync), partial(handle, controller.finalize)
        by_plural[resource.plural] = replace(controller, sync=sync, finalize=finalize)
    return MappingProxyType(by_plural)

"""Builds the webhooks `sync`, `finalize` and `customize` of every kind."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from hooks.aruba.engine.customize import related_rules
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.users import has_attached, watched_users
from hooks.aruba.engine.reconcile import ReplicaCache, reconcile
from hooks.aruba.engine.reply_delay import ReplyDelayer
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.ports import Ports
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.replies import CustomizeReply, Reply
from hooks.common.webhook_api.requests import CustomizeCall, Parent, SyncCall


def build_controllers(
    catalog: Catalog, ports: Ports, settings: Callable[[], EngineSettings], new_delayer: Callable[[], ReplyDelayer]
) -> dict[str, Controller]:
    """Returns one controller per kind, by plural. Each pass calls `settings` again, since settings may change."""
    cache = ReplicaCache.empty(ports.clock)
    return {
        kind.names.plural: _controller_for(kind, catalog, ports, settings, cache, new_delayer()) for kind in catalog
    }


def _record_internal_error(parent: Parent, error: Exception, ports: Ports) -> None:
    """Records an Event about an unexpected exception, without its text, which may contain a secret.

    The status is not changed: later passes rely on its reasons, and a reply to a stale call could remove a recorded ID.
    """
    text = (
        f"The operator failed with an internal error ({type(error).__name__}), so the status may be out of date. It "
        "retries with backoff. Ask an administrator to search the operator's log for this object's UID"
    )
    involved = parent.model_dump(include={"apiVersion", "metadata"})
    ports.kube.record_event(involved, parent.kind, True, "InternalError", text)


def _controller_for(
    kind: Kind,
    catalog: Catalog,
    ports: Ports,
    settings: Callable[[], EngineSettings],
    cache: ReplicaCache,
    delayer: ReplyDelayer,
) -> Controller:
    async def run(call: SyncCall, *, finalizing: bool) -> Reply:
        if call.finalizing != finalizing:
            call = call.model_copy(update={"finalizing": finalizing})
        try:
            return await delayer.reconcile_through_polls(
                call, lambda: reconcile(kind, catalog, call, ports, settings(), cache)
            )
        except Exception as error:
            _record_internal_error(call.parent, error, ports)
            raise

    def customize(call: CustomizeCall) -> CustomizeReply:
        return CustomizeReply(relatedResources=related_rules(kind, catalog, call.parent))

    return Controller(
        kind.names.plural,
        kind.names.kind,
        API_VERSION,
        sync=partial(run, finalizing=False),
        finalize=partial(run, finalizing=True),
        customize=customize,
        reply_delay=delayer.delay,
        unmetered_related={
            f"{user}.{API_VERSION}": partial(has_attached, kind, user) for user in watched_users(kind, catalog)
        },
    )

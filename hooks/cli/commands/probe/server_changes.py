"""What the probe changes on a server with PATCH: its tags, and its flavor (api §8.9)."""

from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.cli.commands.probe.session import (
    FIRST_TAG,
    MAX_ATTEMPTS,
    SECOND_TAG,
    CreatedResource,
    ProbeSession,
    ResourceFailedError,
    error_status,
)
from hooks.cli.usage.probe import LARGER_FLAVOR


async def probe_tags(session: ProbeSession, server: CreatedResource) -> None:
    """Replaces one tag with another, and keeps the owner tag."""
    key = "patch-tags"
    kept_tags = [tag for tag in server.found.live.tags if tag != FIRST_TAG]
    result = await session.send_patch(server, [*kept_tags, SECOND_TAG])
    if isinstance(result, Failure):
        session.findings.record(key, error_status(result))
        return

    found = await session.wait_ready(server.found, lambda live: SECOND_TAG in live.tags, MAX_ATTEMPTS)
    tags = found.live.tags
    if not tags:
        session.findings.note(key, "the server shows no tags")
    elif SECOND_TAG not in tags:
        session.findings.record(key, "the request was ignored")
    elif FIRST_TAG in tags:
        session.findings.record(key, "the old tags were kept too")
    else:
        session.findings.record(key)


async def probe_resize(session: ProbeSession, server: CreatedResource) -> None:
    """Sends a larger flavor as `variant`, a property that Aruba publishes without a description."""
    key = "patch-resize"
    result = await session.send_patch(server, list(server.found.live.tags), {"variant": LARGER_FLAVOR})
    if isinstance(result, Failure):
        if "FlavorId" in result.text:  # a trial account gets this error for a create too (api §10.3)
            session.findings.note(key, f"this account may not use {LARGER_FLAVOR}")
        else:
            session.findings.record(key, f"refused with {error_status(result)}")
        return

    try:
        found = await session.wait_ready(server.found, _has_larger_flavor, MAX_ATTEMPTS)
    except ResourceFailedError:
        session.findings.record(key, "the server failed or disappeared")
        raise
    session.findings.record(key, "" if _has_larger_flavor(found.live) else "the request was ignored")
    if found.live.state != "Active":
        session.findings.note(key, "the server is not running afterwards")


def _has_larger_flavor(live: Live) -> bool:
    return str(live.get("flavor.name")).upper() == LARGER_FLAVOR

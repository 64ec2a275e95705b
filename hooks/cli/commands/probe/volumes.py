"""What the probe does with a volume: it enlarges it, and restores it from a Full and an Incremental backup."""

from hooks.aruba.model.failure import Failure
from hooks.cli.commands.probe.data_loss import check_deletion, find_lost
from hooks.cli.commands.probe.read_only import probe_project
from hooks.cli.commands.probe.session import CreatedResource, ProbeSession, ResourceFailedError, rejection_of

LARGER_SIZE_GB = 30


async def probe_growth(session: ProbeSession, volume: CreatedResource, *, attached: bool) -> None:
    await session.check_change("volume-grows", volume, {"sizeGB": LARGER_SIZE_GB}, "sizeGB")
    session.findings.note("volume-grows", f"the volume was {'attached to a server' if attached else 'free'}")


async def probe_restore(session: ProbeSession, project: CreatedResource) -> None:
    volume = await session.create("BlockStorage", "probe-scratch", {}, project)
    full = await session.create("Backup", "probe-copy", {}, volume, project)
    restore = await session.create("VolumeRestore", "probe-restore", {}, full, volume, project)
    await probe_project(session.account, project.found, session.findings)
    await session.retag(restore)
    await session.delete(restore)
    is_lost = bool(await find_lost(session, volume.found))
    session.findings.record("restore-record", "the volume was deleted" if is_lost else "")
    if not is_lost:
        await _probe_incremental(session, full, volume, project)
        await probe_growth(session, volume, attached=False)


async def _probe_incremental(session: ProbeSession, full: CreatedResource, *parents: CreatedResource) -> None:
    """Deletes the Full backup, and then restores the Incremental backup that follows it."""
    key = "incremental-stays"
    incremental = await session.try_create("Backup", "probe-changes", {"type": "Incremental"}, *parents)
    if isinstance(incremental, Failure):
        session.findings.note(key, f"an Incremental backup is refused with {session.record_refusal(incremental)}")
    elif await check_deletion(session, key, full, incremental.found):
        try:
            result = await session.try_create("VolumeRestore", "probe-changes", {}, incremental, *parents)
        except ResourceFailedError:
            session.findings.record(key, "its restore fails")
        else:
            session.findings.record(key, f"{refusal} for its restore" if (refusal := rejection_of(result)) else "")

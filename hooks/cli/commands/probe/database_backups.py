"""The trials `database-backup` and `database-restore`. The probe cannot log in, so its database has no tables."""

import zlib
from contextlib import suppress
from typing import NamedTuple

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.annotations import listing_delay
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Call
from hooks.cli.commands.probe.data_loss import check_deletion, check_kept
from hooks.cli.commands.probe.databases import DBAAS_SPEC, PROBE_NAME, create_user
from hooks.cli.commands.probe.read_only import probe_project
from hooks.cli.commands.probe.session import CreatedResource, ProbeSession, error_status, rejection_of, require_accepted
from hooks.cli.commands.probe.trials import TrialNetwork
from hooks.cli.commands.probe.waiting import POLL_INTERVAL
from hooks.cli.objects.backup_link import BackupLinkError, fetch_backup

BACKUP_POLL = 60.0
HEAD_BYTES = 4096
"""How much of a downloaded file is kept to recognize its format."""
_SQL_STARTS = (b"--", b"/*", b"SET ", b"CREATE ", b"USE ", b"DROP ")


class _TrialBackup(NamedTuple):
    dbaas: CreatedResource
    database: CreatedResource
    backup: FoundResource


async def probe_backup(session: ProbeSession, net: TrialNetwork) -> None:
    dbaas, database, backup = await _back_up_database(session, net, "probe-saved")
    can_download = await _probe_download(session, "database-download", backup)
    for source in (database, dbaas):
        if not await check_deletion(session, "database-backup-stays", source, backup):
            return
    if can_download and await session.account.find_in_list(dbaas.found) is None:  # the cloud may refuse the deletion
        await _probe_download(session, "database-download-stays", backup)


async def _probe_download(session: ProbeSession, key: str, backup: FoundResource) -> bool:
    """Fetches the file as `download` does, without saving it. Records and returns whether that works."""
    head, record = bytearray(), session.findings.record
    try:
        received = await fetch_backup(
            session.account.cloud, backup.item_path, lambda chunk, _: head.extend(chunk[: HEAD_BYTES - len(head)])
        )
    except BackupLinkError as error:
        session.log(str(error))
        record(key, error.summary)
        return False
    record(key)
    listed = await session.account.find_in_list(backup)
    if listed is not None and (size := listed.get("storage.size")) is not None:
        record("database-download-size", "" if size == received.size else "another size")
    record("database-download-format", "" if _is_sql(bytes(head)) else "another format")
    return True


def _is_sql(head: bytes) -> bool:
    with suppress(zlib.error):
        head = zlib.decompressobj(wbits=zlib.MAX_WBITS | 16).decompress(head, HEAD_BYTES)  # 16 selects gzip
    return head.lstrip().upper().startswith(_SQL_STARTS)


async def probe_restore(session: ProbeSession, net: TrialNetwork) -> None:
    """Restores one database. A second one is newer than the backup, so a restore of the whole DBaaS would remove it."""
    dbaas, database, backup = await _back_up_database(session, net, "probe-restored")
    account, record = session.account, session.findings.record
    user = (await create_user(session, dbaas, net.project)).user
    other = await session.create("DBaaSDatabase", "other", {"name": "other"}, dbaas, net.project)
    grant = await session.create("DBaaSGrant", PROBE_NAME, {}, other, user, dbaas, net.project)
    invocation = account.catalog["DBaaSRestore"].invocation
    assert invocation is not None
    await session.wait_ready(dbaas.found)
    session.log("restoring the database")
    refusal = error_status(await account.cloud.write(Call("POST", f"{backup.item_path}/{invocation.name}")))
    record("database-restore", refusal)
    if refusal:
        return
    record("database-restore-state", "" if await _shows_work(session, dbaas.found, backup) else "both stay ready")
    for found in (dbaas.found, backup):
        await session.wait_ready(found)
    record(
        "database-restore-date", "" if await account.find_in_list(database.found) else "another date, or no database"
    )
    await check_kept(session, "database-restore-scope", "the restore", other.found, user.found, grant.found)


async def _back_up_database(session: ProbeSession, net: TrialNetwork, prefix: str) -> _TrialBackup:
    """Creates a DBaaS, a database and its backup. `prefix` keeps the names of two trials apart."""
    dbaas = await session.create("DBaaS", f"{prefix}-dbaas", DBAAS_SPEC, *net)
    database = await session.create("DBaaSDatabase", PROBE_NAME, {"name": PROBE_NAME}, dbaas, net.project)
    clock, (too_early,) = session.account.clock, session.account.catalog["DBaaSBackup"].refusals
    start, parents = clock.now(), (database, dbaas, net.project)
    wait = session.begin_wait()
    while True:
        waited = clock.now() - start
        backup = await session.try_create("DBaaSBackup", f"{prefix}-dump", {"zone": "ITBG-1"}, *parents)
        if waited > too_early.temporary_for or not rejection_of(backup):
            break
        await wait.pause("until the cloud accepts a backup of the new database", BACKUP_POLL)
    lag = f"after {waited.total_seconds():.0f} s" if waited.total_seconds() >= BACKUP_POLL else ""
    session.findings.record("database-lag", "later, or never" if rejection_of(backup) else lag)
    session.findings.record("database-backup-tags", "" if require_accepted(backup).found.owner_tags else "no tags")
    await probe_project(session.account, net.project.found, session.findings)
    return _TrialBackup(dbaas, database, require_accepted(backup).found)


async def _shows_work(session: ProbeSession, *resources: FoundResource) -> bool:
    """Whether one of the resources stops being ready within the time for which the operator looks for that."""
    clock = session.account.clock
    until = clock.now() + listing_delay(EngineSettings().create_window)
    while clock.now() < until:
        for found in resources:
            live = await session.account.read(found)
            if live is not None and classify_state(found.kind.states, live.state) is not StateClass.READY:
                return True
        await clock.sleep(POLL_INTERVAL)
    return False

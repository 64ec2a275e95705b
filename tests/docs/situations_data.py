"""Situations of backup schedules, databases and keys."""

from __future__ import annotations

from tests.docs.situation import Setup, Situation, Subject
from tests.support import kinds
from tests.support.databases import create_dbaas, create_in_console, database, dbaas_user
from tests.support.schedules import KINDS, SCHEDULE, copy_name, create_schedule, run_on_july_days, schedule, set_clock
from tests.support.system import System
from tests.support.types import Object

NIGHTLY = Subject(SCHEDULE, "nightly")
WITH_SCHEDULES = {"kinds": KINDS}
WITH_KEYS = {"kinds": ("KMSKey", "KMIP")}
WITH_DATABASES = {"kinds": ("DBaaSGrant",)}


def scheduled(item: Object) -> Setup:
    async def setup(system: System) -> Subject:
        await create_schedule(system, item)
        return NIGHTLY

    return setup


async def copies_are_unreadable_in_a_restore(system: System) -> Subject:
    await system.apply_until_active(*kinds.prerequisites("Backup"))
    await system.inject_faults({"match": {"method": "GET", "path": "/backups"}, "then": {"status": 500}})
    await system.annotate("Namespace", "default", adoption_policy="restore")
    await system.apply(schedule())
    return NIGHTLY


async def copy_fails(system: System) -> Subject:
    await create_schedule(system)
    await system.set_quirks(copyFails=True)
    await run_on_july_days(system, 2)
    return NIGHTLY


async def source_is_missing_for_days(system: System) -> Subject:
    await create_schedule(system, schedule(copy={"volumeReference": {"name": "shpo"}}))
    set_clock(system, "2026-07-05T12:00:00Z")
    return NIGHTLY


async def scheduled_copy_of_protected_volume(system: System) -> Subject:
    await create_schedule(system)
    await run_on_july_days(system, 2)
    await system.annotate("BlockStorage", "shop", deletion_protection="true")
    await system.delete("Backup", copy_name(2))
    return Subject("Backup", copy_name(2))


async def backup_has_no_object(system: System) -> str:
    await kinds.create_subject(system, "Backup")
    await system.annotate("Backup", "shop", delete_policy="orphan")
    await system.delete_and_wait("Backup", "shop")
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def database_has_no_object(system: System) -> str:
    await create_dbaas(system)
    await create_in_console(system, "DBaaSDatabase", name="reports")
    await system.delete("DBaaS", "shop")
    return "DBaaS"


async def database_of_protected_server(system: System) -> str:
    await create_dbaas(system, database())
    await system.annotate("DBaaS", "shop", deletion_protection="true")
    await system.delete("DBaaSDatabase", "shop")
    return "DBaaSDatabase"


def kms_contains(kind: str) -> Setup:
    """The KMS contains a resource of this kind that has no object."""

    async def setup(system: System) -> str:
        await kinds.create_subject(system, "KMS")
        await create_in_console(system, kind, name="invoices")
        await system.delete("KMS", "shop")
        return "KMS"

    return setup


async def password_is_missing(system: System) -> str:
    await create_dbaas(system, dbaas_user())
    await system.kube.delete("/api/v1/namespaces/default/secrets/password")
    return "DBaaSUser"


SCHEDULES = [
    Situation(
        "The time zone is unknown",
        "InvalidSpec",
        scheduled(schedule(timeZone="Europe/Roma")),
        "spec.timeZone",
        options=WITH_SCHEDULES,
    ),
    Situation(
        "Copies expire too early",
        "RetentionTooShort",
        scheduled(schedule(copy={"retentionDays": 2})),
        "retentionDays",
        options=WITH_SCHEDULES,
    ),
    Situation("A restore looks for copies", "Recovering", copies_are_unreadable_in_a_restore, options=WITH_SCHEDULES),
    Situation("A copy has failed", "CopyFailed", copy_fails, options=WITH_SCHEDULES, condition="LastRunFailed"),
    Situation(
        "No copy was made",
        "Overdue",
        source_is_missing_for_days,
        within=600,
        options=WITH_SCHEDULES,
        condition="LastRunFailed",
    ),
    Situation(
        "The source of a scheduled copy is protected",
        "DeletionBlocked",
        scheduled_copy_of_protected_volume,
        "BlockStorage default/shop",
        options=WITH_SCHEDULES,
    ),
]
DATA = [
    Situation("A backup has no object", "BackupsExist", backup_has_no_object, "'shop'", options=WITH_SCHEDULES),
    Situation(
        "A database has no object", "DatabasesExist", database_has_no_object, "'reports'", options=WITH_DATABASES
    ),
    Situation(
        "The server of a database is protected",
        "DeletionBlocked",
        database_of_protected_server,
        "DBaaS default/shop",
        options=WITH_DATABASES,
    ),
    Situation("A key has no object", "KeysExist", kms_contains("KMSKey"), "'invoices'", options=WITH_KEYS),
    Situation("An endpoint has no object", "KmipExist", kms_contains("KMIP"), "'invoices'", options=WITH_KEYS),
    Situation(
        "The password is missing",
        "SecretUnavailable",
        password_is_missing,
        "default/password",
        within=600,
        options=WITH_DATABASES,
    ),
]

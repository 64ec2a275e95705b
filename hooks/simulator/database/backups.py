"""Backups of databases (api §8.19). They outlive their database. Restores and downloads are not simulated."""

from __future__ import annotations

from datetime import timedelta

from hooks.simulator import wire
from hooks.simulator.database.contents import DATABASE, named
from hooks.simulator.database.dbaas import DBAAS
from hooks.simulator.errors import not_settled
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.transitions import AfterSeconds
from hooks.simulator.validation import ZONES, read_plan, resolve
from hooks.simulator.world import World

DATABASE_BACKUP = Kind("DBaaSBackup", "backups", "backup", PROJECT, DBAAS.provider)


class DatabaseBackupRules(Rules):
    kind = DATABASE_BACKUP
    regional = True
    owned = False
    puts = None

    def draft(self, world: World, draft: Draft) -> Json:
        sent = draft.properties
        stored = {"dataCenter": sent.choice("dataCenter", ZONES), "billingPlan": read_plan(sent)}
        uri, name = sent.uri("dbaas", required=True), sent.inner("database").text("name", required=True)
        draft.check()
        service = resolve(world, draft.project, DBAAS, uri, "dbaas")
        if service is None or not service.settled:
            raise not_settled(DBAAS.typology)
        database = named(world, service, DATABASE, name or "")
        if database is None or world.now() < database.created + _lag(world):
            sent.note("DatabaseBackup", "Specified Database name is not found.")
        source = {"dbaas": wire.reference(world, service) | {"name": service.name}, "database": {"name": name}}
        return stored | source | {"linkedResources": [], "storage": {"size": 1 << 20}}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        # The admin API keeps the name of the request, by which tests find the backup.
        resource.overrides["name"] = f"mysql_{resource.properties['database']['name']}_{resource.created:%Y%m%d%H%M%S}"
        if world.quirks.database_backup_drops_tags:
            resource.tags = None


def _lag(world: World) -> timedelta:
    """Returns how long a new database is unknown to this service."""
    pace = world.timings.pace(DATABASE_BACKUP.name, "warmUp")
    return timedelta(seconds=world.quirks.database_lag or (pace.seconds if isinstance(pace, AfterSeconds) else 0))

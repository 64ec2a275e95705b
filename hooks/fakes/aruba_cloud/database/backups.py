"""Backups of databases (api §8.19). They outlive their database and its DBaaS."""

from datetime import timedelta
from functools import partial

from starlette.responses import Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.api import ApiRequest, locate
from hooks.fakes.aruba_cloud.collection import Collection, Subroutes
from hooks.fakes.aruba_cloud.database.backup_files import FILES_PATH, data_of, dump_of, handle_file, issue_link
from hooks.fakes.aruba_cloud.database.contents import DATABASE, find_by_name
from hooks.fakes.aruba_cloud.database.dbaas import DBAAS
from hooks.fakes.aruba_cloud.errors import not_found, not_settled
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import ZONES, read_billing_plan, require_resource, resolve_uri
from hooks.fakes.aruba_cloud.world import World

DATABASE_BACKUP = Kind("DBaaSBackup", "backups", "backup", PROJECT, DBAAS.provider)


class DatabaseBackupRules(KindRules):
    kind = DATABASE_BACKUP
    regional = True
    shows_owner = False
    put_status = None

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        reader = request.properties
        stored = {"dataCenter": reader.choice("dataCenter", ZONES), "billingPlan": read_billing_plan(reader)}
        uri, name = reader.uri("dbaas", required=True), reader.nested("database").text("name", required=True)
        reader.check()
        service = require_resource(world, request.project, DBAAS, uri, "dbaas")
        database = find_by_name(world, service, DATABASE, name or "")
        if database is None or world.now() < database.created + _discovery_lag(world):
            reader.add_error("DatabaseBackup", "Specified Database name is not found.")
        source = {"dbaas": bodies.reference(world, service) | {"name": service.name}, "database": {"name": name}}
        return stored | source | {"linkedResources": []}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        # The admin API keeps the name of the request, by which tests find the backup.
        resource.overrides["name"] = f"mysql_{resource.properties['database']['name']}_{resource.created:%Y%m%d%H%M%S}"
        uri = resource.properties["dbaas"]["uri"]
        service = resource.hidden["service"] = resolve_uri(world, resource.project, DBAAS, uri, "dbaas")
        database = find_by_name(world, service, DATABASE, resource.properties["database"]["name"])
        assert database is not None, "the create was validated"
        resource.hidden["data"] = data_of(database)
        resource.properties["storage"] = {"size": len(dump_of(world, resource))}
        if world.quirks.database_backup_drops_tags:
            resource.tags = None


class DatabaseBackupCollection(Collection):
    def subroutes(self) -> Subroutes:
        return {"restore": {"POST": self.handle_restore}, "download": {"POST": self.handle_download}}

    def routes(self) -> list[Route]:
        return [*super().routes(), Route(f"{FILES_PATH}/{{backup}}", partial(handle_file, self.world))]

    def handle_download(self, request: ApiRequest) -> Response:
        """Returns a link to the file. The only refusal that the API documents is 404."""
        world, backup = self.world, locate(self.world, request, self.kind)
        lacks_service = world.quirks.backup_link_needs_dbaas and not backup.hidden["service"].alive
        if not (backup.alive and backup.settled) or lacks_service:
            raise not_found()
        return issue_link(world, backup, request.origin)

    def handle_restore(self, request: ApiRequest) -> Response:
        """Overwrites the backup's own database. The API documents only the responses 202 and 404, and no state."""
        world, backup = self.world, locate(self.world, request, self.kind)
        service = backup.hidden.get("service")
        if not backup.alive or service is None or not service.alive:
            raise not_found()
        if (database := find_by_name(world, service, DATABASE, backup.properties["database"]["name"])) is None:
            raise not_found()
        if not (backup.settled and service.settled):
            raise not_settled(DBAAS.typology)
        database.hidden["data"] = data_of(backup)
        if world.quirks.restore_recreates_database:
            database.created = world.now()
        for other in world.store.children(service, DATABASE.name) if world.quirks.restore_overwrites_all else ():
            if other is not database and other.created > backup.created:
                lifecycle.delete(world, other, world.now())
        if not world.quirks.silent_database_restore:
            duration = world.timings.duration("DBaaSRestore", "create")
            lifecycle.begin_timed_transition(world, service, "Updating", duration)
        return Response(status_code=202)


def _discovery_lag(world: World) -> timedelta:
    """Returns how long a new database is unknown to this service."""
    return timedelta(seconds=world.quirks.database_lag or world.timings.warm_up_seconds(DATABASE_BACKUP.name))

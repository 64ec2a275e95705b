"""The past runs of scheduled jobs (api §8.18). As published, only a run's own URL shows its result."""

from datetime import datetime

from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud import listing
from hooks.fakes.aruba_cloud.api import ApiRequest
from hooks.fakes.aruba_cloud.collection import Collection, Subroutes
from hooks.fakes.aruba_cloud.errors import not_found
from hooks.fakes.aruba_cloud.resource import Json, Resource


class JobCollection(Collection):
    def subroutes(self) -> Subroutes:
        return {"executions": {"GET": self.handle_list_runs}, "executions/{run}": {"GET": self.handle_get_run}}

    def handle_list_runs(self, request: ApiRequest) -> Response:
        runs = self.find(request).hidden.get("runs", [])
        return JSONResponse(listing.build_page(runs, _list_entry, request.path, request.query, self.world.quirks))

    def handle_get_run(self, request: ApiRequest) -> Response:
        for run in self.find(request).hidden.get("runs", []):
            if run["metadata"]["id"] == request.ids["run"]:
                return JSONResponse(run)
        raise not_found()


def record_run(job: Resource, when: datetime, *, success: bool) -> Json:
    """Adds a finished run to the job, and returns it."""
    runs = job.hidden.setdefault("runs", [])
    run_id = f"{len(runs) + 1:024x}"
    time = when.isoformat()
    properties: Json = {"success": success, "startedAt": time, "terminatedAt": time}
    properties["job"] = {"id": job.id, "uri": job.uri}
    if not success:
        properties["failStep"] = {"index": 0, "name": job.hidden["schedule"]["steps"][0]["name"]}
    metadata = {"id": run_id, "uri": f"{job.uri}/executions/{run_id}", "creationDate": time}
    run = {"metadata": metadata, "properties": properties}
    runs.append(run)
    return run


def _list_entry(run: Json) -> Json:
    return {"metadata": run["metadata"]}

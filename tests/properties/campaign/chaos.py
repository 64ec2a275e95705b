"""Injects a random schedule of faults that depends only on the seed.

All faults stay within the operator's assumptions: a POST and a listing together are delayed by less than the
create window, the 60 seconds for which the operator does not repeat a create.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Callable, Collection
from functools import partial
from typing import Any

from starlette.responses import JSONResponse

from hooks.aruba.model.annotations import CREATED_ID
from hooks.common.http import Request
from hooks.fakes.aruba_cloud import token_path
from tests.properties.campaign.harness import ArubaHarness
from tests.properties.campaign.plan import CORRECTABLE_MEMBERS
from tests.properties.driver.traffic import WRITE_MOMENTS
from tests.support.system import CLOUD, KUBE
from tests.support.types import Object

MAX_POST_DELAY = 28.0
MAX_LIST_LAG = 20.0
LAG_AFTER_REFUSAL = 15.0
"""Seconds that the operator waits for listings after a refusal that names no field: a quarter of the window."""
HTML = "<html><body><h1>502 Bad Gateway</h1></body></html>"
INCOMPLETE_CREATE_RESPONSES = (None, None, None, "noUri", "noStatus", "noBody", "204")
COPIED_KINDS = ("ElasticIP", "KeyPair", "BlockStorage")
REQUEST_FAULTS = ("slow_post", "lost_call", "error_response", "done_but_refused", "throttled", "lists_fail")
RESOURCE_FAULTS = ("removed_in_console", "copied_in_console", "tags_removed", "moved_in_console")
"""These faults need a resource, which often does not exist yet at a write. So they come at any time more often."""
COLLECTIONS = (
    "(projects|resources|vpcs|subnets|securityGroups|securityRules|elasticIps|blockStorages|cloudServers|keyPairs"
    "|dbaas|databases|users|grants|password|kaas|snapshots|backups|restores?|jobs|registries|kms|keys|kmip"
    "|vpcPeerings|vpcPeeringRoutes|vpnTunnels|vpnRoutes)"
)


def cloud_of_other_account(app: Any) -> Any:
    """Returns a cloud that shows only a project of somebody else. Tokens are still issued."""

    async def serve(scope: Any, receive: Any, send: Any) -> None:
        if not scope["path"].startswith("/projects"):
            await app(scope, receive, send)
            return
        listed = scope["path"] == "/projects" and scope["method"] == "GET"
        project = {"metadata": {"id": "e" * 24, "name": "theirs", "tags": []}, "properties": {}}
        body = {"total": 1, "values": [project]} if listed else {"title": "Not Found", "status": 404}
        await JSONResponse(body, 200 if listed else 404)(scope, receive, send)

    return serve


class Chaos:
    """Has one method for each name in `plan.FAULTS`. Only resources of `removable_kinds` are removed in the console."""

    def __init__(self, harness: ArubaHarness, removable_kinds: frozenset[str] = frozenset()) -> None:
        self._system, self._replicas, self._traffic = harness.system, harness.replicas, harness.traffic
        self._delivery, self._plan, self._rng, self._log = harness.delivery, harness.plan, harness.rng, harness.log
        self._removable_kinds = removable_kinds
        self.foreign: set[str] = set()
        """Resources that a person created in the console, such as copies with the owner tags of the originals."""
        self.untagged: set[str] = set()
        self._lag = 0.0
        """Seconds by which lists or reads are behind."""
        self._target: Request | None = None
        """The write that the present fault is aimed at."""

    async def inject_faults(self, seconds: float, count: int) -> None:
        """Causes `count` faults in about this time: most at a write of the operator, the others at any time."""
        await self._set_quirks()
        self._delivery.max_delay = self._rng.choice((0.0, 0.5, 3.0))
        end = self._system.clock.monotonic() + seconds
        for _ in range(count):
            kind = self._rng.choice(self._plan.faults)
            await self._wait_for_target(kind, self._rng.uniform(0.0, 2 * seconds / count))
            await getattr(self, f"_{kind}")()
        await asyncio.sleep(max(0.0, end - self._system.clock.monotonic()))

    async def _wait_for_target(self, kind: str, pause: float) -> None:
        """Waits for a write or for the pause. It often skips a write, so that not all faults hit the first object."""
        self._target = None
        if self._rng.random() < (0.75 if kind in RESOURCE_FAULTS else 0.25):
            await asyncio.sleep(pause)
            return
        moment = "request" if kind in REQUEST_FAULTS else self._rng.choice(WRITE_MOMENTS)
        for _ in range(self._rng.choice((1, 1, 2))):
            write = await self._traffic.wait_for(moment, pause)
        self._target = write if moment == "request" else None

    async def end_faults(self) -> None:
        """Ends all faults and delays. What has already happened stays."""
        self._log("the faults end")
        self._delivery.max_delay = 0.0
        await self._system.admin("DELETE", "faults")
        await self._system.set_quirks(listLag=0.0, readLag=0.0, thinCreate=None, errorShape=None, secondDelete=None)
        await self._system.set_quirks(ignored=[])
        self._system.net.hosts[CLOUD] = self._system.simulator.app
        self._system.net.hosts[KUBE] = self._system.kubernetes.app
        self._replicas.ensure_running()

    async def _set_quirks(self) -> None:
        lags = "lag" in self._plan.extras
        quirks: Object = {
            "listLag": self._rng.uniform(0.0, MAX_LIST_LAG) if lags and self._rng.random() < 0.8 else 0.0,
            "readLag": self._rng.choice((0.0, 3.0)) if lags else 0.0,
            "thinCreate": self._rng.choice(INCOMPLETE_CREATE_RESPONSES),  # what the response to a create lacks
            "errorShape": self._rng.choice((None, 1, 2, 3, 4)),  # the simulator's formats of an error body
            "uriCasing": self._rng.random() < 0.3,  # URIs in responses differ in case
            "networkFilter": self._rng.random() < 0.5,  # lists of the network service apply `filter`
            "secondDelete": self._rng.choice((None, 202, 400, 404)),  # the status of a repeated DELETE
        }
        if "ignored_member" in self._plan.extras:
            members = ((kind, names[self._system.seed % len(names)]) for kind, names in CORRECTABLE_MEMBERS.items())
            quirks["ignored"] = [{"kind": kind, "member": member} for kind, member in members]
        self._lag = max(quirks["listLag"], quirks["readLag"])
        self._log(f"quirks {quirks}")
        await self._system.set_quirks(**quirks)

    async def _fault(self, then: Object, times: int = 1, method: str | None = None, path: str = "") -> None:
        match: Object = {"path": path} | ({"method": method} if method else {})
        fault = {"match": match, "times": times, "then": then}
        self._log(f"fault {fault}")
        await self._system.inject_faults(fault)

    def _path_pattern(self) -> str:
        """Returns a pattern for the collection of the target, or for any."""
        if not self._target:
            return self._rng.choice(("", COLLECTIONS))
        return re.findall(COLLECTIONS, self._target.url.path, re.IGNORECASE)[-1]

    def _method(self) -> str | None:
        if self._target and self._rng.random() < 0.7:
            return self._target.method
        return self._rng.choice(("POST", "GET", "DELETE", None))

    async def _slow_post(self) -> None:
        delay = round(self._rng.uniform(2.0, MAX_POST_DELAY), 2)
        await self._fault({"delay": delay}, method="POST", path=f"{self._path_pattern()}$")

    async def _lost_call(self) -> None:
        drop = self._rng.choice(("before", "after"))  # before or after the cloud has carried out the request
        await self._fault({"drop": drop}, self._rng.randint(1, 3), self._method(), self._path_pattern())

    async def _error_response(self) -> None:
        status = self._rng.choice((500, 502, 503, 504, 408, 409))
        text: Object = {"text": HTML} if self._rng.random() < 0.5 else {}
        await self._fault({"status": status} | text, self._rng.randint(1, 4), self._method(), self._path_pattern())

    async def _done_but_refused(self) -> None:
        """Creates the resource, but responds with an error.

        The operator believes an error in the API's own format if a later listing agrees, so listings may not lag long.
        """
        status = self._rng.choice((400, 401, 403, 409, 422, 500, 502, 504))
        in_api_format = self._rng.random() < 0.7 and self._lag <= LAG_AFTER_REFUSAL
        text: Object = {"body": {"title": "No", "status": status}} if in_api_format else {"text": HTML}
        # With `work`, the cloud still carries out the request.
        await self._fault({"status": status, "work": True} | text, method="POST", path=f"{self._path_pattern()}$")

    async def _throttled(self) -> None:
        headers = {"Retry-After": str(self._rng.randint(1, 6))}
        await self._fault({"status": 429, "headers": headers}, self._rng.randint(1, 5), self._method())

    async def _revoked(self) -> None:
        self._log("tokens revoked")
        await self._system.admin("POST", "tokens", {"revoke": "all"})

    async def _token_endpoint_down(self) -> None:
        await self._fault({"status": 503}, self._rng.randint(1, 3), path=token_path())
        await self._revoked()

    async def _restart(self) -> None:
        downtime, at_once = self._rng.uniform(0.0, 6.0), self._rng.random() < 0.5
        self._log(f"hooks {'killed' if at_once else 'cut off'} for {downtime:.1f} s")
        await self._replicas.restart(downtime, at_once)

    async def _second_replica(self) -> None:
        self._log("one replica more")
        self._replicas.add()

    async def _cloud_outage(self) -> None:
        await self._outage(CLOUD, self._system.simulator.app, max_seconds=12.0)

    async def _kube_outage(self) -> None:
        await self._outage(KUBE, self._system.kubernetes.app, max_seconds=4.0)

    async def _outage(self, host: str, app: Any, max_seconds: float) -> None:
        seconds = self._rng.uniform(0.5, max_seconds)
        self._log(f"{host} is unreachable for {seconds:.1f} s")
        self._system.net.cut(host)
        await asyncio.sleep(seconds)
        self._system.net.hosts[host] = app

    async def _lists_fail(self) -> None:
        """Only lists fail; single resources can still be read."""
        await self._fault({"status": 503}, self._rng.randint(2, 12), "GET", f"/{self._path_pattern() or COLLECTIONS}$")

    async def _service_not_found(self) -> None:
        """One service returns 404 for everything, while the projects can be read."""
        service = self._rng.choice(("Aruba.Network", "Aruba.Storage", "Aruba.Compute", "providers"))
        await self._fault({"status": 404}, self._rng.randint(2, 20), path=service)

    def _is_own(self, kinds: Collection[str], row: Object) -> bool:
        return row["kind"] in kinds and row["id"] not in self.foreign

    async def _choose_resource(self, fits: Callable[[Object], object]) -> Object | None:
        rows = [row for row in await self._system.resources() if fits(row)]
        return self._rng.choice(rows) if rows else None

    async def _copied_in_console(self) -> None:
        if row := await self._choose_resource(partial(self._is_own, COPIED_KINDS)):
            copy = {"kind": row["kind"], "projectId": row["projectId"], "name": f"{row['name'][:40]}-copy"}
            created = await self._system.admin("POST", "resources", {**copy, "tags": row["tags"]})
            self._log(f"{row['kind']} {row['id']} copied in the console as {created['id']}")
            self.foreign.add(created["id"])
            if row["kind"] in self._removable_kinds and self._rng.random() < 0.4:
                self._log("the original removed in the console")
                await self._system.admin("DELETE", f"resources/{row['id']}")

    async def _tags_removed(self) -> None:
        """Removes tags only from recorded resources, because the tags are the only way to find the others.

        The API cannot change the tags of key pairs and servers, so the operator could not put them back.
        """
        records = (item["metadata"].get("annotations", {}).get(CREATED_ID, "") for item in await self._system.objects())
        known = {record.partition(" ")[0] for record in records}  # the annotation begins with the resource's ID
        known, fixed_tags = known - self.foreign, ("KeyPair", "CloudServer")
        if row := await self._choose_resource(lambda row: row["id"] in known and row["kind"] not in fixed_tags):
            self._log(f"the tags of {row['kind']} {row['id']} removed in the console")
            self.untagged.add(row["id"])
            await self._system.admin("POST", f"resources/{row['id']}", {"metadata": {"tags": []}})

    async def _moved_in_console(self) -> None:
        """Moves a resource to another project, and back after up to 40 s."""
        if row := await self._choose_resource(lambda row: row["kind"] != "Project" and row["projectId"]):
            self._log(f"{row['kind']} {row['id']} moved to another project in the console")
            await self._show_in_project(row["id"], "a" * 24)  # the ID of another project
            await asyncio.sleep(self._rng.uniform(1.0, 40.0))
            if row["id"] in {resource["id"] for resource in await self._system.resources()}:
                await self._show_in_project(row["id"], row["projectId"])

    async def _show_in_project(self, resource: str, project: str) -> None:
        await self._system.admin("POST", f"resources/{resource}", {"metadata": {"project": {"id": project}}})

    async def _wrong_key(self) -> None:
        """The API key belongs to another account for up to a minute."""
        seconds, original = self._rng.uniform(5.0, 60.0), self._system.environ
        self._log(f"the key of another account for {seconds:.1f} s")
        await self._system.admin("POST", "tokens", {"clients": {"other": "secret"}})
        self._restart_with(original | {"ARUBA_CLIENT_ID": "other", "ARUBA_CLIENT_SECRET": "secret"})
        self._system.net.hosts[CLOUD] = cloud_of_other_account(self._system.simulator.app)
        await asyncio.sleep(seconds)
        self._restart_with(original)
        self._system.net.hosts[CLOUD] = self._system.simulator.app

    def _restart_with(self, environ: dict[str, str]) -> None:
        self._replicas.kill(at_once=True)
        self._system.environ = environ
        self._replicas.ensure_running()

    async def remove_foreign(self) -> set[str]:
        """Removes the foreign resources, which would block their project. Returns those that were missing."""
        existing = {row["id"] for row in await self._system.resources()} & self.foreign
        missing = self.foreign - existing
        self.foreign.clear()
        for resource in sorted(existing):
            await self._system.admin("DELETE", f"resources/{resource}")
        return missing

    async def _removed_in_console(self) -> None:
        """Removes only resources that no other object needs. Others would take parts of other objects with them."""
        if row := await self._choose_resource(partial(self._is_own, self._removable_kinds)):
            self._log(f"{row['kind']} {row['id']} removed in the console")
            await self._system.admin("DELETE", f"resources/{row['id']}")

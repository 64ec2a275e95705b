"""Faults of a trial: a random schedule of disturbances that depends only on the seed, and the quiet period after it.

`trial` runs it together with the user's actions, and ends it before the result is checked. All disturbances stay within
the operator's assumptions: a POST and a listing together are delayed by less than the propagation window.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Awaitable, Callable
from typing import Any

from starlette.responses import JSONResponse

from hooks.aruba.model.annotations import CREATED_ID
from hooks.common.clock import Random
from hooks.fakes.aruba_cloud import token_path
from hooks.fakes.metacontroller.api import Resource
from tests.properties.campaign.plan import Plan
from tests.properties.campaign.replicas import Replicas
from tests.properties.campaign.traffic import MOMENTS, Traffic, Write
from tests.support.system import CLOUD, KUBE, System
from tests.support.types import Object

App = Callable[[Any, Any, Any], Awaitable[None]]
LONGEST_POST = 28.0
LONGEST_LAG = 20.0
LAG_AFTER_REFUSAL = 15.0
"""Seconds that the operator waits for listings after a refusal that names no faulty field (protocol §5)."""
HTML = "<html><body><h1>502 Bad Gateway</h1></body></html>"
THIN = (None, None, None, "noUri", "noStatus", "noBody", "204")
COPIED = ("ElasticIP", "KeyPair", "BlockStorage")
OF_REQUESTS = ("slow_post", "lost_call", "bad_answer", "done_but_refused", "throttled", "lists_fail")
OF_RESOURCES = ("removed_in_console", "copied_in_console", "tags_removed", "moved_in_console")
"""These need a resource, and at a write it often does not exist yet."""
COLLECTIONS = (
    "(projects|resources|vpcs|subnets|securityGroups|securityRules|elasticIps|blockStorages|cloudServers|keyPairs"
    "|dbaas|databases|users|grants|password|kaas|snapshots|backups|restores?|jobs|registries|kms|keys|kmip"
    "|vpcPeerings|vpcPeeringRoutes|vpnTunnels|vpnRoutes)"
)


def other_account(app: App) -> App:
    """Returns a cloud that shows only a project of somebody else. Tokens are still issued."""

    async def serve(scope: Any, receive: Any, send: Any) -> None:
        if not scope["path"].startswith("/projects"):
            await app(scope, receive, send)
            return
        listed = scope["path"] == "/projects" and scope["method"] == "GET"
        theirs = {"metadata": {"id": "e" * 24, "name": "theirs", "tags": []}, "properties": {}}
        body = {"total": 1, "values": [theirs]} if listed else {"title": "Not Found", "status": 404}
        await JSONResponse(body, 200 if listed else 404)(scope, receive, send)

    return serve


class Lagging:
    """Delays random watch events while `longest` is above zero."""

    def __init__(self, chance: Random) -> None:
        self.longest = 0.0
        self._chance = chance

    async def deliver(self, resource: Resource, event: Object) -> None:
        if self.longest and self._chance.random() < 0.3:
            await asyncio.sleep(self._chance.uniform(0.0, self.longest))


class Chaos:
    """Calls `note` for every disturbance, so that the log of a failing seed shows what happened."""

    def __init__(
        self,
        system: System,
        replicas: Replicas,
        delivery: Lagging,
        chance: Random,
        *,
        plan: Plan,
        traffic: Traffic,
        prey: frozenset[str],
        note: Callable[[str], None],
    ) -> None:
        self._system = system
        self._replicas = replicas
        self._delivery = delivery
        self._chance = chance
        self._prey = prey
        self._note = note
        self.copies: set[str] = set()
        """Resources that a person copied in the console, with the owner tags of the originals."""
        self.untagged: set[str] = set()
        self._lag = 0.0
        """Seconds by which lists or reads are behind."""
        self._plan = plan
        self._traffic = traffic
        self._target: Write | None = None
        """The write that the present disturbance is aimed at."""

    async def storm(self, seconds: float, count: int) -> None:
        """Causes `count` disturbances in about this time: most at a write of the operator, the others at any time."""
        await self._set_quirks()
        self._delivery.longest = self._chance.choice((0.0, 0.5, 3.0))
        end = self._system.clock.monotonic() + seconds
        for _ in range(count):
            kind = self._chance.choice(self._plan.faults)
            await self._aim(kind, self._chance.uniform(0.0, 2 * seconds / count))
            await getattr(self, f"_{kind}")()
        await asyncio.sleep(max(0.0, end - self._system.clock.monotonic()))

    async def _aim(self, kind: str, pause: float) -> None:
        """Often lets a write pass, or all disturbances would meet the first object."""
        self._target = None
        if self._chance.random() < (0.75 if kind in OF_RESOURCES else 0.25):
            await asyncio.sleep(pause)
            return
        moment = "sending" if kind in OF_REQUESTS else self._chance.choice(MOMENTS)
        for _ in range(self._chance.choice((1, 1, 2))):
            write = await self._traffic.next(moment, pause)
        self._target = write if moment == "sending" else None

    async def calm(self) -> None:
        """Ends all faults and delays. What has already happened stays."""
        self._note("calm")
        self._delivery.longest = 0.0
        await self._system.admin("DELETE", "faults")
        await self._system.set_quirks(listLag=0.0, readLag=0.0, thinCreate=None, errorShape=None, secondDelete=None)
        self._system.net.hosts[CLOUD] = self._system.simulator.app
        self._system.net.hosts[KUBE] = self._system.kubernetes.app
        self._replicas.ensure()

    async def _set_quirks(self) -> None:
        lags = "lag" in self._plan.extras
        quirks: Object = {
            "listLag": self._chance.uniform(0.0, LONGEST_LAG) if lags and self._chance.random() < 0.8 else 0.0,
            "readLag": self._chance.choice((0.0, 3.0)) if lags else 0.0,
            "thinCreate": self._chance.choice(THIN),
            "errorShape": self._chance.choice((None, 1, 2, 3, 4)),
            "uriCasing": self._chance.random() < 0.3,
            "networkFilter": self._chance.random() < 0.5,
            "secondDelete": self._chance.choice((None, 202, 400, 404)),
        }
        self._lag = max(quirks["listLag"], quirks["readLag"])
        self._note(f"quirks {quirks}")
        await self._system.set_quirks(**quirks)

    async def _fault(self, then: Object, times: int = 1, method: str | None = None, path: str = "") -> None:
        match: Object = {"path": path} | ({"method": method} if method else {})
        fault = {"match": match, "times": times, "then": then}
        self._note(f"fault {fault}")
        await self._system.inject_faults(fault)

    def _place(self) -> str:
        """Returns a pattern for the collection of the target, or for any."""
        if not self._target:
            return self._chance.choice(("", COLLECTIONS))
        return re.findall(COLLECTIONS, self._target.path, re.IGNORECASE)[-1]

    def _method(self) -> str | None:
        if self._target and self._chance.random() < 0.7:
            return self._target.method
        return self._chance.choice(("POST", "GET", "DELETE", None))

    async def _slow_post(self) -> None:
        await self._fault({"delay": round(self._chance.uniform(2.0, LONGEST_POST), 2)}, 1, "POST", f"{self._place()}$")

    async def _lost_call(self) -> None:
        drop = self._chance.choice(("before", "after"))
        await self._fault({"drop": drop}, self._chance.randint(1, 3), self._method(), self._place())

    async def _bad_answer(self) -> None:
        status = self._chance.choice((500, 502, 503, 504, 408, 409))
        text: Object = {"text": HTML} if self._chance.random() < 0.5 else {}
        await self._fault({"status": status} | text, self._chance.randint(1, 4), self._method(), self._place())

    async def _done_but_refused(self) -> None:
        """The API's own refusal counts if a later listing agrees, so that listing must be able to show the resource."""
        status = self._chance.choice((400, 401, 403, 409, 422, 500, 502, 504))
        own = self._chance.random() < 0.7 and self._lag <= LAG_AFTER_REFUSAL
        text: Object = {"body": {"title": "No", "status": status}} if own else {"text": HTML}
        await self._fault({"status": status, "work": True} | text, 1, "POST", f"{self._place()}$")

    async def _throttled(self) -> None:
        headers = {"Retry-After": str(self._chance.randint(1, 6))}
        await self._fault({"status": 429, "headers": headers}, self._chance.randint(1, 5), self._method())

    async def _revoked(self) -> None:
        self._note("tokens revoked")
        await self._system.admin("POST", "tokens", {"revoke": "all"})

    async def _token_endpoint_down(self) -> None:
        await self._fault({"status": 503}, self._chance.randint(1, 3), path=token_path())
        await self._revoked()

    async def _restart(self) -> None:
        gone = self._chance.uniform(0.0, 6.0)
        at_once = self._chance.random() < 0.5
        self._note(f"hooks {'killed' if at_once else 'cut off'} for {gone:.1f} s")
        self._replicas.kill(at_once)
        await asyncio.sleep(gone)
        self._replicas.ensure()

    async def _second_replica(self) -> None:
        self._note("one replica more")
        self._replicas.add()

    async def _cloud_outage(self) -> None:
        await self._outage(CLOUD, self._system.simulator.app, 12.0)

    async def _kube_outage(self) -> None:
        await self._outage(KUBE, self._system.kubernetes.app, 4.0)

    async def _outage(self, host: str, app: Any, longest: float) -> None:
        seconds = self._chance.uniform(0.5, longest)
        self._note(f"{host} away for {seconds:.1f} s")
        self._system.net.cut(host)
        await asyncio.sleep(seconds)
        self._system.net.hosts[host] = app

    async def _lists_fail(self) -> None:
        """Only lists fail; single resources can still be read."""
        await self._fault({"status": 503}, self._chance.randint(2, 12), "GET", f"/{self._place() or COLLECTIONS}$")

    async def _copied_in_console(self) -> None:
        rows = [row for row in await self._system.resources() if row["kind"] in COPIED and row["id"] not in self.copies]
        if rows:
            row = self._chance.choice(rows)
            copy = {"kind": row["kind"], "projectId": row["projectId"], "name": f"{row['name'][:40]}-copy"}
            made = await self._system.admin("POST", "resources", {**copy, "tags": row["tags"]})
            self._note(f"{row['kind']} {row['id']} copied in the console as {made['id']}")
            self.copies.add(made["id"])
            if row["kind"] in self._prey and self._chance.random() < 0.4:
                self._note("the original removed in the console")
                await self._system.admin("DELETE", f"resources/{row['id']}")

    async def _tags_removed(self) -> None:
        """Only of resources that an object has recorded: the tags are the only way to find the others.

        The API cannot change the tags of key pairs and servers, so the operator could not put them back.
        """
        records = (item["metadata"].get("annotations", {}).get(CREATED_ID, "") for item in await self._system.objects())
        known = {record.partition(" ")[0] for record in records}
        rows = [row for row in await self._system.resources() if row["id"] in known - self.copies]
        rows = [row for row in rows if row["kind"] not in ("KeyPair", "CloudServer")]
        if rows:
            row = self._chance.choice(rows)
            self._note(f"the tags of {row['kind']} {row['id']} removed in the console")
            self.untagged.add(row["id"])
            await self._system.admin("POST", f"resources/{row['id']}", {"metadata": {"tags": []}})

    async def _moved_in_console(self) -> None:
        """Moves a resource to another project, and back after up to 40 s."""
        rows = [row for row in await self._system.resources() if row["kind"] != "Project" and row["projectId"]]
        if rows:
            row = self._chance.choice(rows)
            self._note(f"{row['kind']} {row['id']} moved to another project in the console")
            await self._show_in_project(row["id"], "a" * 24)
            await asyncio.sleep(self._chance.uniform(1.0, 40.0))
            if row["id"] in {resource["id"] for resource in await self._system.resources()}:
                await self._show_in_project(row["id"], row["projectId"])

    async def _show_in_project(self, resource: str, project: str) -> None:
        await self._system.admin("POST", f"resources/{resource}", {"metadata": {"project": {"id": project}}})

    async def _wrong_key(self) -> None:
        """The API key belongs to another account for up to a minute."""
        seconds, right = self._chance.uniform(5.0, 60.0), self._system.environ
        self._note(f"the key of another account for {seconds:.1f} s")
        await self._system.admin("POST", "tokens", {"clients": {"other": "secret"}})
        self._restart_with(right | {"ARUBA_CLIENT_ID": "other", "ARUBA_CLIENT_SECRET": "secret"})
        self._system.net.hosts[CLOUD] = other_account(self._system.simulator.app)
        await asyncio.sleep(seconds)
        self._restart_with(right)
        self._system.net.hosts[CLOUD] = self._system.simulator.app

    def _restart_with(self, environ: dict[str, str]) -> None:
        self._replicas.kill(at_once=True)
        self._system.environ = environ
        self._replicas.ensure()

    async def missing_copies(self) -> set[str]:
        """Returns the copies that are gone, and removes the others, because they would keep their project."""
        left = {row["id"] for row in await self._system.resources()} & self.copies
        gone = self.copies - left
        self.copies.clear()
        for copy in left:
            await self._system.admin("DELETE", f"resources/{copy}")
        return gone

    async def _removed_in_console(self) -> None:
        """Removes only resources that no other object needs. Others would take parts of other objects with them."""
        live = await self._system.resources()
        rows = [row for row in live if row["kind"] in self._prey and row["id"] not in self.copies]
        if rows:
            row = self._chance.choice(rows)
            self._note(f"{row['kind']} {row['id']} removed in the console")
            await self._system.admin("DELETE", f"resources/{row['id']}")

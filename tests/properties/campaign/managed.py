"""The variant `managed`: a database service or a Kubernetes cluster is created, changed and deleted during faults.

A person creates databases in the console, also under a name that an object wants, and changes the password. Or a
cluster gets other node pools, beside a pool of that person. Nothing of the person may be deleted without a request, and
no password may appear anywhere. An edit of a DBaaS must keep the settings that the person has given it.
"""

from __future__ import annotations

import asyncio
import re
from base64 import b64decode, b64encode
from collections import Counter
from contextlib import suppress
from itertools import count

from hooks.aruba.model.annotations import DELETE_POLICY, RESOURCE_ID
from hooks.common.clock import seeded_random
from hooks.common.http import HTTPError
from tests.aruba.kinds.data.kaas import JOBS_POOL, MAIN_POOL
from tests.properties.campaign.chaos import Chaos
from tests.properties.campaign.harness import ArubaHarness, describe_duplicates, run_plan
from tests.properties.campaign.plan import FAULTS as ALL_FAULTS
from tests.properties.campaign.plan import Plan, draw_extras, draw_faults
from tests.properties.campaign.user import User
from tests.properties.driver.result import Result
from tests.support import kinds
from tests.support.checks import condition, is_active_and_ready
from tests.support.databases import (
    DBAAS_CHILD_KINDS,
    database,
    dbaas_user,
    grant,
    password_in_cloud,
    set_password,
    valid_password,
)
from tests.support.manifests import name_of
from tests.support.system import System
from tests.support.types import Object

CONTESTED = "blog"
"""A database that both an object and the person want."""
FAULTS = {name: weight for name, weight in ALL_FAULTS.items() if not name.endswith(("_in_console", "_removed"))}
"""Databases and their users have no tags to copy or remove, so `ConsoleUser` replaces the faults in the console."""
EXTRAS = {"lag": 0.5, "replace": 0.3, "delete": 0.4, "cold_start": 0.3, "foreign": 0.5, "same_name": 0.6, "rotate": 0.6}
"""Extras besides those of `plan`. `cold_start` also creates the prerequisites during the faults. The person creates a
resource (`foreign`), creates the database `CONTESTED` (`same_name`), or changes the password (`rotate`)."""
CLUSTER_SHARE = 0.25
"""The share of seeds with a KaaS in place of the databases."""
CONSOLE_SETTINGS = {
    "highAvailability": {"enabled": True, "nodesCount": 3},
    "storage": {"sizeGb": 40, "typology": "Performance"},
}
CONNECTION_SECRET = {"connectionSecret": {"name": "out"}}
LASTING_QUIRKS: dict[str, tuple[object, ...]] = {
    "flatDates": ("seconds", "noZone"),  # creation dates have whole seconds, or no time zone
    "secondCreate": (409,),  # the status of a repeated create
    "usersLag": (45.0,),  # seconds in which a new DBaaS refuses every password
    **dict.fromkeys(("grantsGoAlong", "namesIgnoreCase", "emptyListIs404", "refusalQuotesPassword"), (True,)),
}


def draw_plan(seed: int) -> Plan:
    rng = seeded_random(seed + 2**34)  # the offset gives this variant its own random numbers
    faults, extras = draw_faults(rng, FAULTS), draw_extras(rng, EXTRAS)
    return Plan("cluster" if rng.random() < CLUSTER_SHARE else "databases", faults, extras)


class ConsoleUser:
    """Works in the console and on the Secret. `created` holds the IDs of the person's databases."""

    def __init__(self, harness: ArubaHarness) -> None:
        self.created: set[str] = set()
        self.password = valid_password()
        self.passwords = [self.password]
        self._numbers = count(2)  # each number gives another password
        self._harness, self._system, self._log = harness, harness.system, harness.log

    async def act(self, seconds: float, allowed: tuple[str, ...]) -> None:
        actions = [action for action in ("foreign", "same_name", "rotate", "rotate") if action in allowed]
        self._harness.rng.shuffle(actions)
        for action in actions:
            await self._harness.pause_until_write(2 * seconds / len(actions))
            name = CONTESTED if action == "same_name" else "theirs"
            await (self.rotate() if action == "rotate" else self._create_database(name))

    async def _create_database(self, name: str) -> None:
        rows = await self._system.resources()
        services = [row for row in rows if row["kind"] == "DBaaS" and row["state"] == "Active"]
        if services and not any((row["kind"], row["name"]) == ("DBaaSDatabase", name) for row in rows):
            self._log(f"the person creates the database {name}")
            new = {"kind": "DBaaSDatabase", "name": name, "projectId": services[0]["projectId"]}
            self.created.add((await self._system.admin("POST", "resources", new))["id"])

    async def rotate(self) -> None:
        self.passwords.append(valid_password(next(self._numbers)))
        with suppress(HTTPError):
            await set_password(self._system, self.passwords[-1])
            self.password = self.passwords[-1]
            self._log("the Secret gets a new password")

    async def find_losses(self) -> list[str]:
        left = {row["id"] for row in await self._system.resources("DBaaSDatabase")}
        return [f"a database of the person was deleted: {item}" for item in sorted(self.created - left)]


class DatabaseOwner(User):
    """Leaves the contested name to the person, and confirms what else the operator cannot tell apart."""

    async def _resolve_ambiguity(self, item: Object) -> None:
        if item["kind"] not in DBAAS_CHILD_KINDS:
            await super()._resolve_ambiguity(item)
        elif name_of(item) == CONTESTED:
            self.wanted[:] = [entry for entry in self.wanted if name_of(entry) != CONTESTED]
            await self._annotate(item, {DELETE_POLICY: "orphan"})
            await self._delete(item)
        else:
            # The ID of a database, user or grant: its name and a hash.
            await self._adopt(item, re.findall(r"shop~[0-9a-f]{12}", item["status"]["message"])[0])

    async def _adopt(self, item: Object, resource: str) -> None:
        if item["kind"] == "DBaaS":  # delete-policy would be the consent to delete the person's databases
            await self._annotate(item, {RESOURCE_ID: resource})
        else:
            await super()._adopt(item, resource)

    async def retag(self, service: Object) -> None:
        service["spec"]["tags"] = ["edited"]
        self._log("the DBaaS gets another tag")
        await self._patch_field(service, "tags")

    async def scale(self, cluster: Object, seconds: float) -> None:
        """Changes the size of one pool, and adds and removes another."""
        for nodes in range(3, self._rng.randint(4, 7)):  # one to four edits
            await self._harness.pause_until_write(seconds / 2)
            cluster["spec"]["nodePools"] = [MAIN_POOL | {"nodes": nodes}, *[JOBS_POOL] * self._rng.randint(0, 1)]
            self._log(f"the cluster gets {cluster['spec']['nodePools']}")
            await self._patch_field(cluster, "nodePools")


def log_level(seed: int) -> str:
    """Some seeds log everything, because a debug line must not contain a password either."""
    return "debug" if seed % 4 == 0 else "info"


async def run_seed(seed: int, plan: Plan | None = None) -> Result:
    plan = plan or draw_plan(seed)
    needed = ("KaaS",) if plan.objects == "cluster" else DBAAS_CHILD_KINDS
    return await run_plan(seed, plan, _scenario, needed, ARUBA_LOG_LEVEL=log_level(seed))


async def _scenario(harness: ArubaHarness) -> None:
    system, is_cluster = harness.system, harness.plan.objects == "cluster"
    await harness.set_lasting_quirks(LASTING_QUIRKS, share=0.25)
    kind, spec = ("KaaS", CONNECTION_SECRET) if is_cluster else ("DBaaS", {"highAvailability": None})
    services = [*kinds.prerequisites(kind), kinds.subject(kind, **spec)]
    if "cold_start" not in harness.plan.extras:
        await system.apply(*services)
        await system.until(system.all_active, within=600, every=2.0)
    harness.chaos = Chaos(harness)
    harness.user = DatabaseOwner(harness, services, frozenset({"DBaaSGrant"}))
    await (_cluster_scenario if is_cluster else _database_scenario)(harness)
    if not harness.problems:
        await harness.expect(harness.user.all_gone, "not all gone")
        harness.problems += [f"left over {row['kind']} {row['name']}" for row in await system.resources()]
        harness.problems += await _created_twice(system)


async def _cluster_scenario(harness: ArubaHarness) -> None:
    system, owner = harness.system, harness.user
    cluster, foreign_pools = owner.wanted[-1], {}  # the KaaS is the last manifest
    for row in await system.resources("KaaS"):
        foreign_pools = {"theirs": 3}  # the person's pool, with its number of nodes
        await system.admin("POST", f"resources/{row['id']}/pools", {"name": "theirs", "nodes": 3})

    async def has_wanted_pools() -> bool:
        if not await owner.all_active():
            return False
        [row] = await system.resources("KaaS")
        pools = {pool["name"]: pool["nodes"] for pool in await system.admin("GET", f"resources/{row['id']}/pools")}
        if "replace" in harness.plan.extras and JOBS_POOL not in cluster["spec"]["nodePools"]:
            # The annotation that announced it may be lost, and then the pool is kept.
            pools.pop(JOBS_POOL["name"], None)
        config = (await system.admin("GET", f"resources/{row['id']}/kubeconfig"))["content"]
        wanted = foreign_pools | {pool["name"]: pool["nodes"] for pool in cluster["spec"]["nodePools"]}
        return pools == wanted and await _connection_value(system, "value") == config

    await harness.create_under_faults(lambda seconds: owner.scale(cluster, seconds))
    await harness.expect(has_wanted_pools, "not all Active with the last pools")
    if not harness.problems:
        await harness.delete_under_faults()


async def _database_scenario(harness: ArubaHarness) -> None:
    system, owner = harness.system, harness.user
    await set_password(system, valid_password())
    service = owner.wanted[-1]  # the DBaaS is the last manifest
    upgraded = await system.resources("DBaaS") if "foreign" in harness.plan.extras else []
    for row in upgraded:
        await system.admin("POST", f"resources/{row['id']}", {"properties": CONSOLE_SETTINGS})
    contested = database(CONTESTED)
    contested["spec"]["name"] = CONTESTED
    owner.wanted += [database(), dbaas_user(), grant(**CONNECTION_SECRET), contested]
    person = ConsoleUser(harness)

    async def act(seconds: float) -> None:
        await person.act(seconds, harness.plan.extras)
        if upgraded:
            await owner.retag(service)

    await harness.create_under_faults(act)
    await harness.expect(lambda: _all_match_cloud(system, owner, person), "not all Active with the last password")
    harness.problems += await person.find_losses() + await _created_twice(system)
    harness.problems += await find_leaked_secrets(system, person)
    for row in upgraded:
        if not CONSOLE_SETTINGS.items() <= system.simulator.world.store.find(row["id"]).properties.items():
            harness.problems.append("an edit has reset a setting of the person")
    if harness.problems:
        return
    # A database that the object has found after a lost response would be deleted with its service.
    await system.kube.delete(f"{system.path(contested)}/{CONTESTED}")
    await harness.expect(lambda: _is_contested_object_gone(system, owner), "not all gone")
    await harness.delete_under_faults()
    replaced = "replace" in harness.plan.extras
    await harness.expect(lambda: _is_gone_or_asks_for_consent(system, owner, replaced), "not all gone")
    harness.problems += await person.find_losses()
    if await system.get("DBaaS", "shop"):
        await system.patch("DBaaS", "shop", {"metadata": {"annotations": {DELETE_POLICY: "delete"}}})
    harness.problems += await find_leaked_secrets(system, person)


async def _all_match_cloud(system: System, owner: User, person: ConsoleUser) -> bool:
    if not await owner.all_active() or not all(map(is_active_and_ready, await system.objects())):
        return False
    if "the operator does not know: change the value" in (await system.status("DBaaSGrant", "shop")).get("message", ""):
        await person.rotate()
        await asyncio.sleep(60)
    rows = {(row["kind"], row["name"]) for row in await system.resources()}
    if not all((item["kind"], name_of(item)) in rows for item in owner.wanted):
        return False
    return await password_in_cloud(system) == await _connection_value(system, "password") == person.password


async def _connection_value(system: System, key: str) -> str:
    secret = (await system.kube.get("/api/v1/namespaces/default/secrets/out")).json()  # see CONNECTION_SECRET
    return b64decode((secret.get("data") or {}).get(key, "")).decode()


async def _is_contested_object_gone(system: System, owner: User) -> bool:
    await owner.follow_advice()
    return await system.get("DBaaSDatabase", CONTESTED) is None


async def _is_gone_or_asks_for_consent(system: System, owner: User, replaced: bool) -> bool:
    """A replace removes the annotations which prove that an adopted database came from the object's lost request."""
    if replaced and "DBaaSDatabase default/shop must be kept, because it was adopted" in str(await system.objects()):
        await system.patch("DBaaSDatabase", "shop", {"metadata": {"annotations": {DELETE_POLICY: "delete"}}})
    service, project = await system.get("DBaaS", "shop") or {}, await system.get("Project", "shop") or {}
    # A Project that is deleted alone asks before it deletes any of its children.
    project_asks = "DBaaS default/shop has databases that no object" in project.get("status", {}).get("message", "")
    return await owner.all_gone() or project_asks or condition(service, "Ready").get("reason") == "DatabasesExist"


async def _created_twice(system: System) -> list[str]:
    """Nobody deletes a service, a database or a user before the end, so each can have existed only once."""
    ever = await system.resources(include_deleted=True)
    created_once = ("DBaaSDatabase", "DBaaSUser", "DBaaS", "KaaS")
    times = Counter((row["kind"], row["name"]) for row in ever if row["kind"] in created_once)
    repeated = [f"{kind} {name} was created {number} times" for (kind, name), number in times.items() if number > 1]
    return repeated + describe_duplicates(system, ever)


async def find_leaked_secrets(system: System, person: ConsoleUser) -> list[str]:
    output = f"{await system.objects()} {await system.events()} {system.log.getvalue()}"
    forms = (form for text in person.passwords for form in (text, b64encode(text.encode()).decode()))
    return [f"a password is shown: {form}" for form in (*forms, "PRIVATE KEY") if form in output]

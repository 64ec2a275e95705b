"""One seed with managed services: `make campaign OPERATOR=managed`.

The faults are those of `trial`. In addition, a person makes databases in the console, also under a name that an object
wants, and the password changes. Or a cluster gets other node pools, beside one of the person. Nothing of that person
may be deleted unasked, and no password may show anywhere.
"""

from __future__ import annotations

import asyncio
import re
from base64 import b64decode, b64encode
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import suppress
from itertools import count
from typing import NamedTuple

from hooks.aruba.model.annotations import DELETE_POLICY, RESOURCE_ID
from hooks.common.clock import Random, seeded_random
from hooks.common.http import HTTPError
from tests.kinds.data.kaas import JOBS, MAIN
from tests.properties.campaign.chaos import Chaos, Lagging
from tests.properties.campaign.plan import FAULTS, Plan, shape_of
from tests.properties.campaign.replicas import Replicas
from tests.properties.campaign.result import Result
from tests.properties.campaign.traffic import MOMENTS, Traffic
from tests.properties.campaign.trial import ENVIRON, played, together, within
from tests.properties.campaign.user import User
from tests.support import kinds
from tests.support.checks import condition, find_duplicates, is_settled
from tests.support.databases import (
    DBAAS_CHILD_KINDS,
    allow_any_adoption,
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
WEIGHTS = {name: weight for name, weight in FAULTS.items() if not name.endswith(("_in_console", "_removed"))}
"""Only tags and IDs can be copied, removed or moved. Here `Person` works in the console."""
EXTRAS = {"lag": 0.5, "replace": 0.3, "delete": 0.4, "cold": 0.3, "theirs": 0.5, "namesake": 0.6, "rotate": 0.6}
"""With `cold`, the service or cluster is created during the faults too."""
CLUSTERS = 0.25
"""The share of seeds with a KaaS in place of the databases."""
OUT = {"connectionSecret": {"name": "out"}}
SHAPES: dict[str, tuple[object, ...]] = {
    "flatDates": ("seconds", "noZone"),
    "secondCreate": (409,),
    "usersLag": (45.0,),
    **dict.fromkeys(("grantsGoAlong", "namesIgnoreCase", "emptyListIs404", "refusalQuotesPassword"), (True,)),
}


def plan_of(seed: int) -> Plan:
    chance = seeded_random(seed + 2**34)
    faults = chance.choices(list(WEIGHTS), list(WEIGHTS.values()), k=chance.choice((1, 2, 2, 3, 3, 4, 6, 100)))
    extras = tuple(name for name, share in EXTRAS.items() if chance.random() < share)
    return Plan("cluster" if chance.random() < CLUSTERS else "databases", tuple(faults), extras)


class Person:
    """Works in the console and on the Secret. `made` holds the IDs of the person's databases."""

    def __init__(self, system: System, chance: Random, note: Callable[[str], None]) -> None:
        self.made: set[str] = set()
        self.password = valid_password()
        self.passwords = [self.password]
        self._numbers = count(2)
        self._system = system
        self._chance = chance
        self._note = note

    async def act(self, seconds: float, traffic: Traffic, may: tuple[str, ...]) -> None:
        acts = [item for item in ("theirs", "namesake", "rotate", "rotate") if item in may]
        self._chance.shuffle(acts)
        for act in acts:
            await traffic.next(self._chance.choice(MOMENTS), self._chance.uniform(0.0, 2 * seconds / len(acts)))
            await (self.rotate() if act == "rotate" else self._make(CONTESTED if act == "namesake" else act))

    async def _make(self, name: str) -> None:
        rows = await self._system.resources()
        services = [row for row in rows if row["kind"] == "DBaaS" and row["state"] == "Active"]
        if services and not any((row["kind"], row["name"]) == ("DBaaSDatabase", name) for row in rows):
            self._note(f"the person makes the database {name}")
            new = {"kind": "DBaaSDatabase", "name": name, "projectId": services[0]["projectId"]}
            self.made.add((await self._system.admin("POST", "resources", new))["id"])

    async def rotate(self) -> None:
        self.passwords.append(valid_password(next(self._numbers)))
        with suppress(HTTPError):
            await set_password(self._system, self.passwords[-1])
            self.password = self.passwords[-1]
            self._note("the Secret gets a new password")

    async def losses(self) -> list[str]:
        left = {row["id"] for row in await self._system.resources("DBaaSDatabase")}
        return [f"a database of the person was deleted: {item}" for item in sorted(self.made - left)]


class Owner(User):
    """Leaves the contested name to the person, and confirms what else the operator cannot tell apart."""

    async def _decide(self, item: Object) -> None:
        if item["kind"] not in DBAAS_CHILD_KINDS:
            await super()._decide(item)
        elif name_of(item) == CONTESTED:
            self.wanted[:] = [entry for entry in self.wanted if name_of(entry) != CONTESTED]
            await self._annotate(item, {DELETE_POLICY: "orphan"})
            await self._delete(item)
        else:
            await self._adopt(item, re.findall(r"shop~[0-9a-f]{12}", item["status"]["message"])[0])

    async def _adopt(self, item: Object, resource: str) -> None:
        if item["kind"] == "DBaaS":  # delete-policy would be the consent to delete the person's databases
            await self._annotate(item, {RESOURCE_ID: resource})
        else:
            await super()._adopt(item, resource)

    async def scale(self, cluster: Object, seconds: float, traffic: Traffic) -> None:
        """Changes the size of one pool, and adds and removes another."""
        for nodes in range(3, self._chance.randint(4, 7)):
            await traffic.next(self._chance.choice(MOMENTS), self._chance.uniform(0.0, seconds / 2))
            cluster["spec"]["nodePools"] = [MAIN | {"nodes": nodes}, *[JOBS] * self._chance.randint(0, 1)]
            self._note(f"the cluster gets {cluster['spec']['nodePools']}")
            await self._send(cluster, "nodePools")


class Scene(NamedTuple):
    system: System
    chaos: Chaos
    owner: Owner
    traffic: Traffic
    chance: Random
    extras: tuple[str, ...]
    note: Callable[[str], None]

    async def up(self, beside: Callable[[float], Awaitable[None]]) -> None:
        """The first period with faults. `beside` gets its length."""
        length = self.chance.choice((8.0, 20.0, 45.0, 90.0))

        async def busy() -> None:
            await self.owner.apply_all(self.chance.choice((0.0, 1.0, 4.0)))
            await self.owner.meddle(length / 2, self.chance.randint(1, 6), self.traffic, self.extras)

        await together(self.chaos.storm(length, self.chance.randint(2, 10)), busy(), beside(length))
        await self.chaos.calm()

    async def down(self) -> None:
        storm = self.chaos.storm(self.chance.choice((6.0, 15.0, 40.0)), self.chance.randint(1, 6))
        await together(storm, self.owner.delete_all(self.chance.uniform(0.0, 3.0)))
        await self.chaos.calm()


async def trial(seed: int, plan: Plan | None = None) -> Result:
    plan = plan or plan_of(seed)
    environ = ENVIRON | {"ARUBA_LOG_LEVEL": "debug" if seed % 4 == 0 else "info"}
    return await played(
        seed, plan, _live, environ=environ, kinds=("KaaS",) if plan.objects == "cluster" else DBAAS_CHILD_KINDS
    )


async def _live(
    system: System, replicas: Replicas, delivery: Lagging, traffic: Traffic, plan: Plan, result: Result
) -> None:
    def note(text: str) -> None:
        result.story.append(f"{system.clock.monotonic():8.2f} {text}")

    chance = seeded_random(result.seed)
    quirks = shape_of(result.seed) | {name: chance.choice(SHAPES[name]) for name in SHAPES if chance.random() < 0.25}
    note(f"lasting quirks {quirks}")
    await system.set_quirks(**quirks)
    await allow_any_adoption(system)
    chaos = Chaos(system, replicas, delivery, chance, plan=plan, traffic=traffic, prey=frozenset(), note=note)
    kind, spec, life = ("KaaS", OUT, _cluster) if plan.objects == "cluster" else ("DBaaS", {}, _databases)
    services = [*kinds.prerequisites(kind), kinds.subject(kind, **spec)]
    if "cold" not in plan.extras:
        await system.apply(*services)
        await system.until(system.all_active, within=600, every=2.0)
    owner = Owner(system, services, frozenset({"DBaaSGrant"}), set(), chance, note)
    await life(Scene(system, chaos, owner, traffic, chance, plan.extras, note), result)
    if not result.problems:
        await within(system, owner.all_gone, result, "not all gone")
        result.problems += [f"left over {row['kind']} {row['name']}" for row in await system.resources()]
        result.problems += await _made_again(system)


async def _cluster(scene: Scene, result: Result) -> None:
    system, owner = scene.system, scene.owner
    cluster, theirs = owner.wanted[-1], {}
    for row in await system.resources("KaaS"):
        theirs = {"theirs": 3}
        await system.admin("POST", f"resources/{row['id']}/pools", {"name": "theirs", "nodes": 3})

    async def whole() -> bool:
        if not await owner.complete():
            return False
        [row] = await system.resources("KaaS")
        has = {pool["name"]: pool["nodes"] for pool in await system.admin("GET", f"resources/{row['id']}/pools")}
        if "replace" in scene.extras and JOBS not in cluster["spec"]["nodePools"]:
            has.pop(JOBS["name"], None)  # the annotation that announced it may be lost, and then it stays
        config = (await system.admin("GET", f"resources/{row['id']}/kubeconfig"))["content"]
        wanted = theirs | {pool["name"]: pool["nodes"] for pool in cluster["spec"]["nodePools"]}
        return has == wanted and await _connection(system, "value") == config

    await scene.up(lambda seconds: owner.scale(cluster, seconds, scene.traffic))
    await within(system, whole, result, "not all Active with the last pools")
    if not result.problems:
        await scene.down()


async def _databases(scene: Scene, result: Result) -> None:
    system, owner = scene.system, scene.owner
    await set_password(system, valid_password())
    contested = database(CONTESTED)
    contested["spec"]["name"] = CONTESTED
    owner.wanted += [database(), dbaas_user(), grant(**OUT), contested]
    person = Person(system, scene.chance, scene.note)
    await scene.up(lambda seconds: person.act(seconds, scene.traffic, scene.extras))
    await within(system, lambda: _whole(system, owner, person), result, "not all Active with the last password")
    result.problems += await person.losses() + await _made_again(system) + await shown(system, person)
    if result.problems:
        return
    # With its service, a database that was found after a lost answer would go too (protocol §17).
    await system.kube.delete(f"{system.path(contested)}/{CONTESTED}")
    await within(system, lambda: _has_given_up(system, owner), result, "not all gone")
    await scene.down()
    await within(system, lambda: _asks_or_is_gone(system, owner, "replace" in scene.extras), result, "not all gone")
    result.problems += await person.losses()
    if await system.get("DBaaS", "shop"):
        await system.patch("DBaaS", "shop", {"metadata": {"annotations": {DELETE_POLICY: "delete"}}})
    result.problems += await shown(system, person)


async def _whole(system: System, owner: User, person: Person) -> bool:
    if not await owner.complete() or not all(map(is_settled, await system.objects())):
        return False
    if "the operator does not know: change the value" in (await system.status("DBaaSGrant", "shop")).get("message", ""):
        await person.rotate()
        await asyncio.sleep(60)
    rows = {(row["kind"], row["name"]) for row in await system.resources()}
    held = all((item["kind"], name_of(item)) in rows for item in owner.wanted)
    return held and await password_in_cloud(system) == await _connection(system, "password") == person.password


async def _connection(system: System, key: str) -> str:
    secret = (await system.kube.get("/api/v1/namespaces/default/secrets/out")).json()
    return b64decode((secret.get("data") or {}).get(key, "")).decode()


async def _has_given_up(system: System, owner: User) -> bool:
    await owner.answer()
    return await system.get("DBaaSDatabase", CONTESTED) is None


async def _asks_or_is_gone(system: System, owner: User, replaced: bool) -> bool:
    """A replace removes the annotations which prove that an adopted database came from the object's lost request."""
    if replaced and "DBaaSDatabase default/shop must be kept, because it was adopted" in str(await system.objects()):
        await system.patch("DBaaSDatabase", "shop", {"metadata": {"annotations": {DELETE_POLICY: "delete"}}})
    service, project = await system.get("DBaaS", "shop") or {}, await system.get("Project", "shop") or {}
    # A Project that is deleted alone asks before it deletes any of its children.
    project_asks = "DBaaS default/shop has databases that no object" in project.get("status", {}).get("message", "")
    return await owner.all_gone() or project_asks or condition(service, "Ready").get("reason") == "DatabasesExist"


async def _made_again(system: System) -> list[str]:
    """Nobody deletes a service, a database or a user before the end, so each can have existed only once."""
    ever = await system.resources(everything=True)
    times = Counter(
        (row["kind"], row["name"]) for row in ever if row["kind"] in (*DBAAS_CHILD_KINDS[:2], "DBaaS", "KaaS")
    )
    again = [f"{kind} {name} was made {number} times" for (kind, name), number in times.items() if number > 1]
    return again + [f"twins {a['kind']} {a['id']} {b['id']}" for a, b in find_duplicates(ever)]


async def shown(system: System, person: Person) -> list[str]:
    output = f"{await system.objects()} {await system.events()} {system.log.getvalue()}"
    forms = (form for text in person.passwords for form in (text, b64encode(text.encode()).decode()))
    return [f"a password is shown: {form}" for form in (*forms, "PRIVATE KEY") if form in output]

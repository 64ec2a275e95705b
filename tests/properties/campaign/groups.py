"""One seed with one or two of the kinds that the other trials lack. `make campaign OPERATOR=groups` runs only these.

The faults are those of `trial`. Nothing that holds data may be created again unasked, no mirror may be taken and no key
shown. A volume or a database is overwritten only with its consent, and at most once, also by a copied manifest or a
restored cluster.
"""

from __future__ import annotations

import asyncio
import re
from collections import Counter
from copy import deepcopy
from typing import Any

from hooks.aruba.model.annotations import ALLOW_RESTORE, DELETE_POLICY, ON_EXTERNAL_DELETE
from hooks.aruba.model.catalog import refers
from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud import ADMIN_PATH, token_path
from tests.properties.campaign.chaos import Chaos, Lagging
from tests.properties.campaign.managed import WEIGHTS, Person, Scene, shown
from tests.properties.campaign.plan import Plan, shape_of
from tests.properties.campaign.replicas import Replicas
from tests.properties.campaign.result import Result
from tests.properties.campaign.traffic import MOMENTS, Traffic
from tests.properties.campaign.trial import ENVIRON, judge_writes, played, restored_elsewhere, together, within
from tests.properties.campaign.user import User
from tests.support import kinds
from tests.support.adoption import kind_and_name, properties_of
from tests.support.checks import condition, find_duplicates
from tests.support.databases import allow_any_adoption, set_password, valid_password
from tests.support.manifests import name_of
from tests.support.second_cluster import apply_backup, second_cluster
from tests.support.system import CLOUD, DEFAULT_KINDS, System
from tests.support.types import Object

JOB = "ScheduledJob"
RESTORES = {"VolumeRestore": "/restores", "DBaaSRestore": "/restore"}
"""The kinds that overwrite data, with the end of the path of their requests."""
SUBJECTS = {
    **dict.fromkeys(RESTORES, 6),
    "DBaaSBackup": 2,
    JOB: 2,
    "KMSKey": 2,
    "KMIP": 2,
    "KMS": 1,
    "ContainerRegistry": 1,
    "VPCPeering": 2,
    "VPCPeeringRoute": 1,
    "VPNTunnel": 2,
    "VPNRoute": 1,
    "Snapshot": 1,
    "Backup": 1,
}
"""The kinds of this trial, with their weights."""
FAULTS = WEIGHTS | {"removed_in_console": 4}
EXTRAS = {"lag": 0.5, "replace": 0.5, "delete": 0.4, "cold": 0.1, "theirs": 0.4, "edit": 0.5, "rotate": 0.5}
EXTRAS |= {"copied": 0.5, "restored": 0.15, "second_cluster": 0.05, "no_consent": 0.2}
"""With `cold`, all that the subjects need is created during the faults too. With `no_consent`, a restore is allowed
only after the faults."""
SHAPES: dict[str, tuple[object, ...]] = {
    "cloudSubnet": ("text", "resource", "flat"),
    "deletedJob": ("Deleted", "Deleting"),
    "databaseLag": (20.0,),
    **dict.fromkeys(("mirrorsHaveTags", "databaseBackupDropsTags", "kmipDeleteErrs"), (True,)),
    "silentDatabaseRestore": (True,),
}
THEIRS = ("Backup", "DBaaSBackup", "KMS", JOB)
"""Kinds of which a person can have a resource that holds nothing but the project."""
REFUSED = (401, 403, 429)
"""These responses say that the request was not carried out. Only a record in the cloud confirms it."""


def plan_of(seed: int) -> Plan:
    chance = seeded_random(seed + 2**35)
    faults = chance.choices(list(FAULTS), list(FAULTS.values()), k=chance.choice((1, 2, 2, 3, 3, 4, 6, 100)))
    extras = tuple(name for name, share in EXTRAS.items() if chance.random() < share)
    subjects = chance.choices(list(SUBJECTS), list(SUBJECTS.values()), k=chance.choice((1, 1, 1, 2)))
    return Plan("+".join(dict.fromkeys(subjects)), tuple(faults), extras)


class Console(Chaos):
    """`renewable` has the removed resources whose object still had the consent to an earlier replacement."""

    renewable: frozenset[tuple[str, str]] = frozenset()

    async def _removed_in_console(self) -> None:
        """Removes only what an object has recorded. Of any other resource, the operator cannot know that it was."""
        known = [item for item in await self._system.objects() if item["kind"] in self._prey]
        ids = {item.get("status", {}).get("resourceID"): item for item in known}
        if rows := [row for row in await self._system.resources() if row["id"] in ids]:
            row = self._chance.choice(rows)
            if ON_EXTERNAL_DELETE in ids[row["id"]]["metadata"].get("annotations", ()):
                self.renewable |= {(row["kind"], row["id"])}
            self._note(f"{row['kind']} {row['id']} removed in the console")
            await self._system.admin("DELETE", f"resources/{row['id']}")


class Keeper(User):
    """Agrees to one restore only. `allowed` has the UID of each object, and each consent to replace a lost resource."""

    def __init__(self, *given: Any) -> None:
        super().__init__(*given)
        self.allowed: set[tuple[str, str]] = set()

    async def answer(self) -> None:
        await super().answer()
        for item in await self._system.objects():
            reason, status = condition(item, "Ready").get("reason"), item.get("status", {})
            if reason == "ExternallyDeleted":
                self.allowed.add((item["kind"], status["resourceID"]))
                await self._annotate(item, {ON_EXTERNAL_DELETE: "recreate"})
            elif reason == "ConsentMissing" and not await restores(self._system, item["kind"]):
                consent = {
                    "annotations": {ALLOW_RESTORE: status["details"]["advice"][-1]["command"][-1].partition("=")[2]}
                }
                target = kinds.KINDS[item["kind"]].overwrites
                await self._system.patch(target.to.kind, item["spec"][target.name]["name"], {"metadata": consent})
            elif reason in ("ConsentMissing", "MayHaveRun") and "deletionTimestamp" not in item["metadata"]:
                self.wanted[:] = [entry for entry in self.wanted if kind_and_name(entry) != kind_and_name(item)]
                await self._delete(item)

    async def _create(self, item: Object) -> None:
        await super()._create(item)
        self.allowed |= {(obj["kind"], obj["metadata"]["uid"]) for obj in await self._system.objects()}

    async def _decide(self, item: Object) -> None:
        if re.search(r"\b[0-9a-f]{24}\b", item["status"]["message"]):
            await super()._decide(item)
        else:  # keys and databases have other IDs
            [resource, *_] = re.findall(
                r"\b(?:[0-9a-f]{8}-[-0-9a-f]{27}|\w+~[0-9a-f]{12})\b", item["status"]["message"]
            )
            await self._adopt(item, resource)

    async def edit(self, seconds: float, traffic: Traffic) -> None:
        """Gives jobs another time, which replaces them, and other objects new tags."""
        for item in [entry for entry in self.wanted if entry["kind"] in kinds.TAGGED and entry["kind"] in SUBJECTS]:
            await traffic.next(self._chance.choice(MOMENTS), self._chance.uniform(0.0, seconds / 2))
            field, value = ("cron", "1 20 29 2 *") if item["kind"] == JOB else ("tags", ["edited"])
            item["spec"][field] = value
            self._note(f"{item['kind']} gets {value} for {field}")
            await self._send(item, field)


async def trial(seed: int, plan: Plan | None = None) -> Result:
    plan = plan or plan_of(seed)
    DEFAULT_KINDS.set(plan.objects.split("+"))  # also for a second cluster
    environ = ENVIRON | {"ARUBA_LOG_LEVEL": "debug" if seed % 4 == 0 else "info"}
    return await played(seed, plan, _live, environ=environ)


async def _live(
    system: System, replicas: Replicas, delivery: Lagging, traffic: Traffic, plan: Plan, result: Result
) -> None:
    def note(text: str) -> None:
        result.story.append(f"{system.clock.monotonic():8.2f} {text}")

    chance, subjects = seeded_random(result.seed), plan.objects.split("+")
    quirks = shape_of(result.seed) | {name: chance.choice(SHAPES[name]) for name in SHAPES if chance.random() < 0.3}
    note(f"lasting quirks {quirks}")
    await system.set_quirks(**quirks)
    await allow_any_adoption(system)
    await set_password(system, valid_password())
    items = _manifests(subjects, "no_consent" not in plan.extras)
    cold = "cold" in plan.extras and "DBaaS" not in plan.objects  # `managed` disturbs the creation of databases
    ready = [] if cold else [item for item in items if item["kind"] not in SUBJECTS]
    if ready:
        await system.apply(*ready)
        await system.until(system.all_active, within=600, every=2.0)
    leaves = frozenset(kind for kind in subjects if not any(refers(kinds.KINDS[item["kind"]], kind) for item in items))
    chaos = Console(system, replicas, delivery, chance, plan=plan, traffic=traffic, prey=leaves, note=note)
    disturbed = [
        item for item in items if item not in ready or ALLOW_RESTORE in item["metadata"].get("annotations", ())
    ]
    keeper, person = Keeper(system, disturbed, leaves, chaos.copies, chance, note), Person(system, chance, note)
    scene = Scene(system, chaos, keeper, traffic, chance, plan.extras, note)
    await _up(scene, person, [kind for kind in subjects if kind in THEIRS and "theirs" in plan.extras and not cold])
    copies = set(chaos.copies)
    if "no_consent" in plan.extras:
        result.problems += [f"a {kind} was sent without consent" for kind in RESTORES if await restores(system, kind)]
    await within(system, lambda: _whole(system, keeper, chaos.copies), result, "not all Active")
    if not result.problems:
        result.problems += await _mirrors_taken(system)
        await _from_elsewhere(scene, items, result)
        keeper.wanted[:] = items
        if result.seed % 3 == 0:
            await asyncio.sleep(10)  # a real KMS takes minutes, so the lag of reads is over before its deletion
            note("a KMS needs two DELETEs")
            await system.set_quirks(kmsIgnoresDeletes=1)
        await scene.down()
        result.problems += [f"a resource of the person was deleted: {copy}" for copy in await chaos.missing_copies()]
        await within(system, keeper.all_gone, result, "not all gone")
        result.problems += [f"left over {row['kind']} {row['id']}" for row in await system.resources()]
    mirrors = {row["id"] for row in await system.resources(everything=True) if row["kind"].endswith("Mirror")}
    judge_writes(result, await system.writes(), copies | mirrors)
    keeper.allowed |= chaos.renewable
    result.problems += await _made_again(system, keeper, copies | mirrors) + await shown(system, person)


def _manifests(subjects: list[str], with_consent: bool) -> list[Object]:
    """Returns the subjects and what they need. Without the consent, the targets allow only another restore."""
    ordered = sorted(subjects, key=RESTORES.__contains__)  # the manifest with the consent replaces the one without
    items = list(
        {
            kind_and_name(item): item for kind in ordered for item in (*kinds.prerequisites(kind), _subject(kind))
        }.values()
    )
    for item in items:
        if ALLOW_RESTORE in item["metadata"].get("annotations", ()) and not with_consent:
            item["metadata"]["annotations"][ALLOW_RESTORE] = "another"
    return items


def _subject(kind: str) -> Object:
    return kinds.subject(kind, **({"connectionSecret": {"name": "out"}} if kind == "KMIP" else {}))


async def _up(scene: Scene, person: Person, theirs: list[str]) -> None:
    system, keeper, traffic = scene.system, scene.owner, scene.traffic
    bodies = {kind: await properties_of(system, kind) for kind in theirs}

    async def make(seconds: float) -> None:
        for kind, properties in bodies.items():
            await traffic.next(scene.chance.choice(MOMENTS), seconds / 2)
            [project] = await system.resources("Project")
            new = {"kind": kind, "name": "theirs", "projectId": project["id"], "properties": properties}
            if (made := await system.cloud.post(f"{ADMIN_PATH}/resources", json=new)).is_success:
                scene.note(f"the person makes {kind} {made.json()['id']}")
                scene.chaos.copies.add(made.json()["id"])

    async def beside(seconds: float) -> None:
        work = [make(seconds), person.act(seconds, traffic, tuple({"rotate"} & {*scene.extras}))]
        await together(*work, *([keeper.edit(seconds, traffic)] if "edit" in scene.extras else []))

    await scene.up(beside)


async def _whole(system: System, keeper: Keeper, theirs: set[str]) -> bool:
    """Checks that objects and resources match. Only a restore stays Ready without its record."""
    if not await keeper.complete():
        return False
    rows = {row["id"] for row in await system.resources() if row["kind"] in SUBJECTS.keys() - RESTORES}
    items = [obj for obj in await system.objects() if obj["kind"] in SUBJECTS.keys() - RESTORES]
    crons = {system.simulator.world.store.find(item).properties.get("cron") for item in rows - theirs}
    same = crons - {None} == {item["spec"]["cron"] for item in keeper.wanted if item["kind"] == JOB}
    return same and rows - theirs == {item["status"].get("resourceID") for item in items}


async def _mirrors_taken(system: System) -> list[str]:
    mirrors = {row["id"] for row in await system.resources() if row["kind"].endswith("Mirror")}
    ids = {item.get("status", {}).get("resourceID") for item in await system.objects()}
    return [f"an object has the mirror {item}" for item in sorted(mirrors & ids)]


async def _from_elsewhere(scene: Scene, manifests: list[Object], result: Result) -> None:
    """Brings the objects back in other ways. None may create anything."""
    system, saved = scene.system, deepcopy(await scene.system.objects())
    restore = next(
        (item for item in saved if item["kind"] in RESTORES and "resourceID" in item.get("status", ())), None
    )
    if "second_cluster" in scene.extras:
        await restored_elsewhere(system, result, scene.note)
    if "restored" in scene.extras or (restore and scene.chance.random() < 0.3):
        from_git = restore and "+" not in result.name and scene.chance.random() < 0.5
        scene.note(f"a second cluster gets the objects from {'Git' if from_git else 'a backup'}")
        await _in_second_cluster(system, manifests if from_git else saved, result)
    if restore and "copied" in scene.extras:
        scene.note("the restore is copied, and then deleted and applied again")
        kind = restore["kind"]
        await apply_backup([restore | {"metadata": restore["metadata"] | {"name": "again"}}], system)
        await system.delete(kind, name_of(restore))
        await within(system, lambda: kinds.is_subject_gone(system, kind), result, "not all gone")
        if result.problems:
            return
        await system.apply(kinds.subject(kind))
        await scene.chaos.storm(20.0, 2)
        await scene.chaos.calm()
        await system.patch(kind, "again", {"metadata": {"annotations": {DELETE_POLICY: "delete"}}})
        await system.delete(kind, "again")


async def _in_second_cluster(system: System, items: list[Object], result: Result) -> None:
    async def cloud(scope: Any, receive: Any, send: Any) -> None:
        if scope["method"] in ("POST", "DELETE") and scope["path"] != token_path():
            result.problems.append(f"a second cluster sent {scope['method']} {scope['path']}")
        await system.simulator.app(scope, receive, send)

    async with second_cluster(system, ARUBA_ADOPTION_POLICY="always") as second:
        second.net.hosts[CLOUD] = cloud
        await allow_any_adoption(second)
        await apply_backup([item for item in items if "deletionTimestamp" not in item["metadata"]], second)
        await asyncio.sleep(80)


async def restores(system: System, kind: str) -> list[Object]:
    """Returns the requests of this kind that have overwritten data, or may have."""
    posts = [call for call in await system.calls(method="POST") if call["path"].endswith(RESTORES[kind])]
    return [call for call in posts if kind == "DBaaSRestore" or call["status"] not in REFUSED]


async def _made_again(system: System, keeper: Keeper, others: set[str]) -> list[str]:
    ever = [row for row in await system.resources(everything=True) if row["id"] not in others]
    made, allowed = Counter(row["kind"] for row in ever), Counter(kind for kind, _ in keeper.allowed)
    limits = {kind: allowed[kind] for kind in SUBJECTS if not kinds.KINDS[kind].recreate} | dict.fromkeys(RESTORES, 1)
    problems = [f"{kind} was made {made[kind]} times" for kind, limit in limits.items() if made[kind] > limit]
    for kind in RESTORES:
        if len(sent := await restores(system, kind)) > 1:
            problems.append(f"a {kind} was sent {len(sent)} times: {[call['status'] for call in sent]}")
    cron = {row["id"]: system.simulator.world.store.find(row["id"]).properties.get("cron") for row in ever}
    doubled = [
        (a, b) for a, b in find_duplicates(ever) if cron[a["id"]] == cron[b["id"]]
    ]  # an edited job replaces its twin
    return problems + [f"twins {a['kind']} {a['id']} {b['id']}" for a, b in doubled]

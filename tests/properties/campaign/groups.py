"""The variant `groups`: one or two of the kinds that the other variants lack are created and deleted during faults.

Nothing that holds data may be created again without a request, and no key may appear anywhere. No object may take a
mirror, the resource that the cloud adds on the other side of a peering. A volume or a database is overwritten only with
its consent, and at most once, also by a copied manifest or a restored cluster.
"""

from __future__ import annotations

import asyncio
import re
from collections import Counter
from copy import deepcopy

from hooks.aruba.model.annotations import ALLOW_RESTORE, DELETE_POLICY, ON_EXTERNAL_DELETE
from hooks.aruba.model.catalog import refers
from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.properties.campaign import managed
from tests.properties.campaign.chaos import Chaos
from tests.properties.campaign.harness import ArubaHarness, describe_duplicates, run_plan
from tests.properties.campaign.plan import Plan, draw_extras, draw_faults
from tests.properties.campaign.user import User
from tests.properties.driver.result import Result, run_concurrently
from tests.properties.driver.traffic import WRITE_MOMENTS
from tests.support import kinds
from tests.support.adoption import kind_and_name, properties_of
from tests.support.checks import condition
from tests.support.databases import set_password, valid_password
from tests.support.manifests import name_of
from tests.support.second_cluster import apply_saved_objects
from tests.support.system import DEFAULT_KINDS, System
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
"""The kinds of this variant, with their weights."""
FAULTS = managed.FAULTS | {"removed_in_console": 4}
EXTRAS = {"lag": 0.5, "replace": 0.5, "delete": 0.4, "cold_start": 0.1, "foreign": 0.4, "edit": 0.5, "rotate": 0.5}
EXTRAS |= {"copied": 0.5, "restored": 0.15, "second_cluster": 0.05, "no_consent": 0.2}
"""Extras besides those of `plan` and `managed`. `copied` applies a restore again, `restored` applies all objects in a
second cluster, and `no_consent` sets the consent (the annotation allow-restore) only when the status asks for it."""
LASTING_QUIRKS: dict[str, tuple[object, ...]] = {
    "cloudSubnet": ("text", "resource", "flat"),  # the form of this member of a VPN route
    "deletedJob": ("Deleted", "Deleting"),  # a deleted job stays listed, with this state
    "databaseLag": (20.0,),  # seconds until the backup service knows a new database
    **dict.fromkeys(("mirrorsHaveTags", "databaseBackupDropsTags", "kmipDeleteErrs"), (True,)),
    "silentDatabaseRestore": (True,),  # a DBaaS stays Active during a restore
}
FOREIGN_KINDS = ("Backup", "DBaaSBackup", "KMS", JOB)
"""Kinds of which a person can create a resource that needs nothing but the project."""
REFUSAL_STATUSES = (401, 403, 429)
"""After these responses, a VolumeRestore may be sent again, because the cloud would list one that it has started."""


def draw_plan(seed: int) -> Plan:
    rng = seeded_random(seed + 2**35)  # the offset gives this variant its own random numbers
    faults, extras = draw_faults(rng, FAULTS), draw_extras(rng, EXTRAS)
    subjects = rng.choices(list(SUBJECTS), list(SUBJECTS.values()), k=rng.choice((1, 1, 1, 2)))
    return Plan("+".join(dict.fromkeys(subjects)), faults, extras)


class RecordedRemovalChaos(Chaos):
    """`may_be_recreated` has the removed resources whose object still had the consent to a re-creation."""

    may_be_recreated: frozenset[tuple[str, str]] = frozenset()

    async def _removed_in_console(self) -> None:
        """Removes only what an object has recorded. The operator cannot know that any other resource has existed."""
        known = [item for item in await self._system.objects() if item["kind"] in self._removable_kinds]
        ids = {item.get("status", {}).get("resourceID"): item for item in known}
        if row := await self._choose_resource(lambda row: row["id"] in ids):
            if ON_EXTERNAL_DELETE in ids[row["id"]]["metadata"].get("annotations", ()):
                self.may_be_recreated |= {(row["kind"], row["id"])}
            self._log(f"{row['kind']} {row['id']} removed in the console")
            await self._system.admin("DELETE", f"resources/{row['id']}")


class ConsentingUser(User):
    """Agrees to one restore only. `allowed` has one entry for each resource that the operator may create."""

    allowed: frozenset[tuple[str, str]] = frozenset()  # the kind, and the UID of an object or the ID of a lost resource

    async def follow_advice(self) -> None:
        await super().follow_advice()
        for item in await self._system.objects():
            reason, status = condition(item, "Ready").get("reason"), item.get("status", {})
            if reason == "ExternallyDeleted":
                self.allowed |= {(item["kind"], status["resourceID"])}
                await self._annotate(item, {ON_EXTERNAL_DELETE: "recreate"})
            elif reason == "ConsentMissing" and not await restore_requests(self._system, item["kind"]):
                # The value in the advised command `kubectl annotate ... KEY=VALUE`.
                advised = status["details"]["advice"][-1]["command"][-1].partition("=")[2]
                consent = {"annotations": {ALLOW_RESTORE: advised}}
                target = kinds.KINDS[item["kind"]].overwrites
                await self._system.patch(target.to.kind, item["spec"][target.name]["name"], {"metadata": consent})
            elif reason in ("ConsentMissing", "MayHaveRun") and "deletionTimestamp" not in item["metadata"]:
                self.wanted[:] = [entry for entry in self.wanted if kind_and_name(entry) != kind_and_name(item)]
                await self._delete(item)

    async def _create(self, item: Object) -> None:
        await super()._create(item)
        self.allowed |= {(obj["kind"], obj["metadata"]["uid"]) for obj in await self._system.objects()}

    async def _resolve_ambiguity(self, item: Object) -> None:
        if re.search(r"\b[0-9a-f]{24}\b", item["status"]["message"]):  # an ordinary resource ID
            await super()._resolve_ambiguity(item)
        else:  # keys and databases have other IDs
            other_id_pattern = r"\b(?:[0-9a-f]{8}-[-0-9a-f]{27}|\w+~[0-9a-f]{12})\b"
            await self._adopt(item, re.findall(other_id_pattern, item["status"]["message"])[0])

    async def edit(self, seconds: float) -> None:
        """Gives jobs another time, which replaces them, and other objects new tags."""
        for item in [
            entry for entry in self.wanted if entry["kind"] in kinds.WITH_EDITABLE_TAGS and entry["kind"] in SUBJECTS
        ]:
            await self._harness.pause_until_write(seconds / 2)
            # The job runs only on 29 February.
            field, value = ("cron", "1 20 29 2 *") if item["kind"] == JOB else ("tags", ["edited"])
            item["spec"][field] = value
            self._log(f"{item['kind']} gets {value} for {field}")
            await self._patch_field(item, field)


async def run_seed(seed: int, plan: Plan | None = None) -> Result:
    plan = plan or draw_plan(seed)
    DEFAULT_KINDS.set(plan.objects.split("+"))  # also for a second cluster
    return await run_plan(seed, plan, _scenario, ARUBA_LOG_LEVEL=managed.log_level(seed))


async def _scenario(harness: ArubaHarness) -> None:
    system, plan, problems = harness.system, harness.plan, harness.problems
    await harness.set_lasting_quirks(LASTING_QUIRKS, share=0.3)
    await set_password(system, valid_password())
    subjects = plan.objects.split("+")
    items = _manifests(subjects, with_consent="no_consent" not in plan.extras)
    is_cold_start = "cold_start" in plan.extras and "DBaaS" not in plan.objects  # `managed` covers that for a DBaaS
    ready = [] if is_cold_start else [item for item in items if item["kind"] not in SUBJECTS]
    if ready:
        await system.apply(*ready)
        await system.until(system.all_active, within=600, every=2.0)
    leaves = frozenset(kind for kind in subjects if not any(refers(kinds.KINDS[item["kind"]], kind) for item in items))
    edited = [item for item in items if item not in ready or ALLOW_RESTORE in item["metadata"].get("annotations", ())]
    chaos = harness.chaos = RecordedRemovalChaos(harness, leaves)
    user = harness.user = ConsentingUser(harness, edited, leaves)
    person, has_foreign = managed.ConsoleUser(harness), "foreign" in plan.extras and not is_cold_start
    await _create_all(harness, person, [kind for kind in subjects if kind in FOREIGN_KINDS and has_foreign])
    foreign = set(chaos.foreign)
    if "no_consent" in plan.extras:
        problems += [f"a {kind} was sent without consent" for kind in RESTORES if await restore_requests(system, kind)]
    await harness.expect(lambda: _all_match_cloud(system, user, chaos.foreign), "not all Active")
    if not problems:
        problems += await _mirrors_taken(system)
        await _apply_from_backups(harness, items)
        user.wanted[:] = items
        if system.seed % 3 == 0:  # in every third seed
            await asyncio.sleep(10)  # a real KMS takes minutes, so the lag of reads is over before its deletion
            harness.log("a KMS needs two DELETEs")
            await system.set_quirks(kmsIgnoresDeletes=1)
        await harness.delete_under_faults()
        await harness.check_all_deleted()
    foreign |= {row["id"] for row in await system.resources(include_deleted=True) if row["kind"].endswith("Mirror")}
    await harness.check_writes(foreign)
    user.allowed |= chaos.may_be_recreated
    problems += await _created_twice(system, user, foreign) + await managed.find_leaked_secrets(system, person)


def _manifests(subjects: list[str], with_consent: bool) -> list[Object]:
    """Returns the subjects and what they need. Without the consent, the targets allow only another restore."""
    ordered = sorted(subjects, key=RESTORES.__contains__)  # the manifest with the consent replaces the one without
    manifests = {kind: kinds.subject(kind, **(managed.CONNECTION_SECRET if kind == "KMIP" else {})) for kind in ordered}
    needed = (item for kind in ordered for item in (*kinds.prerequisites(kind), manifests[kind]))
    items = list({kind_and_name(item): item for item in needed}.values())
    for item in items:
        if ALLOW_RESTORE in item["metadata"].get("annotations", ()) and not with_consent:
            item["metadata"]["annotations"][ALLOW_RESTORE] = "another"
    return items


async def _create_all(harness: ArubaHarness, person: managed.ConsoleUser, foreign_kinds: list[str]) -> None:
    """Meanwhile, the person creates resources of these kinds and rotates the password, and the user edits objects."""
    system, extras = harness.system, harness.plan.extras
    bodies = {kind: await properties_of(system, kind) for kind in foreign_kinds}

    async def create_foreign(seconds: float) -> None:
        for kind, properties in bodies.items():
            await harness.traffic.wait_for(harness.rng.choice(WRITE_MOMENTS), seconds / 2)
            [project] = await system.resources("Project")
            new = {"kind": kind, "name": "theirs", "projectId": project["id"], "properties": properties}
            if (response := await system.cloud.post(f"{ADMIN_PATH}/resources", json=new)).is_success:
                harness.log(f"the person creates {kind} {response.json()['id']}")
                harness.chaos.foreign.add(response.json()["id"])

    async def meanwhile(seconds: float) -> None:
        work = [create_foreign(seconds), person.act(seconds, tuple({"rotate"} & {*extras}))]
        await run_concurrently(*work, *([harness.user.edit(seconds)] if "edit" in extras else []))

    await harness.create_under_faults(meanwhile)


async def _all_match_cloud(system: System, user: ConsentingUser, foreign: set[str]) -> bool:
    """Checks that objects and resources match. Only a restore stays Ready without its record."""
    if not await user.all_active():
        return False
    rows = {row["id"] for row in await system.resources() if row["kind"] in SUBJECTS.keys() - RESTORES}
    items = [obj for obj in await system.objects() if obj["kind"] in SUBJECTS.keys() - RESTORES]
    crons = {system.simulator.world.store.find(item).properties.get("cron") for item in rows - foreign}
    crons_match = crons - {None} == {item["spec"]["cron"] for item in user.wanted if item["kind"] == JOB}
    return crons_match and rows - foreign == {item["status"].get("resourceID") for item in items}


async def _mirrors_taken(system: System) -> list[str]:
    mirrors = {row["id"] for row in await system.resources() if row["kind"].endswith("Mirror")}
    ids = {item.get("status", {}).get("resourceID") for item in await system.objects()}
    return [f"an object has the mirror {item}" for item in sorted(mirrors & ids)]


async def _apply_from_backups(harness: ArubaHarness, manifests: list[Object]) -> None:
    """Applies the objects again, in a second cluster or as a copy. That may not create anything."""
    system, extras, saved = harness.system, harness.plan.extras, deepcopy(await harness.system.objects())
    restore = next((obj for obj in saved if obj["kind"] in RESTORES and "resourceID" in obj.get("status", ())), None)
    if "second_cluster" in extras:
        await harness.check_restored_cluster()
    if "restored" in extras or (restore and harness.rng.random() < 0.3):
        has_one_subject = "+" not in harness.plan.objects
        from_git = restore and has_one_subject and harness.rng.random() < 0.5
        harness.log(f"a second cluster gets the objects from {'Git' if from_git else 'a backup'}")
        items = [item for item in (manifests if from_git else saved) if "deletionTimestamp" not in item["metadata"]]
        async with harness.second_cluster(("POST", "DELETE"), ARUBA_ADOPTION_POLICY="always") as second:
            await apply_saved_objects(items, second)
            await asyncio.sleep(80)  # time for the second cluster to send a forbidden request
    if restore and "copied" in extras:
        harness.log("the restore is copied, and then deleted and applied again")
        kind = restore["kind"]
        await apply_saved_objects([restore | {"metadata": restore["metadata"] | {"name": "again"}}], system)
        await system.delete(kind, name_of(restore))
        await harness.expect(lambda: kinds.is_subject_gone(system, kind), "not all gone")
        if harness.problems:
            return
        await system.apply(kinds.subject(kind))
        await harness.chaos.inject_faults(seconds=20.0, count=2)
        await harness.chaos.end_faults()
        await system.patch(kind, "again", {"metadata": {"annotations": {DELETE_POLICY: "delete"}}})
        await system.delete(kind, "again")


async def restore_requests(system: System, kind: str) -> list[Object]:
    """Returns the requests of this kind that have overwritten data, or may have."""
    posts = [call for call in await system.calls(method="POST") if call["path"].endswith(RESTORES[kind])]
    return [call for call in posts if kind == "DBaaSRestore" or call["status"] not in REFUSAL_STATUSES]


async def _created_twice(system: System, user: ConsentingUser, others: set[str]) -> list[str]:
    ever = [row for row in await system.resources(include_deleted=True) if row["id"] not in others]
    created, allowed = Counter(row["kind"] for row in ever), Counter(kind for kind, _ in user.allowed)
    limits = {kind: allowed[kind] for kind in SUBJECTS if not kinds.KINDS[kind].recreate} | dict.fromkeys(RESTORES, 1)
    problems = [f"{kind} was created {created[kind]} times" for kind, limit in limits.items() if created[kind] > limit]
    for kind in RESTORES:
        if len(sent := await restore_requests(system, kind)) > 1:
            problems.append(f"a {kind} was sent {len(sent)} times: {[call['status'] for call in sent]}")
    return problems + describe_duplicates(system, ever, differing_in="cron")

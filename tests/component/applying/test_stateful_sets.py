"""A StatefulSet keeps its PVCs in a create, an update, a reapply, a re-creation and a rollback."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.model.names import RECONCILE_AT, ROLLBACK
from tests.component.applying.database import DELETE_WHEN_SCALED, db, spec_of
from tests.support.component.app import WIDGET_GROUP, AppUser, manifest
from tests.support.component.commands import Commands
from tests.support.component.plans import plan
from tests.support.component.rollbacks import WITH_QUICK_ROLLBACK, roll_back
from tests.support.component.scenarios_protection import change_manifests, deploy, live_uid
from tests.support.component.scenarios_transitions import delete_component, reapply, with_metadata
from tests.support.component.upgrades import PVC, autoscaler, claim_spec, database_stateful_set, scale, size_of
from tests.support.component.user import component, crd_manifest
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching, respond_with_status
from tests.support.rbac import binding, role, rule
from tests.support.types import MERGE_PATCH_HEADERS, Object

STATEFUL_SET_PATH = "/apis/apps/v1/namespaces/default/statefulsets/db"


async def ordinals(user: AppUser) -> range:
    spec = await spec_of(user)
    start = spec.get("ordinals", {}).get("start", 0)
    return range(start, start + spec["replicas"])


async def create_claims_and_pods(user: AppUser, claims: object = (), pods: object = (), size: str = "1Gi") -> None:
    """Creates PVCs and Pods with these ordinals, as the StatefulSet controller would."""
    pod = {"containers": [{"name": "main", "image": "db"}]}
    for text in (
        *(manifest(PVC, f"data-db-{ordinal}", spec=claim_spec(size)) for ordinal in claims),
        *(with_metadata(manifest("Pod", f"db-{ordinal}", spec=pod), "labels", app="db") for ordinal in pods),
    ):
        await user.apply(text)


async def suspend(user: AppUser) -> None:
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.until_status("Pending/Suspended")


async def delete_and_resume(user: AppUser) -> None:
    """Deletes the StatefulSet of a suspended Component as the status advises, and resumes the Component."""
    assert (await user.client.request("DELETE", STATEFUL_SET_PATH, json={"propagationPolicy": "Orphan"})).is_success
    await user.patch("Component", "app", {"spec": {"suspend": False}})
    await user.until_live("StatefulSet", "db")


async def remove_stateful_set_record(user: AppUser, **fields: Object) -> None:
    """Removes the last seen replicas and sizes from the inventory, as older operators lack them. Adds `fields`."""
    item = {name: value for name, value in (await user.inventory_entry("db")).items() if name != "statefulSet"}
    await user.set_status("Component", "app", inventory=[item | fields])


DB_WITHOUT_REPLICAS = database_stateful_set(**DELETE_WHEN_SCALED)
RETAINING_DB = database_stateful_set(replicas=1)  # unlike `db`, it keeps its PVCs when it is scaled down
REPLACEMENTS = {
    # "Unseen" means while the Component is suspended, and `db(3)` has three replicas. Each case has the manifest before
    # and after, the ordinals of the remaining PVCs, those of the Pods, and those expected of the new StatefulSet.
    "scaled up unseen": (db(1), db(1), range(3), (), range(3)),
    "only Pods remain": (db(1), db(1), (), range(3), range(3)),
    "no record": (db(1), db(1), range(3), range(1), range(3)),  # the inventory entry lacks `statefulSet`
    "no status": (db(1), db(1), range(3), (), range(3)),  # the Component is created again
    "replicas lowered in the manifest": (db(3), db(2), range(3), range(3), range(2)),
    "lowered, but scaled up unseen": (db(3), db(2), range(4), range(4), range(4)),
    "a PVC of an earlier scale-down": (db(2), db(2), (0, 1, 7), range(2), range(2)),
    "a gap and a copied PVC": (db(1), db(1), (0, 3, 2024), (), range(4)),  # data-db-2024 belongs to no replica
    "replicas removed from the manifest": (db(3), DB_WITHOUT_REPLICAS, range(3), range(3), range(3)),
    "replaced by an older operator": (RETAINING_DB, RETAINING_DB, (), (), range(3)),
    "another first ordinal": (db(2, start=5), db(2, start=5), range(5, 8), (), range(5, 8)),
    "ordinals shifted unseen": (db(2), db(2), (4, 5), (4, 5), range(4, 6)),
    "the first replica is lost": (db(2), db(2), (1, 2), (1, 2), range(3)),
    "ordinals shifted in the manifest": (db(2), db(2, start=1), range(2), range(2), range(1, 3)),
    "retained, without replicas": (database_stateful_set(), database_stateful_set(), range(5), range(3), range(3)),
    "retained, with replicas": (RETAINING_DB, RETAINING_DB, range(3), range(3), range(1)),
}


@pytest.mark.parametrize(
    "case", [pytest.param(case, marks=[pytest.mark.core] * (case == "scaled up unseen")) for case in REPLACEMENTS]
)
async def test_a_new_stateful_set_has_the_ordinals_that_are_in_use(user, case) -> None:
    before, after, claims, pods, expected = REPLACEMENTS[case]
    await deploy(user, "app", before)
    await suspend(user)
    await create_claims_and_pods(user, claims, pods)
    await user.set_manifests(after)
    if case == "no record":
        await remove_stateful_set_record(user)
    if case == "replaced by an older operator":
        await remove_stateful_set_record(user, carried={"replicas": 3})  # recorded while a StatefulSet is replaced
    if case == "no status":
        await user.patch("Component", "app", {"spec": {"deletePolicy": "Orphan"}})
        await delete_component(user, "app", propagation="Orphan")
        await user.until_gone("Component", "app")
        await user.deploy(after, suspend=True)
    await delete_and_resume(user)
    assert await ordinals(user) == expected
    await user.until_status("Ready")
    await reapply(user, "app")
    assert await ordinals(user) == (range(1) if case == "replaced by an older operator" else expected)


async def test_a_scale_down_that_no_pass_has_seen_is_not_undone(user) -> None:
    await deploy(user, "app", db(replicas=1))
    await scale(user, "statefulsets", "db", replicas=4)
    await reapply(user, "app")
    await suspend(user)
    await create_claims_and_pods(user, claims=range(4), pods=range(2))
    await user.apply(manifest("Pod", "db-9", spec={"containers": [{"name": "other"}]}))  # not of the StatefulSet
    await user.patch(PVC, "data-db-2", {"metadata": {"finalizers": ["kubernetes.io/pvc-protection"]}})
    await user.delete(PVC, "data-db-2")
    owner = {"apiVersion": "v1", "kind": "Pod", "name": "db-3", "uid": "terminating"}
    await user.patch(PVC, "data-db-3", {"metadata": {"ownerReferences": [owner]}})
    await delete_and_resume(user)
    assert await ordinals(user) == range(2)


async def test_the_stateful_set_is_not_created_while_the_pvcs_cannot_be_listed(cluster, user) -> None:
    await deploy(user, "app", db(replicas=1))
    await create_claims_and_pods(user, claims=range(3))
    await suspend(user)
    error, is_list = respond_with_status(503, "ServiceUnavailable"), matching(path="/persistentvolumeclaims$")
    outage = inject(cluster.net, KUBE_FOR_HOOKS, error, lambda scope: is_list(scope) and len(outage.requests) < 3)
    await delete_and_resume(user)
    assert (len(outage.requests), await ordinals(user)) == (3, range(3))


async def test_scaling_is_no_drift_if_the_manifest_has_no_replicas(user) -> None:
    await deploy(user, "app", DB_WITHOUT_REPLICAS, annotations={"drift": "correct"})
    await scale(user, "statefulsets", "db", replicas=3)
    before = (await user.inventory_entry("db"))["lastAppliedAt"]
    await user.clock.sleep(700)  # longer than the default requeue interval
    assert (await user.inventory_entry("db"))["lastAppliedAt"] == before


async def test_an_autoscaler_outside_the_manifests_keeps_the_recorded_replicas_of_a_replacement(user) -> None:
    await deploy(user, "app", database_stateful_set(replicas=1))
    await user.apply(autoscaler("db", "StatefulSet"))
    await scale(user, "statefulsets", "db", replicas=3)
    await reapply(user, "app")
    await suspend(user)
    await delete_and_resume(user)
    assert await ordinals(user) == range(3)


async def test_pvcs_that_the_operator_may_not_list_are_retained_until_surplus_pods_are_gone(user) -> None:
    async def when_scaled() -> str:
        return (await spec_of(user))["persistentVolumeClaimRetentionPolicy"]["whenScaled"]

    await user.apply(role("narrow", "default", rule("statefulsets", group="apps")), binding("narrow", "default"))
    await deploy(user, "app", db(replicas=1), serviceAccountName="narrow")
    await scale(user, "statefulsets", "db", replicas=3)
    await reapply(user, "app")
    assert await when_scaled() == "Delete"
    await suspend(user)
    await delete_and_resume(user)
    await user.until_status("Ready")
    assert (await ordinals(user), await when_scaled()) == (range(3), "Retain")
    await user.set_status("StatefulSet", "db", replicas=4)  # one surplus Pod
    await user.annotate("Component", "app", {RECONCILE_AT: "again"})  # any new value requests a reapply
    await user.until_status("Processing", "keeps whenScaled: Retain")
    assert await when_scaled() == "Retain"


@pytest.mark.parametrize("policy", ["Recreate", "Replace", "SsaOverride"])
async def test_no_update_policy_resets_replicas_that_the_manifest_lacks(user, policy) -> None:
    await deploy(user, "app", db(replicas=2), updatePolicy=policy)
    await user.client.patch(
        f"{STATEFUL_SET_PATH}?fieldManager=kubectl-edit", json={"spec": {"replicas": 3}}, headers=MERGE_PATCH_HEADERS
    )
    await create_claims_and_pods(user, claims=(0, 1, 2, 7))
    await change_manifests(user, "app", database_stateful_set(minReadySeconds=1, **DELETE_WHEN_SCALED))  # any edit
    assert await ordinals(user) == range(3)


async def test_removing_an_autoscaler_or_upgrading_after_a_rollback_does_not_scale_down(user) -> None:
    await deploy(user, "app", db(replicas=2), **WITH_QUICK_ROLLBACK)
    await change_manifests(user, "app", db(replicas=3), autoscaler("db", "StatefulSet"))
    await scale(user, "statefulsets", "db", replicas=5)
    await change_manifests(user, "app", db(replicas=3, minReadySeconds=1), autoscaler("db", "StatefulSet"))
    # `text` is expected in the message of the Component, once the new revision is Ready.
    await change_manifests(user, "app", db(replicas=3, minReadySeconds=2), text="keeps its 5 replicas")
    await change_manifests(user, "app", db(replicas=4), text="keeps its 5 replicas")
    await roll_back(user, revision=4)
    await change_manifests(user, "app", db(replicas=3, minReadySeconds=3), text="keeps its 5 replicas")
    await change_manifests(user, "app", db(replicas=2))
    assert await ordinals(user) == range(2)
    await roll_back(user, (await user.status())["history"][-2]["revision"])  # the revision before the current one
    await change_manifests(user, "app", db(replicas=2, minReadySeconds=4), text="keeps its 3 replicas")


async def test_a_rollback_keeps_the_first_ordinal(user) -> None:
    await deploy(user, "app", db(replicas=2, start=2), **WITH_QUICK_ROLLBACK)
    await change_manifests(user, "app", db(replicas=2))
    assert "keeps 0 in spec.ordinals.start" in await Commands(user)("component rollback app --dry-run")
    assert "keeps 0 in spec.ordinals.start" in await roll_back(user)  # to revision 1
    assert await ordinals(user) == range(2)
    await user.patch("StatefulSet", "db", {"spec": {"ordinals": {"start": 1}}})
    await change_manifests(user, "app", db(replicas=2, minReadySeconds=1), text="keeps 1 in spec.ordinals.start")


@pytest.mark.quick
async def test_a_rollback_during_a_re_creation_for_larger_volumes_keeps_replicas_and_size(user) -> None:
    await deploy(user, "app", db(replicas=2), **WITH_QUICK_ROLLBACK)
    await change_manifests(user, "app", db(replicas=4))
    await create_claims_and_pods(user, claims=range(4))
    await user.patch("StatefulSet", "db", {"metadata": {"finalizers": ["example.org/hold"]}})
    await user.set_manifests(db(replicas=4, size="2Gi"))
    await user.until_live("StatefulSet", "db", lambda live: "deletionTimestamp" in live["metadata"])
    await user.restart_hooks(mode="observe")  # the operator must not create the successor yet
    await user.patch("StatefulSet", "db", {"metadata": {"finalizers": None}})
    printed = await Commands(user)("component rollback app --to-revision 1 --dry-run")
    for text in ("create StatefulSet default/db", "keeps its 4 replicas", "keeps the size 2Gi of data"):
        assert text in " ".join(printed.split())
    await user.annotate("Component", "app", {ROLLBACK: "1"})  # requests a rollback to revision 1
    await user.restart_hooks()
    await user.until_status("Pending/RolledBack", "keeps its 4 replicas")
    spec = await spec_of(user)
    assert (spec["replicas"], size_of(spec["volumeClaimTemplates"][0])) == (4, "2Gi")


@pytest.mark.parametrize("claims", [range(3), ()], ids=["PVCs remain", "PVCs are deleted"])
async def test_a_recreated_stateful_set_keeps_its_volume_size_while_its_pvcs_exist(user, claims) -> None:
    await deploy(user, "app", db(replicas=1, size="2Gi"))
    await create_claims_and_pods(user, claims, size="2Gi")
    await change_manifests(user, "app", db(replicas=1), state="Error", text="cannot shrink")
    await suspend(user)
    assert (await user.client.request("DELETE", STATEFUL_SET_PATH, json={"propagationPolicy": "Orphan"})).is_success
    output = await plan(user, component("app", suspend=False))
    assert (output.says("keeps its 3 replicas"), output.says("keeps the size 2Gi")) == (bool(claims),) * 2
    await user.patch("Component", "app", {"spec": {"suspend": False}})
    await user.until_status("Ready")
    assert size_of((await spec_of(user))["volumeClaimTemplates"][0]) == ("2Gi" if claims else "1Gi")


async def test_sizes_and_crd_versions_that_a_rollback_has_kept_do_not_fail_the_next_reapply(user) -> None:
    def manifests(size: str, *versions: str) -> list[str]:
        crd = yaml.safe_load(crd_manifest(WIDGET_GROUP))
        first = crd["spec"]["versions"][0]
        crd["spec"]["versions"] = [first | {"name": name, "storage": name == versions[-1]} for name in versions]
        return [db(replicas=1, size=size), manifest(PVC, "logs", spec=claim_spec(size)), yaml.safe_dump(crd)]

    await deploy(user, "app", *manifests("1Gi", "v1"), **WITH_QUICK_ROLLBACK)
    await change_manifests(user, "app", *manifests("2048Mi", "v1", "v2"))
    await roll_back(user)
    await change_manifests(
        user, "app", *manifests("1Gi", "v1"), manifest("Secret", "new"), text="keeps the size 2Gi of data"
    )
    before = await live_uid(user, "StatefulSet", "db")
    await reapply(user, "app")
    assert (size_of(await user.live(PVC, "logs")), await live_uid(user, "StatefulSet", "db")) == ("2Gi", before)
    crd = await user.live("CustomResourceDefinition", f"widgets.{WIDGET_GROUP}", namespace="")
    assert len(crd["spec"]["versions"]) == 2

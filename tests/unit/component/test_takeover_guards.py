"""A takeover from Helm runs no install hook, and changes nothing without a confirmation."""

import gzip
import json
from base64 import b64encode
from types import SimpleNamespace

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.parsing.documents import merge_values
from hooks.component.controllers.takeover.check import check_takeover
from hooks.component.controllers.takeover.helm_release import find_release, is_installed, read_release_objects
from hooks.component.controllers.takeover.replaced import Loss
from hooks.component.engine.act.rollout import NewDependents
from hooks.component.engine.decide.fields.managed_fields import RELEASE_NAME
from hooks.component.model.names import CONFIRM, HOOK
from hooks.component.model.owners import owner_id
from hooks.component.model.status import OperationStage
from hooks.component.render.process import RenderResult
from tests.support.rendering import chart, in_folder
from tests.unit.component.desired.installation import Installation
from tests.unit.component.engine.deletions import OTHER, OURS, component, live, record
from tests.unit.component.engine.manifests import config_map, manifest, valid_dependents
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, SERVED, UNAVAILABLE, PreparedCluster
from tests.unit.component.stores.prepared_stores import operation, secret

OF_RELEASE = {RELEASE_NAME: "app"}
SAME = config_map(data={"text": "old"})
CHANGED = config_map(data={"text": "new"})
UNCHANGED_RELEASE = operation(takeover={"offset": 0})
LOSS = Loss(Key("helm.toolkit.fluxcd.io", "HelmRelease", "home", "app"), "leave out an object")


class HelmCluster(PreparedCluster):
    """Also has dry runs, and finds Helm's records, whose selector has two labels."""

    async def try_apply(self, resource, obj):
        return self.respond("try", merge_values(self.objects[Key.of(obj)], obj))

    try_replace = try_apply

    async def list(self, resource, selector="", **query):
        return await super().list(resource, selector=selector.removeprefix("owner=helm,"), **query)


def from_helm(text="old", **metadata):
    managed = [{"manager": "helm", "operation": "Update", "apiVersion": "v1", "fieldsV1": {}}]
    return live("ConfigMap", "a", OF_RELEASE, owner=None, managedFields=managed, **metadata) | {"data": {"text": text}}


async def take_over(*manifests, objects=None, owner=None, inputs="inputs", losses=(), failure=None):
    """Returns the outcome that ends the pass, or the Component with which it continues."""
    cluster = HelmCluster(*objects or [from_helm()], failures={"try": failure})
    dependents = {dependent.key: dependent for dependent in valid_dependents(*manifests, cluster=SERVED)}
    existing = NewDependents(dependents, cluster.objects, OURS, SERVED)
    rendered = RenderResult(list(manifests), inputs=inputs, crds=())
    rollout = SimpleNamespace(client=cluster)
    return await check_takeover(owner or component(), UNCHANGED_RELEASE, rendered, existing, rollout, list(losses))


async def test_a_takeover_without_differences_continues_and_does_not_run_an_expired_job_again():
    job = manifest("Job", "migrate", "batch/v1", spec={"ttlSecondsAfterFinished": 0})
    continued = await take_over(SAME, job)
    assert [(item.name, item.phase) for item in continued.status.inventory] == [("migrate", "Completed")]


@pytest.mark.parametrize(
    ("manifests", "situation"),
    [
        ([CHANGED], {}),
        ([CHANGED], {"owner": component(record(live("Secret")))}),
        ([SAME, config_map("b")], {}),
        ([SAME, config_map("b", data={"a": "b"})], {"objects": [from_helm(), live("ConfigMap", "b", owner=None)]}),
        ([merge_values(SAME, {"metadata": {"labels": {"a": "b"}}})], {}),
        ([SAME], {"losses": [LOSS]}),
        ([SAME], {"failure": FORBIDDEN}),
    ],
    ids=["changed", "added-later", "created", "unmarked", "labelled", "lost", "refused"],
)
async def test_each_difference_needs_a_confirmation(manifests, situation):
    assert (await take_over(*manifests, **situation)).takeover_token


@pytest.mark.parametrize("failure", [UNAVAILABLE, Stale("changed")])
async def test_a_failed_dry_run_does_not_show_that_nothing_changes(failure):
    with pytest.raises(RequestFailed):
        await take_over(SAME, failure=failure)


@pytest.mark.parametrize(
    "change",
    [{"inputs": "other"}, {"losses": [LOSS]}, {"objects": [from_helm("edited")]}, {"objects": [from_helm(uid="new")]}],
)
async def test_a_confirmation_starts_an_upgrade_only_in_the_state_for_which_it_was_given(change):
    blocked = await take_over(CHANGED)
    confirmed = component(annotations={CONFIRM: blocked.takeover_token})
    assert (await take_over(CHANGED, owner=confirmed)).changes.operation.stage is OperationStage.PRE_HOOKS
    assert (await take_over(CHANGED, owner=confirmed, **change)).takeover_token


def helm_record(revision, state, stored_in="home", target="home", **fields):
    content = {"info": {}, "namespace": target, "manifest": json.dumps(SAME), **fields}
    packed = b64encode(gzip.compress(json.dumps(content).encode()))
    stored = secret(f"app.v{revision}", {"release": packed}, namespace=stored_in)
    stored["metadata"]["labels"] = {"name": "app", "version": str(revision), "status": state}
    return stored


@pytest.mark.parametrize(
    ("states", "installed"),
    [
        (["deployed"], True),
        (["superseded", "failed"], True),
        (["failed"], False),
        (["superseded", "uninstalled"], False),
    ],
)
async def test_a_release_is_installed_from_its_first_success_until_it_is_uninstalled(states, installed):
    cluster = HelmCluster(*(helm_record(revision, state) for revision, state in enumerate(states, start=1)))
    release = await find_release("app", ["home"], chart(), cluster)
    assert release.installed == installed
    assert release.values is None, "an unreadable chart does not count as the same"
    assert not release.other_chart, "an unreadable chart does not switch the comparison off"


@pytest.mark.parametrize(("target", "expected"), [("home", [Key.of(from_helm())]), ("away", [])])
async def test_a_release_of_the_same_name_for_another_namespace_is_ignored(target, expected):
    cluster = HelmCluster(helm_record(1, "deployed", "flux", target))
    assert await read_release_objects("app", ["home", "flux"], cluster) == expected


WITH_WORKLOAD = valid_dependents(*map(config_map, "abc"), manifest("Deployment", "a", "apps/v1"))


@pytest.mark.parametrize(
    ("obj", "installed"),
    [
        (from_helm(), True),
        (live("Deployment"), True),
        (live("Deployment", owner=owner_id("former-cluster", "home", "app")), True),
        (live("Deployment", owner=OTHER), False),
        (live("Deployment", deleting=True), False),
        (live("Deployment", "a", {HOOK: "pre-install"}), False),
        (live("ConfigMap"), False),
    ],
)
async def test_without_a_record_the_objects_show_whether_a_chart_is_installed(obj, installed):
    assert await is_installed(WITH_WORKLOAD, "app", OURS, HelmCluster(obj)) == installed


async def test_an_outage_does_not_show_that_a_chart_is_not_installed():
    cluster = HelmCluster(failures={"list Secret": UNAVAILABLE, "get Deployment": UNAVAILABLE})
    with pytest.raises(RequestFailed):
        await find_release("app", ["home"], chart(), cluster)
    with pytest.raises(RequestFailed):
        await is_installed(WITH_WORKLOAD, "app", OURS, cluster)


FILES = chart(a=json.dumps(SAME))
RECORDED_CHART = {
    "metadata": json.loads(FILES["Chart.yaml"]),
    "templates": [{"name": "templates/a.yaml", "data": b64encode(FILES["templates/a.yaml"].encode()).decode()}],
    "files": [],
    "values": {},
}


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([helm_record(1, "deployed", chart=RECORDED_CHART)], ("Upgrade", "Done")),
        ([helm_record(1, "deployed", chart=RECORDED_CHART, config={"a": 1})], ("Upgrade", "PreHooks")),
        ([helm_record(1, "superseded"), helm_record(2, "failed", chart=RECORDED_CHART)], ("Upgrade", "PreHooks")),
        ([from_helm()], ("Upgrade", "PreHooks")),
        ([helm_record(1, "failed"), from_helm()], ("Install", "PreHooks")),
    ],
    ids=["unchanged", "other-values", "failed-upgrade", "no-record", "failed-install"],
)
async def test_the_first_operation_for_an_installed_chart_is_an_upgrade(objects, expected):
    app = Installation(name="app", path="charts/shop")
    app.metadata["name"] = "another-name"
    app.target = app.target._replace(client=HelmCluster(*objects))
    desired = await app.render(in_folder("charts/shop", FILES))
    assert (desired.operation.type, desired.operation.stage) == expected
    assert bool(desired.operation.takeover) == ("Upgrade" in expected)

"""Tests the migration from SAP's operator: our operator first only observes, then takes over, and can hand back.

A *forecast* is an Event of the mode `observe` that says what the operator would do. An unchanged Component gets one
every `FORECAST_INTERVAL`. The recorded Component is at revision 2. `sap.DEPENDENTS` has its objects' kinds by name.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.cli.commands.finalizers import process_finalizers
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.output.formatting import print_message
from hooks.component.controllers.sap_takeover import FORECAST_INTERVAL
from hooks.component.engine.conversion.sap_digest import sap_digest
from hooks.component.model.component import read_component
from hooks.component.model.gojson import checksum
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.resources import BLUEPRINT_VERSION
from hooks.component.sources.flux import FluxSource, read_version
from hooks.component.sources.secrets import read_secrets
from tests.component.takeover.observing import observing_saps_component
from tests.support import sap
from tests.support.artifacts import ArtifactServer, pack
from tests.support.component.running import ComponentSystem
from tests.support.component.scenarios_rendering import until_rendered_text
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, config_map_template
from tests.support.types import Object

APP = ("Component", "app")


async def leave_observe_mode(cluster: ComponentSystem) -> None:
    await cluster.restart_hooks()  # with the default settings
    cluster.requests.clear()
    await asyncio.sleep(60)


def written_names(cluster: ComponentSystem) -> set[str]:
    """Returns the last path segment of each write of the operator, except for its Leases, Events and own Secrets.

    The labels of its inputs do not count either.
    """
    paths = {path for method, path in cluster.requests if method != "GET" and "/events" not in path}
    own_parts = ("/component-release-", "/leases/", "/components/", "/blueprints/", "/secrets/values")
    paths = {path for path in paths if not any(part in path for part in own_parts)}
    return {path.rpartition("/")[2] for path in paths} - {"secrets", "namespaces", "leases"}


def inventory_entry(component: Object, name: str) -> Object:
    return next(item for item in component["status"]["inventory"] if item["name"] == name)


async def hand_back(cluster: ComponentSystem) -> int:
    """Gives the finalizers back to SAP's operator, prints the result, and returns the exit code."""
    problem = await process_finalizers(CommandClient(cluster.client, cluster.clock), remove=False, hand_back=True)
    print_message(problem)
    return int(bool(problem))


@pytest.mark.core
async def test_the_takeover_writes_no_dependent_and_a_reapply_changes_nothing() -> None:
    async with observing_saps_component() as (cluster, user):
        before, status = await sap.dependents(user), await user.status()
        assert (await sap.forecasts(user))[-1] == "Would change nothing"
        await leave_observe_mode(cluster)
        assert written_names(cluster) == set()
        await asyncio.sleep(4000)  # longer than the reapply interval of one hour
        assert written_names(cluster) == set(sap.DEPENDENTS) - {"post-upgrade"}  # all objects but the hook Job
        assert await sap.dependents(user) == before
        after = await user.status()
        for field in ("state", "revision", "processingDigest", "lastProcessingDigest", "sourceRef"):
            assert after[field] == status[field]
        assert {item["digest"] for item in after["inventory"]} == {item["digest"] for item in status["inventory"]}


async def test_a_change_after_the_takeover_writes_only_the_affected_objects() -> None:
    async with observing_saps_component() as (cluster, user):
        await leave_observe_mode(cluster)
        await user.apply(secret("values", values="text: new"))
        await user.until_ready(revision=3, within=800)  # the next regular pass reads the Secret
        assert written_names(cluster) == {"shown", "web", "jobs", "pre-upgrade", "post-upgrade"}  # `jobs`: a POST
        labels = (await user.live("Deployment", "web"))["spec"]["template"]["metadata"]["labels"]
        assert labels == {"heritage": SAP_OPERATOR_NAME, "revision": "3"}
        await user.patch(*APP, {"spec": {"values": {"fixed": "two"}}})
        await user.until_live("ConfigMap", "fixed", lambda live: live["data"]["text"] == "two")


@pytest.mark.parametrize("is_taken_over", [False, True])
@pytest.mark.parametrize(("text", "state"), [("hello${UNSET}", "Ready"), ("new${UNSET}", "Error")])
async def test_damaged_text_is_kept_if_saps_operator_has_applied_it(is_taken_over, text, state) -> None:
    async with observing_saps_component() as (cluster, user):
        if is_taken_over:
            await leave_observe_mode(cluster)
        await user.patch(*APP, {"spec": {"values": {"text": text}, "postBuild": {"substitute": {"A": "a"}}}})
        await leave_observe_mode(cluster)
        await user.until_status(state, "UNSET in ConfigMap shown")
        assert (await user.live("ConfigMap", "shown"))["data"]["text"] == "hello"


async def test_the_digests_of_saps_operator_are_kept_if_the_first_pass_fails() -> None:
    async with observing_saps_component() as (cluster, user):
        await user.delete("Secret", "values")
        await leave_observe_mode(cluster)
        await user.until_status("Pending")
        await user.apply(secret("values", values="text: hello"))
        await user.until_ready(revision=2)
        assert written_names(cluster) == set()


async def test_a_change_in_observe_mode_is_forecast_and_applied_after_the_takeover() -> None:
    async with observing_saps_component() as (cluster, user):
        before = await sap.dependents(user), await user.status(), await cluster.list(BLUEPRINT_VERSION)
        await user.patch(
            "Blueprint", "app", {"spec": {"files": {"templates/texts.yaml": config_map("shown", text="b")}}}
        )
        await asyncio.sleep(FORECAST_INTERVAL + 30)
        (text,) = (forecast for forecast in await sap.forecasts(user) if "start revision 3" in forecast)
        assert "; run the hooks Job default/pre-upgrade, Job default/post-upgrade; delete ConfigMap default/fix" in text
        assert "; update ConfigMap default/shown" in text
        assert (await sap.dependents(user), await user.status(), await cluster.list(BLUEPRINT_VERSION)) == before
        await leave_observe_mode(cluster)
        await until_rendered_text(user, "b")


async def test_the_forecast_names_a_drifted_object_and_does_not_correct_it() -> None:
    async with observing_saps_component() as (_, user):
        await user.patch("ConfigMap", "shown", {"data": {"text": "other"}})
        await asyncio.sleep(FORECAST_INTERVAL + 30)
        assert "Would at the next reapply change ConfigMap default/shown" in await sap.forecasts(user)
        assert (await user.live("ConfigMap", "shown"))["data"] == {"text": "other"}


async def test_a_rollout_in_progress_with_the_older_status_values_of_saps_operator_finishes() -> None:
    def edit(component: Object) -> None:
        component["status"]["state"] = "Pending"
        component["status"]["conditions"][0] |= {"status": "Unknown", "reason": "Reytrying"}  # misspelt on purpose
        inventory_entry(component, "post-upgrade").update(phase="Creating", updatePolicy="recreate")
        inventory_entry(component, "shown").update(phase="Updating", status="", deletePolicy="")

    async with observing_saps_component(edit) as (cluster, user):
        await leave_observe_mode(cluster)
        await user.until_ready(revision=2)
        assert written_names(cluster) == {"shown"}


@pytest.mark.quick
@pytest.mark.parametrize(
    ("status", "is_trusted"),
    [({}, True), ({"state": "Pending"}, False), ({"state": "Error", "processingSince": "2026-01-01T00:00:00Z"}, True)],
)
def test_an_inventory_that_may_be_of_an_older_version_is_not_trusted(status: Object, is_trusted: bool) -> None:
    raw = sap.recorded(*APP)
    raw["status"] |= {**status, "inventory": [inventory_entry(raw, "shown")]}
    assert bool(read_component(raw).status.inventory[0].standsFor) == is_trusted  # marks a digest of SAP's operator


@pytest.mark.sample(1)
@pytest.mark.parametrize(("changes", "revision"), [({"lastProcessingDigest": "old"}, 3), ({"revision": 0}, 1)])
async def test_the_revision_is_the_one_that_saps_operator_would_use(changes: Object, revision: int) -> None:
    """`changes` edits the status of revision 2: its last pass saw another version, or it has no revision yet."""
    async with observing_saps_component(lambda component: component["status"].update(changes)) as (cluster, user):
        await leave_observe_mode(cluster)
        assert (await user.status())["revision"] == revision


@pytest.mark.parametrize("before_takeover", [True, False])
async def test_a_deletion_is_left_to_saps_operator_until_the_takeover(before_takeover: bool) -> None:
    async with observing_saps_component() as (cluster, user):
        if not before_takeover:
            await leave_observe_mode(cluster)
        for kind in ("Component", "Blueprint"):
            await user.delete(kind, "app")
        await asyncio.sleep(60)
        if before_takeover:
            for kind in ("Component", "Blueprint"):
                assert (await user.live(kind, "app"))["metadata"]["finalizers"] == [SAP_OPERATOR_NAME]
            assert await sap.dependents(user)
            assert await cluster.list(BLUEPRINT_VERSION)
            await leave_observe_mode(cluster)
            await user.until_gone("Component", "app")  # it has no data, so its missing Lease raises no question
        for name, kind in (*sap.DEPENDENTS.items(), ("app", "Component"), ("app", "Blueprint")):
            assert (await user.get(kind, name) is None) == (name != "post-upgrade")  # the Job of a hook is kept


async def test_a_deletion_waits_in_observe_mode_if_saps_operator_would_not_finish_it(cluster, user, capsys) -> None:
    await user.install(config_map("one"))
    cluster.start_hooks(mode="observe")
    await user.delete(*APP)
    await asyncio.sleep(60)
    assert "Would delete ConfigMap default/one" in await sap.forecasts(user)
    assert await hand_back(cluster) == 1  # the exit code
    printed = capsys.readouterr().out
    assert "being deleted, and cannot get another finalizer: component default/app" in printed
    assert "handed back" not in printed
    await leave_observe_mode(cluster)
    assert await user.get("ConfigMap", "one") is None


async def test_a_component_that_saps_operator_never_takes_back_is_still_reconciled(cluster, user) -> None:
    await user.install_files(chart(a=config_map_template("cat .Release.Service .Release.Revision")))
    await asyncio.sleep(5)
    assert await hand_back(cluster) == 0
    assert SAP_OPERATOR_NAME in (await user.live(*APP))["metadata"]["finalizers"]
    await user.patch(*APP, {"spec": {"name": "other"}})
    await until_rendered_text(user, "Helm 2")  # `.Release.Service` and `.Release.Revision`


async def test_removing_the_finalizers_also_removes_the_finalizer_of_saps_operator() -> None:
    async with observing_saps_component() as (cluster, user):
        assert not await process_finalizers(CommandClient(cluster.client, cluster.clock), remove=True)
        assert SAP_OPERATOR_NAME not in (await user.live(*APP))["metadata"].get("finalizers", ())


async def test_a_component_with_all_fields_has_the_digest_that_saps_operator_gives_it() -> None:
    parsed = read_component(raw := sap.recorded("Component", "odd"))  # the recorded Component with all fields
    async with observing_saps_component() as (cluster, _):
        secrets = await read_secrets("default", parsed.spec, cluster.objects)
    references = {
        "source": parsed.status.sourceRef.digest,
        "spec.kubeConfig": checksum(b"text: hello"),  # the content of the Secret that it names
        **secrets.digests,
    }
    assert sap_digest(raw, references) == raw["status"]["processingDigest"]


async def test_an_archive_that_saps_operator_fetched_from_another_url_starts_no_revision() -> None:
    def edit(component: Object) -> None:
        component["spec"]["sourceRef"] = {"httpRepository": {"url": "http://artifacts.test/a"}}
        source = {"digest": "theirs", "artifact": {"url": "http://mirror.test/a", "digest": "1", "revision": "1"}}
        digest = sap_digest(component, {"source": "theirs", "spec.valuesFrom[0]": checksum(b"text: hello")})
        component["status"].update(sourceRef=source, processingDigest=digest, lastProcessingDigest=digest)

    async with observing_saps_component(edit) as (cluster, user):
        server, archive = ArtifactServer(cluster.net), pack(sap.recorded("Blueprint", "app")["spec"]["files"])
        server.put("/a", archive, etag="1")
        await leave_observe_mode(cluster)
        await user.until_ready(revision=2)
        assert written_names(cluster) == set()
        server.put("/a", archive, etag="2")
        await user.until_ready(revision=3)


def test_a_source_of_flux_has_the_digest_that_saps_operator_gives_it() -> None:
    ready = {"type": "Ready", "status": "True", "observedGeneration": 1}
    status = {"conditions": [ready], "artifact": {"url": "a", "digest": "b", "revision": "c"}}
    live = {"metadata": {"uid": "u", "generation": 1}, "status": status}
    # The digest covers UID, generation, annotations, and URL, digest and revision of the artifact.
    found = read_version(FluxSource(namespace="", name="", kind=""), live)
    assert found.digest == checksum(b'["u",1,null,"a","b","c"]')

"""Tests a new Component that finds its chart installed by Helm. tests/e2e has the same with the real Helm."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.model.names import CONFIRM, OWNER_ID
from tests.support.component.app import confirm_as_advised, deployment
from tests.support.component.flux_objects import installed_by_flux
from tests.support.component.helm_releases import HELM_CHART, INSTALLED_CONFIG_MAP, apply_as_helm, release_secret
from tests.support.component.runs import with_helm_annotations
from tests.support.component.scenarios_rendering import until_rendered_text
from tests.support.component.user import component, config_map, secret
from tests.support.rendering import chart

PASSWORD_TEMPLATE = """{{ $password := randAlphaNum 7 }}
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: {{ $password }}, url: "db:{{ $password }}"}
"""


@pytest.mark.parametrize(
    # Helm's release Secrets (its records), the Component's value `n`, whether the takeover needs a confirmation,
    # the rendered "REVISION IS_INSTALL N", and the hook Jobs that run
    ("records", "n", "needs_confirmation", "text", "hooks"),
    [
        pytest.param([release_secret(1, "deployed")], 1, False, "1 false 1", [], marks=pytest.mark.quick),
        ([release_secret(revision=9, state="superseded"), release_secret(10, "deployed")], 1, False, "10 false 1", []),
        ([release_secret(revision=3, state="deployed")], 2, True, "4 false 2", ["upgrade"]),
        ([release_secret(3, "deployed")], 1, True, "4 false 1", ["upgrade"]),  # somebody has edited the live object
        ([release_secret(3, "deployed", HELM_CHART | {"templates/a.yaml": ""})], 1, False, "4 false 1", ["upgrade"]),
        (
            [release_secret(3, "deployed", HELM_CHART | {"Chart.yaml": "{version: 0.1.1}"})],
            1,
            False,
            "4 false 1",
            ["upgrade"],
        ),
        ([release_secret(3, "deployed", HELM_CHART | {"values.yaml": "tag: 1"})], 1, False, "4 false 1", ["upgrade"]),
        ([release_secret(3, "deployed"), release_secret(4, "failed")], 1, True, "5 false 1", ["upgrade"]),
        # A damaged record.
        ([release_secret(3, "deployed") | {"data": {"release": "AAAA"}}], 1, True, "4 false 1", ["upgrade"]),
        ([], 1, True, "2 false 1", ["upgrade"]),
        ([release_secret(revision=1, state="failed")], 1, True, "1 true 1", ["install", "install"]),
        (
            [release_secret(revision=1, state="superseded"), release_secret(revision=2, state="uninstalled")],
            1,
            True,
            "1 true 1",
            ["install", "install"],
        ),
    ],
)
async def test_the_first_operation_continues_the_release(
    user, runs, records, n, needs_confirmation, text, hooks
) -> None:
    await apply_as_helm(user, config_map("shown", text="before" if hooks else text), *records)
    await user.deploy_files(HELM_CHART, values={"n": n})  # has the ConfigMap `shown`, and two hook Jobs
    if needs_confirmation:
        message = await user.until_status("Error/TakeoverBlocked", "change ConfigMap default/shown in data.text")
        # The fixture `runs` records Jobs and Pods. take_started names those that have started since its last call.
        assert (runs.take_started(), (await user.live("ConfigMap", "shown"))["data"]) == ([], {"text": "before"})
        await confirm_as_advised(user, message)  # sets the annotation that the message names
    await user.until_ready(revision=2 if needs_confirmation else 1)  # a confirmation starts a new revision
    await until_rendered_text(user, text, within=0)
    assert runs.take_started() == hooks
    await user.deploy_files(HELM_CHART, values={"n": 7})
    next_revision = 3 if "install" in hooks else int(text.partition(" ")[0]) + 1  # the confirmation was revision 2
    await until_rendered_text(user, f"{next_revision} false 7")
    assert runs.take_started() == ["upgrade"]


async def test_install_hooks_run_despite_a_kept_object_and_another_namespaces_release(user, runs) -> None:
    kept = with_helm_annotations(config_map("kept"), resource_policy="keep")
    await apply_as_helm(user, kept, release_secret(revision=1, state="deployed", namespace="other"))
    await user.install_files(HELM_CHART | chart(kept=kept), values={"n": 1})
    assert runs.take_started() == ["install", "install"]  # that Job is both a pre-install and a post-install hook


async def test_a_component_that_is_created_again_over_its_objects_runs_no_install_hook(user, runs) -> None:
    for _ in range(2):
        await user.install_files(HELM_CHART | chart(web=deployment("web", ready_after="0s")), deletePolicy="Orphan")
        await user.remove()  # deletes the Component and its Blueprint
    assert runs.take_started() == ["install", "install", "upgrade"]


async def install_password_with_helm(user, files: dict) -> dict:
    """Creates revision 1 as Helm leaves it, with the ConfigMap of HELM_CHART. Returns the Secret with the password."""
    generated = secret("db", password="example", url="db:example")
    await apply_as_helm(user, generated, INSTALLED_CONFIG_MAP, release_secret(1, "deployed", files))
    return generated


@pytest.mark.quick
async def test_generated_passwords_are_kept_also_after_an_upgrade(user) -> None:
    files = HELM_CHART | chart(db=PASSWORD_TEMPLATE)
    before = await install_password_with_helm(user, files)
    for revision in (1, 2):
        await user.install_files(files, as_revision=revision, values={"n": revision})
        assert (await user.live("Secret", "db"))["data"] == before["data"]
        await user.restart_hooks()


async def test_a_deleted_secret_returns_with_helms_password(user) -> None:
    files = HELM_CHART | chart(db=PASSWORD_TEMPLATE)
    before = await install_password_with_helm(user, files)
    await user.install_files(files, values={"n": 1})
    await user.delete("Secret", "db")
    await user.install_files(files, as_revision=2, values={"n": 2})
    assert (await user.live("Secret", "db"))["data"] == before["data"]


async def test_a_restore_with_the_fingerprint_does_not_overwrite_helms_password(user) -> None:
    files = HELM_CHART | chart(db=PASSWORD_TEMPLATE)
    before = await install_password_with_helm(user, files)
    await user.install_files(files, values={"n": 1}, deletePolicy="Orphan")
    restored = component("app", values={"n": 1})
    restored["metadata"]["annotations"] = {CONFIRM: f"restored:{(await user.status())['keyFingerprint']}"}
    await user.delete_and_wait("Component", "app")
    await user.delete("Secret", release_secret(1, "deployed", files)["metadata"]["name"])
    await user.apply(restored)
    await user.clock.sleep(30)
    assert (await user.live("Secret", "db"))["data"] == before["data"]
    await user.until_status("Ready")


async def test_a_late_fingerprint_does_not_overwrite_helms_password(user) -> None:
    files = HELM_CHART | chart(db=PASSWORD_TEMPLATE)
    await user.install_files(files)
    earlier_fingerprint = (await user.status())["keyFingerprint"]
    await user.delete_and_wait("Component", "app")
    before = await install_password_with_helm(user, files)
    await user.install_files(files, values={"n": 1})
    await user.annotate("Component", "app", {CONFIRM: f"restored:{earlier_fingerprint}"})
    await user.until_ready(revision=2)
    assert (await user.live("Secret", "db"))["data"] == before["data"]


async def test_passwords_are_kept_also_if_helm_has_managed_the_objects_in_between(user) -> None:
    files = HELM_CHART | chart(db=PASSWORD_TEMPLATE)
    await user.install_files(files, values={"n": 1}, deletePolicy="Orphan")
    await user.remove()
    before = await install_password_with_helm(user, files)
    await user.install_files(files, values={"n": 1})
    assert (await user.live("Secret", "db"))["data"] == before["data"]


async def test_a_generated_checksum_of_pods_is_not_taken_for_a_password(user) -> None:
    def workload(checksum: str) -> dict:
        item = yaml.safe_load(deployment("web", ready_after="0s"))
        item["spec"]["template"]["metadata"]["annotations"] = {"checksum/secret": checksum}
        return item

    files = HELM_CHART | chart(web=yaml.safe_dump(workload("a{{ randAlpha 9 | sha256sum }}")))
    await apply_as_helm(user, workload("old"), INSTALLED_CONFIG_MAP, release_secret(1, "deployed", files))
    await user.deploy_files(files, values={"n": 1})
    await user.until_status("Error/TakeoverBlocked", "checksum/secret")


async def test_a_generated_value_that_cannot_be_kept_stops_the_takeover(user) -> None:
    """The Secret has only a hash of the password."""
    hashed = PASSWORD_TEMPLATE.replace("password: {{ $password }}, ", "").replace(
        '$password }}"', '$password | sha256sum }}"'
    )
    files = HELM_CHART | chart(db=hashed)
    await apply_as_helm(user, before := secret("db", url="db:example"), release_secret(1, "deployed", files))
    await user.deploy_files(files, values={"n": 1})
    await user.until_status("Error", "pass them to the chart in spec.valuesFrom")
    assert (await user.live("Secret", "db"))["data"] == before["data"]


@pytest.mark.sample(3)
@pytest.mark.parametrize("policy", ["SsaOverride", "SsaMerge"])
@pytest.mark.parametrize("manager", ["helm", "helm-controller", "kustomize-controller"])
async def test_the_fields_of_the_old_manager_can_be_removed(user, manager, policy) -> None:
    two_keys = yaml.safe_load(config_map("a")) | {"data": {"text": "hello", "debug": "true"}}
    await apply_as_helm(user, two_keys, manager=manager)
    await user.install(yaml.safe_dump(two_keys), updatePolicy=policy)
    await user.set_manifests(config_map("a"))
    await user.until_live("ConfigMap", "a", lambda live: live["data"] == {"text": "hello"})


async def test_objects_restored_from_another_cluster_make_the_first_operation_an_upgrade(user, runs) -> None:
    restored = yaml.safe_load(config_map("shown", owner_id="other-cluster/default/app"))
    restored["metadata"]["labels"] = {OWNER_ID: "other"}
    await user.apply(restored)
    await user.install_files(HELM_CHART, adoptionPolicy="Always")
    assert runs.take_started() == ["upgrade"]


async def test_helms_release_secrets_are_found_in_the_storage_namespace_of_the_helm_release(user, runs):
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "records"}})
    stored = release_secret(revision=1, state="deployed")
    stored["metadata"]["namespace"] = "records"
    await apply_as_helm(user, INSTALLED_CONFIG_MAP, stored)
    await installed_by_flux(user, "HelmRelease", storageNamespace="records")  # creates a suspended HelmRelease
    await user.install_files(HELM_CHART, values={"n": 1})
    assert runs.take_started() == []


async def test_helms_password_follows_a_rename_of_its_secret(user) -> None:
    files = HELM_CHART | chart(db=PASSWORD_TEMPLATE)
    before = await install_password_with_helm(user, files)
    await user.install_files(files, values={"n": 1})
    renamed = files | chart(db=PASSWORD_TEMPLATE.replace("name: db", "name: login"))
    await user.install_files(renamed, as_revision=2, values={"n": 1})
    assert (await user.live("Secret", "login"))["data"] == before["data"]

"""A new Component finds its chart installed. tests/e2e has the same with the real Helm."""

from __future__ import annotations

import gzip
import json
from base64 import b64encode

import pytest
import yaml

from hooks.component.model.names import OWNER_ID
from tests.support.component.app import AppUser, confirm, deployment
from tests.support.component.flux_objects import installed_by_flux
from tests.support.component.runs import hook_job, running_with_recorder, with_helm_annotations
from tests.support.component.scenarios_rendering import until_text
from tests.support.component.user import User, config_map, secret
from tests.support.rendering import chart, config_map_template
from tests.support.types import Object

PASSWORD = """{{ $password := randAlphaNum 7 }}
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: {{ $password }}, url: "db:{{ $password }}"}
"""
FILES = chart(
    a=config_map_template("cat .Release.Revision .Release.IsInstall .Values.n"),
    install=hook_job("install", "pre-install,post-install"),
    upgrade=hook_job("upgrade", "pre-upgrade"),
)

SHOWN = config_map("shown", text="1 false 1")


def record(
    revision: int,
    state: str,
    files: Object = FILES,
    namespace: str = "default",
    values: Object | None = None,
    **more: str,
) -> Object:
    packed = [{"name": name, "data": b64encode(text.encode()).decode()} for name, text in files.items() if "/" in name]
    recorded = {
        "metadata": yaml.safe_load(files["Chart.yaml"]),
        "values": yaml.safe_load(files.get("values.yaml", "")),
        "templates": [entry for entry in packed if entry["name"].startswith("templates/")],
        "files": [entry for entry in packed if not entry["name"].startswith(("templates/", "charts/"))],
    }
    content = {
        "namespace": namespace,
        "info": {"last_deployed": "2026-01-01T00:00:00.123456789Z"},
        "chart": recorded,
        "config": values or {"n": 1},
        **more,
    }
    item = secret(
        f"sh.helm.release.v1.app.v{revision}", release=b64encode(gzip.compress(json.dumps(content).encode())).decode()
    )
    item["metadata"]["labels"] = {"owner": "helm", "name": "app", "version": str(revision), "status": state}
    return item


async def as_helm(user: AppUser, *manifests: str | Object, manager: str = "helm") -> None:
    for given in manifests:
        item = yaml.safe_load(given) if isinstance(given, str) else given
        item["metadata"]["annotations"] = item["metadata"].get("annotations", {}) | {"meta.helm.sh/release-name": "app"}
        await User(user.client, user.clock, manager=manager).apply(item)


@pytest.mark.parametrize(
    ("records", "n", "asks", "text", "ran"),
    [
        pytest.param([record(1, "deployed")], 1, False, "1 false 1", [], marks=pytest.mark.quick),
        ([record(9, "superseded"), record(10, "deployed")], 1, False, "10 false 1", []),
        ([record(3, "deployed")], 2, True, "4 false 2", ["upgrade"]),
        ([record(3, "deployed")], 1, True, "4 false 1", ["upgrade"]),  # somebody has edited the live object
        ([record(3, "deployed", FILES | {"templates/a.yaml": ""})], 1, False, "4 false 1", ["upgrade"]),
        ([record(3, "deployed", FILES | {"Chart.yaml": "{version: 0.1.1}"})], 1, False, "4 false 1", ["upgrade"]),
        ([record(3, "deployed", FILES | {"values.yaml": "tag: 1"})], 1, False, "4 false 1", ["upgrade"]),
        ([record(3, "deployed"), record(4, "failed")], 1, True, "5 false 1", ["upgrade"]),
        ([record(3, "deployed") | {"data": {"release": "AAAA"}}], 1, True, "4 false 1", ["upgrade"]),
        ([], 1, True, "2 false 1", ["upgrade"]),
        ([record(1, "failed")], 1, True, "1 true 1", ["install", "install"]),
        ([record(1, "superseded"), record(2, "uninstalled")], 1, True, "1 true 1", ["install", "install"]),
    ],
)
async def test_the_first_operation_continues_the_release(
    records: list, n: int, asks: bool, text: str, ran: list
) -> None:
    async with running_with_recorder() as (user, runs):
        await as_helm(user, config_map("shown", text="before" if ran else text), *records)
        await user.deploy_files(FILES, values={"n": n})
        if asks:
            message = await user.until_status("Error/TakeoverBlocked", "change ConfigMap default/shown in data.text")
            assert (runs.take_started(), (await user.live("ConfigMap", "shown"))["data"]) == ([], {"text": "before"})
            await confirm(user, message)
        await user.until_ready(1 + asks)
        await until_text(user, text, within=0)
        assert runs.take_started() == ran
        await user.deploy_files(FILES, values={"n": 7})
        following = 3 if "install" in ran else int(text.partition(" ")[0]) + 1  # the confirmation was revision 2
        await until_text(user, f"{following} false 7")
        assert runs.take_started() == ["upgrade"]


async def test_a_release_for_another_namespace_and_kept_objects_do_not_count() -> None:
    kept = with_helm_annotations(config_map("kept"), resource_policy="keep")
    async with running_with_recorder() as (user, runs):
        await as_helm(user, kept, record(1, "deployed", namespace="other"))
        await user.deploy_files(FILES | chart(kept=kept), values={"n": 1})
        await user.until_ready()
        assert runs.take_started() == ["install", "install"]


async def test_a_component_that_is_created_again_over_its_objects_runs_no_install_hook() -> None:
    async with running_with_recorder() as (user, runs):
        for _ in range(2):
            await user.deploy_files(FILES | chart(web=deployment("web", ready_after="0s")), deletePolicy="Orphan")
            await user.until_ready()
            await user.remove()
        assert runs.take_started() == ["install", "install", "upgrade"]


@pytest.mark.quick
async def test_generated_passwords_stay_also_after_an_upgrade() -> None:
    files = FILES | chart(db=PASSWORD)
    async with running_with_recorder() as (user, _):
        await as_helm(
            user, before := secret("db", password="example", url="db:example"), SHOWN, record(1, "deployed", files)
        )
        for revision in (1, 2):
            await user.deploy_files(files, values={"n": revision})
            await user.until_ready(revision)
            assert (await user.live("Secret", "db"))["data"] == before["data"]
            await user.restart_hooks()


async def test_passwords_stay_also_if_helm_has_had_the_objects_back() -> None:
    files = FILES | chart(db=PASSWORD)
    async with running_with_recorder() as (user, _):
        await user.deploy_files(files, values={"n": 1}, deletePolicy="Orphan")
        await user.until_ready()
        await user.remove()
        await as_helm(
            user, before := secret("db", password="example", url="db:example"), SHOWN, record(1, "deployed", files)
        )
        await user.deploy_files(files, values={"n": 1})
        await user.until_ready()
        assert (await user.live("Secret", "db"))["data"] == before["data"]


async def test_a_generated_value_that_cannot_be_kept_stops_the_takeover() -> None:
    files = FILES | chart(db=PASSWORD.replace("password: {{ $password }}, ", ""))
    async with running_with_recorder() as (user, _):
        await as_helm(user, before := secret("db", url="db:example"), record(1, "deployed", files))
        await user.deploy_files(files, values={"n": 1})
        await user.until_status("Error", "pass them to the chart in spec.valuesFrom")
        assert (await user.live("Secret", "db"))["data"] == before["data"]


@pytest.mark.parametrize("policy", ["SsaOverride", "SsaMerge"])
@pytest.mark.parametrize("manager", ["helm", "helm-controller", "kustomize-controller"])
async def test_the_fields_of_the_old_manager_can_be_removed(manager: str, policy: str) -> None:
    both = yaml.safe_load(config_map("a")) | {"data": {"text": "hello", "debug": "true"}}
    async with running_with_recorder() as (user, _):
        await as_helm(user, both, manager=manager)
        await user.deploy(yaml.safe_dump(both), updatePolicy=policy)
        await user.until_ready()
        await user.set_manifests(config_map("a"))
        await user.until_live("ConfigMap", "a", lambda live: live["data"] == {"text": "hello"})


async def test_objects_that_were_restored_from_another_cluster_count() -> None:
    restored = yaml.safe_load(config_map("shown", owner_id="other-cluster/default/app"))
    restored["metadata"]["labels"] = {OWNER_ID: "other"}
    async with running_with_recorder() as (user, runs):
        await user.apply(restored)
        await user.deploy_files(FILES, adoptionPolicy="Always")
        await user.until_ready()
        assert runs.take_started() == ["upgrade"]


async def test_the_records_are_found_in_the_storage_namespace_of_the_helm_release():
    async with running_with_recorder() as (user, runs):
        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "records"}})
        stored = record(1, "deployed")
        stored["metadata"]["namespace"] = "records"
        await as_helm(user, SHOWN, stored)
        await installed_by_flux(user, "HelmRelease", storageNamespace="records")
        await user.deploy_files(FILES, values={"n": 1})
        await user.until_ready()
        assert runs.take_started() == []

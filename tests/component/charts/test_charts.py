"""Tests Components that install Helm charts."""

from __future__ import annotations

import asyncio
from base64 import b64decode
from datetime import timedelta
from itertools import cycle

import pytest
import yaml
from cryptography import x509

from hooks.component.model.names import DELETE_POLICY
from tests.support.component.app import deployment, job
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.running import HOOKS
from tests.support.component.runs import wave_patch, with_helm_annotations
from tests.support.component.scenarios_rendering import capabilities_come_from_cluster, until_rendered_text
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, config_map_template


@pytest.mark.component_scenario(22)
async def test_only_a_folder_with_chart_yaml_is_a_chart(user) -> None:
    files = chart(a=config_map_template('hasKey . "Release"'))  # a template `a` that renders this expression
    await user.deploy_files(files)
    await until_rendered_text(user, "true")
    del files["Chart.yaml"]
    await user.deploy_files(files | {".component-config.yaml": ""})  # says that the templates are meant as such
    await until_rendered_text(user, "false")


@pytest.mark.quick
@pytest.mark.component_scenario(23)
async def test_values_are_merged_in_their_order(user) -> None:
    files = chart(a=config_map_template(".Values.m")) | {"values.yaml": "m: {a: 0, b: 0, c: 0, d: 0, l: [0]}"}
    await user.apply(secret("a", values="m: {b: 1, c: 1, d: 1, l: [1, 1]}"))
    await user.apply(secret("b", values="m: {c: 2, d: 2, l: [2]}"))
    await user.deploy_files(files, valuesFrom=[{"name": "a"}, {"name": "b"}], values={"m": {"d": 3}})
    await until_rendered_text(user, "map[a:0 b:1 c:2 d:3 l:[2]]")


@pytest.mark.component_scenario(24, 25)
async def test_the_first_default_key_of_a_values_secret_counts_and_a_change_is_rendered(user) -> None:
    await user.deploy_files(
        chart(a=config_map_template(".Values.key")), valuesFrom=[{"name": "a"}], requeueInterval="30s"
    )
    data = {}
    for key in ("values.yml", "values.yaml", "values"):  # each key takes precedence over those before
        data[key] = f"key: {key}"
        await user.apply(secret("a", **data))
        await until_rendered_text(user, key, within=35)  # one requeue interval
    await user.until_ready(revision=3)


@pytest.mark.component_scenario(26)
async def test_the_release_object_in_templates_has_the_name_and_the_revision_of_the_component(user) -> None:
    files = chart(
        a=config_map_template("cat .Release.Name .Release.Revision .Release.IsInstall .Release.IsUpgrade now.Hour")
    )
    await user.deploy_files(files)
    await asyncio.sleep(3600)
    await until_rendered_text(user, "app 1 true false 8")  # the virtual clock starts at 08:00
    await user.deploy_files(files, name="shop")  # sets spec.name; the Component is still `app`
    await until_rendered_text(user, "shop 2 false true 9")


@pytest.mark.component_scenario(27)
async def test_capabilities_are_those_of_the_cluster(user) -> None:
    await capabilities_come_from_cluster(user)  # asserts the Kubernetes version and the APIs in `.Capabilities`


@pytest.mark.quick
async def test_a_chart_cannot_consent_to_a_loss_for_which_the_component_wants_a_question(user) -> None:
    volume = yaml.safe_load(claim("data"))
    volume["metadata"]["annotations"] = {DELETE_POLICY: "delete"}
    await user.install_files(chart(a=config_map("a"), b=yaml.safe_dump(volume)), profile="recommended-v1")
    await user.deploy_files(chart(a=config_map("a")), profile="recommended-v1")
    await user.until_ready(revision=2)
    assert (await user.status())["unconfirmed"]
    assert "deletionTimestamp" not in (await user.live("PersistentVolumeClaim", "data"))["metadata"]


@pytest.mark.component_scenario(28)
async def test_annotations_of_the_operator_may_come_from_a_chart_and_a_patch_overrides_them(user) -> None:
    files = chart(a=config_map("a", apply_order=2))
    await user.install_files(files)
    assert (await user.inventory_entry("a"))["applyOrder"] == 2
    await user.deploy_files(files, postBuild={"patches": [wave_patch(wave=3, kind="ConfigMap")]})
    await user.until_ready(revision=2)
    assert (await user.inventory_entry("a"))["applyOrder"] == 3


@pytest.mark.core
@pytest.mark.component_scenario(29)
async def test_a_post_install_hook_runs_once(cluster, user) -> None:
    hook = with_helm_annotations(
        job("hook", ready_after="5s"), hook="post-install", hook_weight="5", hook_delete_policy="hook-succeeded"
    )
    files = chart(hook=hook, web=deployment("web"))
    await user.deploy_files(files)
    await user.until_status("Processing", "web")
    assert await user.get("Job", "hook") is None
    await user.mark_deployment_ready("web")
    await user.until_live("Job", "hook")
    await user.until_ready()
    item = await user.inventory_entry("hook")
    # Post-install hooks start at wave 101, plus the weight 5.
    assert (item["phase"], item["applyOrder"], await user.get("Job", "hook")) == ("Completed", 106, None)
    cluster.requests.clear()
    await user.install_files(files, as_revision=2, values={"new": True})
    assert not [path for method, path in cluster.requests if method != "GET" and "/jobs" in path]


@pytest.mark.component_scenario(30)
async def test_an_installation_leaves_out_test_hooks_rollback_hooks_and_unknown_hooks(user) -> None:
    hooks = {name: with_helm_annotations(job(name), hook=name) for name in ("test", "pre-rollback", "crd-install")}
    await user.install_files(chart(a=config_map("a"), **hooks))
    assert [item["name"] for item in (await user.status())["inventory"]] == ["a"]


@pytest.mark.component_scenario(31)
async def test_a_pre_upgrade_hook_runs_before_each_upgrade(user) -> None:
    files = chart(
        hook=with_helm_annotations(job("hook", ready_after="5s"), hook="pre-upgrade"),
        a=config_map_template(".Release.Revision"),
    )
    await user.install_files(files)
    assert await user.get("Job", "hook") is None
    earlier_uids = set()
    for revision in (2, 3):
        await user.deploy_files(files, values={"revision": revision})
        await user.until_live("Job", "hook", lambda live: live["metadata"]["uid"] not in earlier_uids)
        await until_rendered_text(user, str(revision - 1), within=0)
        await user.until_ready(revision)
        earlier_uids.add((await user.live("Job", "hook"))["metadata"]["uid"])


@pytest.mark.quick
@pytest.mark.component_scenario(32)
async def test_objects_with_the_resource_policy_keep_are_never_deleted(user) -> None:
    claims = {name: with_helm_annotations(claim(name), resource_policy="keep") for name in "ab"}
    await user.install_files(chart(**claims))
    assert (await user.inventory_entry("a"))["deletePolicy"] == "Orphan"
    await user.install_files(chart(a=claims["a"]), as_revision=2)
    await user.remove()
    assert all([await user.get("PersistentVolumeClaim", name) for name in claims])


CERTIFICATES = """{{ $ca := genCA "ca" 1 }}
apiVersion: v1
kind: Secret
metadata: {name: tls}
data: {tls.crt: {{ (genSignedCert "web" nil (list "web") 1 $ca).Cert | b64enc }}, password: {{ randBytes 12 | quote }} }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: web}
webhooks: [{name: web.example.org, clientConfig: {caBundle: {{ $ca.Cert | b64enc }} } }]
"""


async def test_generated_certificates_agree_across_waves_replicas_and_revisions(cluster, user) -> None:
    files = chart(tls=CERTIFICATES, web=deployment("web"))
    spec = {
        "postBuild": {"patches": [wave_patch(-1, kind="Secret"), wave_patch(1, kind="ValidatingWebhookConfiguration")]}
    }

    def alternate_between(*replicas) -> None:
        turn = cycle(replicas)  # each webhook call goes to the next replica
        cluster.net.hosts[HOOKS] = lambda *call: next(turn).app(*call)

    def count_renders() -> list[bytes]:
        return [line for line in second.telemetry.metrics.render().splitlines() if b"component_renders_total" in line]

    async def verified_secret_data() -> dict:
        data = (await user.live("Secret", "tls"))["data"]
        bundle = (await user.live("ValidatingWebhookConfiguration", "web"))["webhooks"][0]["clientConfig"]
        leaf, ca = (x509.load_pem_x509_certificate(b64decode(pem)) for pem in (data["tls.crt"], bundle["caBundle"]))
        leaf.verify_directly_issued_by(ca)
        return data

    second = cluster.start_hooks()  # a second replica
    alternate_between(cluster.operator, second)
    await user.deploy_files(files, requeueInterval="10s", **spec)
    await user.until_live("Deployment", "web")
    await cluster.restart_hooks()
    alternate_between(cluster.operator, second)
    await user.mark_deployment_ready("web")
    await user.until_ready()
    first = await verified_secret_data()

    await asyncio.sleep(30)
    cluster.requests.clear()
    renders = count_renders()
    await asyncio.sleep(120)
    assert sum(path.endswith("/components/app") for _, path in cluster.requests) >= 10  # one pass every ten seconds
    assert {method for method, _ in cluster.requests} == {"GET"}
    assert count_renders() == renders
    _is_ready, health = second.health.report(draining=False)
    assert health["peers"]["render"]["workers"] == 1  # `/readyz` lists the pool of render workers as a peer

    await user.install_files(files, as_revision=2, **spec)
    assert await verified_secret_data() == first
    cluster.clock.skipped += timedelta(hours=15.5)
    await asyncio.sleep(0.7 * 3600)  # in all, more than two thirds of the day for which the certificates are valid
    renewed = await verified_secret_data()
    assert renewed["password"] == first["password"]
    assert renewed["tls.crt"] != first["tls.crt"]


async def test_a_component_that_is_deleted_and_created_again_gets_other_passwords(user) -> None:
    passwords = set()
    for _ in range(2):
        await user.install_files(chart(a=config_map_template("randAlphaNum 16")))
        passwords.add(await config_map_text(user, "shown"))
        await user.remove()
    assert len(passwords) == 2

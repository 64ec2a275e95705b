"""Every value has an effect, and the operator understands all settings that the chart writes."""

from __future__ import annotations

import argparse
from datetime import timedelta

import pytest

from hooks.aruba.manifests.chart.settings import SETTINGS, STARTUP_SETTINGS
from hooks.aruba.manifests.chart.values import VALUES
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.settings import Settings
from hooks.cli.usage import usage_of
from tests.manifests.chart.charted import (
    BASE,
    CLIENT,
    IMAGE,
    MODES,
    NAME,
    ROLE_FROM,
    TLS,
    TOKEN,
    at,
    files,
    objects,
    only,
    refusal,
    vault,
)
from tests.manifests.chart.test_usual_values import ALL
from tools.charts import REPO_ROOT, merge_values

VAULT = "config.auth.multi.vault"
APPROLE = vault(roleId="r", roleSecret="s")
TRUST = merge_values(merge_values(BASE, TLS), CLIENT)
SINGLE = merge_values(
    merge_values(IMAGE, TOKEN), {"config": {"auth": {"single": {"clientId": "i", "clientSecret": "s"}}}}
)
MONITORED = merge_values(BASE, at("serviceMonitor.enabled", True))
FROM = vault(**ROLE_FROM)
VAULT_CA = vault(roleId="r", roleSecret="s", ca={"configMap": "c"})
HELD = {"name": "held", "emptyDir": {}}

CHANGED = {
    "image.repository": (BASE, "other"),
    "image.tag": (BASE, "9"),
    "image.digest": (BASE, f"sha256:{'c' * 64}"),
    "image.pullPolicy": (BASE, "Always"),
    "image.pullSecrets": (BASE, [{"name": "registry"}]),
    "crds.enabled": (BASE, False),
    "kindGroups": (BASE, ["databases"]),
    **{f"enableGroups.{group}": (BASE, True) for group in GROUPS},
    "admission.connectionSecrets.enabled": (merge_values(BASE, {"kindGroups": ["databases"]}), False),
    "nameOverride": (BASE, "other"),
    "kubernetesClusterDomain": (BASE, "cluster.local"),
    "config.existingConfigMap": (BASE, "other"),
    "config.existingSecret": (BASE, "other"),
    "config.gateway": (BASE, "https://api.example"),
    "config.auth.idp": (BASE, "https://login.example"),
    "config.auth.realm": (BASE, "other"),
    "config.auth.mode": (
        merge_values(BASE, {"config": {"auth": {"multi": {"vault": {"address": "https://v"}}}}}),
        "multi",
    ),
    "config.auth.single.clientId": (SINGLE, "other"),
    "config.auth.single.clientSecret": (SINGLE, "other"),
    f"{VAULT}.address": (APPROLE, "https://other"),
    f"{VAULT}.auth": (merge_values(APPROLE, at(f"{VAULT}.role", "x")), "kubernetes"),
    f"{VAULT}.role": (vault(auth="kubernetes", role="x"), "other"),
    f"{VAULT}.tokenFile": (vault(auth="token", tokenFile="/x"), "/other"),
    f"{VAULT}.kvMount": (APPROLE, "other"),
    f"{VAULT}.kvPrefix": (APPROLE, "other"),
    f"{VAULT}.rolePath": (APPROLE, "other"),
    f"{VAULT}.roleNamespace": (APPROLE, "other"),
    f"{VAULT}.roleId": (APPROLE, "other"),
    f"{VAULT}.roleSecret": (APPROLE, "other"),
    f"{VAULT}.roleIdFrom.secretKeyRef.name": (FROM, "other"),
    f"{VAULT}.roleIdFrom.secretKeyRef.key": (FROM, "other"),
    f"{VAULT}.roleSecretFrom.secretKeyRef.name": (FROM, "other"),
    f"{VAULT}.roleSecretFrom.secretKeyRef.key": (FROM, "other"),
    f"{VAULT}.ca.configMap": (VAULT_CA, "other"),
    f"{VAULT}.ca.secret": (APPROLE, "other"),
    f"{VAULT}.ca.key": (VAULT_CA, "other"),
    "settings": (BASE, {"mode": "observe"}),
    "hookAuth.mode": (merge_values(IMAGE, at("config.existingSecret", "k")), "none"),
    "hookAuth.token.existingSecret": (BASE, "other"),
    "hookAuth.token.key": (BASE, "other"),
    "hookAuth.token.acceptedKey": (BASE, "all"),
    "hookAuth.clientCertificate.existingSecret": (TRUST, "other"),
    "hookAuth.clientCertificate.ca.configMap": (TRUST, "other"),
    "hookAuth.clientCertificate.ca.secret": (
        merge_values(TRUST, at("hookAuth.clientCertificate.ca.configMap", "")),
        "other",
    ),
    "hookAuth.clientCertificate.ca.key": (TRUST, "other"),
    "hookAuth.edition": (BASE, "2"),
    "tls.existingSecret": (BASE, "other"),
    "tls.ca": (TRUST, "-----BEGIN CERTIFICATE-----\nother\n-----END CERTIFICATE-----\n"),
    "metacontroller.namespace": (BASE, "other"),
    "metacontroller.serviceAccount": (BASE, "other"),
    "compositeControllers.enabled": (BASE, False),
    "compositeControllers.resyncPeriodSeconds": (BASE, 600),
    "controller.replicas": (BASE, 5),
    "controller.host": (BASE, "::"),
    "controller.manager.resources": (BASE, {"limits": {"memory": "1Gi"}}),
    "controller.manager.containerSecurityContext": (BASE, {"runAsUser": 7}),
    "controller.podSecurityContext": (BASE, {"runAsUser": 7}),
    "controller.nodeSelector": (BASE, {"a": "b"}),
    "controller.tolerations": (BASE, [{"operator": "Exists"}]),
    "controller.affinity": (BASE, {"podAffinity": {}}),
    "controller.topologySpreadConstraints": (BASE, [{"maxSkew": 2}]),
    "controller.priorityClassName": (BASE, "high"),
    "controller.podAnnotations": (BASE, {"a": "b"}),
    "controller.podLabels": (BASE, {"a": "b"}),
    "controller.extraEnv": (BASE, [{"name": "A", "value": "b"}]),
    "controller.extraVolumes": (BASE, [HELD]),
    "controller.extraVolumeMounts": (BASE, [{"name": "held", "mountPath": "/x"}]),
    "podDisruptionBudget.enabled": (BASE, False),
    "serviceAccount.create": (BASE, False),
    "serviceAccount.name": (BASE, "other"),
    "serviceAccount.annotations": (BASE, {"a": "b"}),
    "serviceAccount.automount": (BASE, False),
    "rbac.create": (BASE, False),
    "rbac.aggregate": (BASE, False),
    "networkPolicy.enabled": (BASE, False),
    "networkPolicy.hooksFrom": (BASE, [{"podSelector": {}}]),
    "networkPolicy.metricsFrom": (BASE, [{"podSelector": {}}]),
    "metricsService.type": (BASE, "NodePort"),
    "serviceMonitor.enabled": (BASE, True),
    "serviceMonitor.interval": (MONITORED, "1m"),
    "serviceMonitor.labels": (MONITORED, {"a": "b"}),
    "kubeStateMetrics.enabled": (BASE, False),
    "admission.deletionProtection.enabled": (BASE, False),
    "admission.inUse.enabled": (BASE, False),
    "admission.inUse.action": (BASE, "Deny"),
    "admission.names.enabled": (BASE, False),
    "rbac.userDataSecrets": (BASE, {"shop": ["web-init"]}),
    "admission.cascadeOrphan.enabled": (BASE, False),
    "admission.tenants.enabled": (BASE, True),
    "controller.manager.image": (merge_values(BASE, at("image.repository", "")), {"repository": "theirs"}),
    "image.registry": (BASE, "other"),
    "fullnameOverride": (BASE, "other"),
    "commonLabels": (BASE, {"a": "b"}),
    "extraObjects": (BASE, [{"kind": "Extra"}]),
    "controller.runtimeClassName": (BASE, "other"),
    "controller.dnsPolicy": (BASE, "Default"),
    "controller.dnsConfig": (BASE, {"searches": ["a"]}),
    "controller.hostAliases": (BASE, [{"ip": "::1"}]),
    "controller.revisionHistoryLimit": (BASE, 1),
    "controller.deploymentAnnotations": (BASE, {"a": "b"}),
    "metacontroller.enabled": (BASE, True),
    "prometheusRule.enabled": (BASE, True),
    "dashboard.enabled": (BASE, True),
    "metacontroller.image.repository": (ALL, "other"),
    "metacontroller.image.tag": (ALL, "other"),
    "metacontroller.args": (ALL, ["--workers=1"]),
    "metacontroller.requestLimit": (ALL, 50),
    "metacontroller.memoryRequest": (ALL, "1Gi"),
    "metacontroller.memoryLimit": (ALL, "3Gi"),
    "metacontroller.resources": (ALL, {"limits": {"memory": "1Gi"}}),
    "tls.certManager.issuerRef.name": (ALL, "other"),
    "tls.certManager.issuerRef.kind": (ALL, "other"),
    "tls.certManager.issuerRef.group": (ALL, "other"),
    "metacontroller.image.registry": (merge_values(BASE, at("metacontroller.enabled", True)), "other"),
    "tls.certManager.enabled": (merge_values(ALL, at("tls.certManager.enabled", False)), True),
    "dashboard.labels": (merge_values(BASE, at("dashboard.enabled", True)), {"a": "b"}),
    **{f"controller.{kind}Probe": (BASE, {"periodSeconds": 7}) for kind in ("startup", "liveness", "readiness")},
    **{
        f"metacontroller.{kind}Probe": (merge_values(BASE, at("metacontroller.enabled", True)), {"periodSeconds": 7})
        for kind in ("startup", "liveness", "readiness")
    },
    "prometheusRule.docsURL": (merge_values(BASE, at("prometheusRule.enabled", True)), "https://git.example/docs"),
    "prometheusRule.labels": (merge_values(BASE, at("prometheusRule.enabled", True)), {"a": "b"}),
}
"""For each value: an installation that uses it, and another valid value."""
FOR_HELM = {"enabled", "metacontroller.global"}
ONLY_REFUSED = {"controller.manager.args", "metricsService.ports", "vault", f"{VAULT}.auto", "config.auth.multi.setup"}
"""Values of the Go operator's chart that exist only for a useful error message (test_refusals.py)."""


def test_the_table_has_every_value():
    assert {value.path for value in VALUES} == set(CHANGED) | ONLY_REFUSED | FOR_HELM


def applied(values) -> dict[str, str] | None:
    """Returns everything that is applied, without the notes, or None if the chart rejects the values."""
    if refusal(values):
        return None
    return {file: text for file, text in files(values).items() if not file.endswith("NOTES.txt")}


@pytest.mark.sweep
@pytest.mark.parametrize("path", CHANGED)
@pytest.mark.field_case(109)
def test_every_value_has_an_effect(path):
    values, other = CHANGED[path]
    changed = applied(merge_values(values, at(path, other)))
    assert changed is not None
    assert changed != applied(values)


def container(found):
    return only("Deployment", found)["spec"]["template"]["spec"]["containers"][0]


def given(found) -> tuple[dict, dict, dict]:
    """Returns what the process reads: ConfigMap, files of its Secrets, and environment.

    Secrets that exist already get invented values.
    """
    config = next(
        (item["data"] for item in found if item["kind"] == "ConfigMap" and "config.yaml" not in item["data"]), {}
    )
    secret: dict[str, str] = {}
    made = {item["metadata"]["name"]: item["stringData"] for item in found if item["kind"] == "Secret"}
    volumes = {v["name"]: v for v in only("Deployment", found)["spec"]["template"]["spec"]["volumes"]}
    for source in volumes.get("secret", {}).get("projected", {}).get("sources", []):
        whole = made.get(source["secret"]["name"], EXISTING)
        paths = {item["path"]: f"made-up-{item['key']}-0123456789" for item in source["secret"].get("items", [])}
        secret |= paths or whole
    return config, secret, {e["name"]: e["value"] for e in container(found)["env"]}


EXISTING = dict.fromkeys(("client-id", "client-secret", "role-id", "role-secret"), "made-up")


@pytest.mark.parametrize("mode", MODES)
@pytest.mark.field_case(109)
def test_the_operator_accepts_the_charts_settings(mode):
    found = objects(MODES[mode])
    loaded = Settings.load(*given(found))
    assert loaded.faults == ()
    old_host = mode.startswith("upstream")  # the values of the Go operator's chart
    assert [warning.partition(":")[0] for warning in loaded.warnings] == (["keycloak-url"] if old_host else [])


@pytest.mark.parametrize("mode", MODES)
def test_the_arguments_are_valid_and_their_folders_are_mounted(mode):
    found = objects(MODES[mode])
    command, *words = container(found)["args"]
    assert command == "serve"
    parser = argparse.ArgumentParser()
    usage_of("serve").add_arguments(parser)
    said = parser.parse_args(words)
    assert said.host != "127.0.0.1"
    mounts = {mount["mountPath"] for mount in container(found)["volumeMounts"]}
    paths = [said.config_dir, said.secret_dir, said.tls_dir, said.client_ca_file and said.client_ca_file.parent]
    assert {str(path) for path in paths if path} <= mounts
    names = {mount["name"] for mount in container(found)["volumeMounts"]}
    assert names == {v["name"] for v in only("Deployment", found)["spec"]["template"]["spec"]["volumes"]}
    assert not [mount for mount in container(found)["volumeMounts"] if "subPath" in mount]


def settings_of(values) -> Settings:
    loaded = Settings.load(*given(objects(values)))
    assert loaded.settings is not None, loaded.faults
    return loaded.settings


def test_the_settings_for_vault():
    said = settings_of(MODES["approle from secrets"])
    assert said.vault_enabled
    assert (said.vault_address, said.kv_mount, said.kv_prefix) == ("https://vault.example:8200", "kv", "aruba")
    assert (said.role_namespace, said.role_id) == ("platform", "made-up-id-0123456789")
    assert settings_of(MODES["kubernetes"]).vault_ca_file == "/etc/aruba/vault-ca/ca.crt"


def test_numbers_and_durations_keep_their_values():
    said = settings_of(MODES["on"])
    assert (said.rate_limit, said.body_limit, said.replicas) == (20.0, 67108864, 3)
    assert said.listing_age == timedelta(minutes=10)
    assert said.tenant_policy == "namespace"
    off = merge_values(BASE, {"settings": {"suspend": False, "rate-limit": 0.5}})
    assert (settings_of(off).suspend, settings_of(off).rate_limit) == ("false", 0.5)


def test_empty_values_select_the_defaults():
    empty = {"config": {"gateway": "", "auth": {"idp": ""}}, "settings": {"cluster-name": ""}}
    assert settings_of(merge_values(BASE, empty)) == settings_of(BASE)


def test_the_setting_replicas_is_at_least_one():
    assert settings_of(MODES["stopped"]).replicas == 1


@pytest.mark.parametrize("key", SETTINGS)
def test_every_other_setting_can_be_set(key):
    words = SETTINGS[key].get("enum") or [WORDS.get(key, "5m")]
    for word in words:
        said = settings_of(merge_values(BASE, {"settings": {key: word}}))
        assert getattr(said, key.replace("-", "_")) is not None
    if "enum" in SETTINGS[key]:
        assert Settings.load({key: "nonsense", **EXISTING}, {}, {}).faults


WORDS = {
    "rate-limit": 10,
    "body-limit": 1024,
    "in-flight": 5,
    "cluster-name": "c",
    "vault-jwt-file": "/token",
    "credentials-kept": "2h",
}


def test_only_settings_that_need_a_restart_cause_one():
    """Other settings are read again while the process runs (docs/reference/settings.md)."""

    def pod(values):
        return only("Deployment", objects(values))["spec"]["template"]

    for key, schema in SETTINGS.items():
        word = (schema.get("enum") or [WORDS.get(key, "5m")])[0]
        changed = pod(merge_values(BASE, {"settings": {key: word}})) != pod(BASE)
        assert changed == (key in STARTUP_SETTINGS), key
    page = (
        (REPO_ROOT / "docs" / "reference" / "settings.md")
        .read_text()
        .partition("Only changes of")[2]
        .partition("\n\n")[0]
    )
    named = set(page.split("`")[1::2])
    assert named == {*STARTUP_SETTINGS, "replicas", "hook-auth", "kind-groups"}
    assert pod(merge_values(BASE, at("config.gateway", "https://api.example"))) == pod(BASE)
    assert "annotations" not in pod(BASE)["metadata"]


def test_the_templates_have_the_same_list_of_these_settings():
    from tools.charts import CHART

    text = (CHART / "templates" / "_helpers.tpl").read_text().partition('define "aruba.atStart"')[2]
    assert tuple(text.partition("{{ list ")[2].partition("|")[0].replace('"', "").split()) == STARTUP_SETTINGS


def test_the_configured_hook_token_has_priority():
    sources = [
        source["secret"]["name"]
        for volume in only("Deployment", objects(BASE))["spec"]["template"]["spec"]["volumes"]
        for source in volume.get("projected", {}).get("sources", [])
    ]
    assert sources == ["aruba-keys", "hook-token"]


def test_a_second_key_can_hold_both_tokens_during_a_rotation():
    found = objects(merge_values(BASE, at("hookAuth.token.acceptedKey", "accepted")))
    (source,) = [
        s
        for v in only("Deployment", found)["spec"]["template"]["spec"]["volumes"]
        if v["name"] == "secret"
        for s in v["projected"]["sources"]
        if s["secret"]["name"] == "hook-token"
    ]
    assert source["secret"]["items"] == [{"key": "accepted", "path": "hook-token"}]
    hook = next(i for i in found if i["kind"] == "CompositeController")["spec"]["hooks"]["sync"]["webhook"]
    assert hook["authorization"]["secretRef"]["key"] == "token"


@pytest.mark.parametrize("mode", MODES)
def test_secret_values_appear_only_in_the_secret(mode):
    for item in objects(MODES[mode]):
        if item["kind"] != "Secret":
            assert "not-a-secret" not in str(item)
    assert (
        len([i for i in objects(MODES["keys in values"]) if i["kind"] == "Secret" and i["metadata"]["name"] == NAME])
        == 1
    )

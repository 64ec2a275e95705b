"""Every value has an effect, and the operator understands all settings that the chart writes."""

from __future__ import annotations

import argparse
from datetime import timedelta

import pytest

from hooks.aruba.manifests.chart.settings import SETTINGS  # the schema of each key of the chart's value `settings`
from hooks.aruba.manifests.chart.values import VALUES  # the declarations of all the chart's values
from hooks.aruba.model.groups import GROUPS  # the names of the optional groups of kinds
from hooks.aruba.settings import Settings
from hooks.cli.usage import usage_of
from tests.manifests.chart.all_options import ALL_OPTIONS  # values that set many options
from tests.manifests.chart.rendering import (
    CLIENT_CERT,
    HOOK_TOKEN,
    HOOKS_NAME,  # the name of the Deployment and of most other objects
    IMAGE,
    INSTALLATION_CASES,
    INSTALLATIONS,  # the chart's values for each tested installation, by its name
    MINIMAL_VALUES,
    TLS,
    VAULT_ROLE_FROM_SECRETS,
    merged,
    minimal_values_with,
    nested,
    only,
    pod_spec,
    render,
    render_error,
    render_files,
    vault,  # returns the values of an installation that reads its credentials from Vault
)
from tools.charts import CHART, REPO_ROOT

STARTUP_SETTINGS = ("rate-limit", "body-limit", "in-flight", "log-level")
"""Settings that are read only at startup. They are environment variables, so that a change replaces the Pods."""

VAULT = "config.auth.multi.vault"
APPROLE = vault(roleId="r", roleSecret="s")
MUTUAL_TLS = merged(MINIMAL_VALUES, TLS, CLIENT_CERT)
INLINE_API_KEY = merged(IMAGE, HOOK_TOKEN, {"config": {"auth": {"single": {"clientId": "i", "clientSecret": "s"}}}})
WITH_SERVICE_MONITOR = minimal_values_with("serviceMonitor.enabled", True)
ROLE_FROM_SECRETS = vault(**VAULT_ROLE_FROM_SECRETS)
VAULT_CA = vault(roleId="r", roleSecret="s", ca={"configMap": "c"})
VOLUME = {"name": "held", "emptyDir": {}}

CHANGED = {  # for each value: an installation that uses it, and another valid value
    "image.repository": (MINIMAL_VALUES, "other"),
    "image.tag": (MINIMAL_VALUES, "9"),
    "image.digest": (MINIMAL_VALUES, f"sha256:{'c' * 64}"),
    "image.pullPolicy": (MINIMAL_VALUES, "Always"),
    "image.pullSecrets": (MINIMAL_VALUES, [{"name": "registry"}]),
    "crds.enabled": (MINIMAL_VALUES, False),
    "kindGroups": (MINIMAL_VALUES, ["databases"]),
    **{f"enableGroups.{group}": (MINIMAL_VALUES, True) for group in GROUPS},
    "admission.connectionSecrets.enabled": (merged(MINIMAL_VALUES, {"kindGroups": ["databases"]}), False),
    "nameOverride": (MINIMAL_VALUES, "other"),
    "kubernetesClusterDomain": (MINIMAL_VALUES, "cluster.local"),
    "config.existingConfigMap": (MINIMAL_VALUES, "other"),
    "config.existingSecret": (MINIMAL_VALUES, "other"),
    "config.gateway": (MINIMAL_VALUES, "https://api.example"),
    "config.auth.idp": (MINIMAL_VALUES, "https://login.example"),
    "config.auth.realm": (MINIMAL_VALUES, "other"),
    "config.auth.mode": (
        merged(MINIMAL_VALUES, {"config": {"auth": {"multi": {"vault": {"address": "https://v"}}}}}),
        "multi",
    ),
    "config.auth.single.clientId": (INLINE_API_KEY, "other"),
    "config.auth.single.clientSecret": (INLINE_API_KEY, "other"),
    f"{VAULT}.address": (APPROLE, "https://other"),
    f"{VAULT}.auth": (merged(APPROLE, nested(f"{VAULT}.role", "x")), "kubernetes"),
    f"{VAULT}.role": (vault(auth="kubernetes", role="x"), "other"),
    f"{VAULT}.tokenFile": (vault(auth="token", tokenFile="/x"), "/other"),
    f"{VAULT}.kvMount": (APPROLE, "other"),
    f"{VAULT}.kvPrefix": (APPROLE, "other"),
    f"{VAULT}.rolePath": (APPROLE, "other"),
    f"{VAULT}.roleNamespace": (APPROLE, "other"),
    f"{VAULT}.roleId": (APPROLE, "other"),
    f"{VAULT}.roleSecret": (APPROLE, "other"),
    f"{VAULT}.roleIdFrom.secretKeyRef.name": (ROLE_FROM_SECRETS, "other"),
    f"{VAULT}.roleIdFrom.secretKeyRef.key": (ROLE_FROM_SECRETS, "other"),
    f"{VAULT}.roleSecretFrom.secretKeyRef.name": (ROLE_FROM_SECRETS, "other"),
    f"{VAULT}.roleSecretFrom.secretKeyRef.key": (ROLE_FROM_SECRETS, "other"),
    f"{VAULT}.ca.configMap": (VAULT_CA, "other"),
    f"{VAULT}.ca.secret": (APPROLE, "other"),
    f"{VAULT}.ca.key": (VAULT_CA, "other"),
    "settings": (MINIMAL_VALUES, {"mode": "observe"}),
    "hookAuth.mode": (merged(IMAGE, nested("config.existingSecret", "k")), "none"),
    "hookAuth.token.existingSecret": (MINIMAL_VALUES, "other"),
    "hookAuth.token.key": (MINIMAL_VALUES, "other"),
    "hookAuth.token.acceptedKey": (MINIMAL_VALUES, "all"),
    "hookAuth.clientCertificate.existingSecret": (MUTUAL_TLS, "other"),
    "hookAuth.clientCertificate.ca.configMap": (MUTUAL_TLS, "other"),
    "hookAuth.clientCertificate.ca.secret": (
        merged(MUTUAL_TLS, nested("hookAuth.clientCertificate.ca.configMap", "")),
        "other",
    ),
    "hookAuth.clientCertificate.ca.key": (MUTUAL_TLS, "other"),
    "hookAuth.edition": (MINIMAL_VALUES, "2"),
    "tls.existingSecret": (MINIMAL_VALUES, "other"),
    "tls.ca": (MUTUAL_TLS, "-----BEGIN CERTIFICATE-----\nother\n-----END CERTIFICATE-----\n"),
    "metacontroller.namespace": (MINIMAL_VALUES, "other"),
    "metacontroller.serviceAccount": (MINIMAL_VALUES, "other"),
    "compositeControllers.enabled": (MINIMAL_VALUES, False),
    "compositeControllers.resyncPeriodSeconds": (MINIMAL_VALUES, 600),
    "controller.replicas": (MINIMAL_VALUES, 5),
    "controller.host": (MINIMAL_VALUES, "::"),
    "controller.manager.resources": (MINIMAL_VALUES, {"limits": {"memory": "1Gi"}}),
    "controller.manager.containerSecurityContext": (MINIMAL_VALUES, {"runAsUser": 7}),
    "controller.podSecurityContext": (MINIMAL_VALUES, {"runAsUser": 7}),
    "controller.nodeSelector": (MINIMAL_VALUES, {"a": "b"}),
    "controller.tolerations": (MINIMAL_VALUES, [{"operator": "Exists"}]),
    "controller.affinity": (MINIMAL_VALUES, {"podAffinity": {}}),
    "controller.topologySpreadConstraints": (MINIMAL_VALUES, [{"maxSkew": 2}]),
    "controller.priorityClassName": (MINIMAL_VALUES, "high"),
    "controller.podAnnotations": (MINIMAL_VALUES, {"a": "b"}),
    "controller.podLabels": (MINIMAL_VALUES, {"a": "b"}),
    "controller.extraEnv": (MINIMAL_VALUES, [{"name": "A", "value": "b"}]),
    "controller.extraVolumes": (MINIMAL_VALUES, [VOLUME]),
    "controller.extraVolumeMounts": (MINIMAL_VALUES, [{"name": "held", "mountPath": "/x"}]),
    "podDisruptionBudget.enabled": (MINIMAL_VALUES, False),
    "serviceAccount.create": (MINIMAL_VALUES, False),
    "serviceAccount.name": (MINIMAL_VALUES, "other"),
    "serviceAccount.annotations": (MINIMAL_VALUES, {"a": "b"}),
    "serviceAccount.automount": (MINIMAL_VALUES, False),
    "rbac.create": (MINIMAL_VALUES, False),
    "rbac.aggregate": (MINIMAL_VALUES, False),
    "networkPolicy.enabled": (MINIMAL_VALUES, False),
    "networkPolicy.hooksFrom": (MINIMAL_VALUES, [{"podSelector": {}}]),
    "networkPolicy.metricsFrom": (MINIMAL_VALUES, [{"podSelector": {}}]),
    "metricsService.type": (MINIMAL_VALUES, "NodePort"),
    "serviceMonitor.enabled": (MINIMAL_VALUES, True),
    "serviceMonitor.interval": (WITH_SERVICE_MONITOR, "1m"),
    "serviceMonitor.labels": (WITH_SERVICE_MONITOR, {"a": "b"}),
    "kubeStateMetrics.enabled": (MINIMAL_VALUES, False),
    "admission.deletionProtection.enabled": (MINIMAL_VALUES, False),
    "admission.inUse.enabled": (MINIMAL_VALUES, False),
    "admission.inUse.action": (MINIMAL_VALUES, "Deny"),
    "admission.names.enabled": (MINIMAL_VALUES, False),
    "rbac.userDataSecrets": (MINIMAL_VALUES, {"shop": ["web-init"]}),
    "admission.cascadeOrphan.enabled": (MINIMAL_VALUES, False),
    "controller.manager.image": (minimal_values_with("image.repository", ""), {"repository": "theirs"}),
    "image.registry": (MINIMAL_VALUES, "other"),
    "fullnameOverride": (MINIMAL_VALUES, "other"),
    "commonLabels": (MINIMAL_VALUES, {"a": "b"}),
    "extraObjects": (MINIMAL_VALUES, [{"kind": "Extra"}]),
    "controller.runtimeClassName": (MINIMAL_VALUES, "other"),
    "controller.dnsPolicy": (MINIMAL_VALUES, "Default"),
    "controller.dnsConfig": (MINIMAL_VALUES, {"searches": ["a"]}),
    "controller.hostAliases": (MINIMAL_VALUES, [{"ip": "::1"}]),
    "controller.revisionHistoryLimit": (MINIMAL_VALUES, 1),
    "controller.deploymentAnnotations": (MINIMAL_VALUES, {"a": "b"}),
    "metacontroller.enabled": (MINIMAL_VALUES, True),
    "prometheusRule.enabled": (MINIMAL_VALUES, True),
    "dashboard.enabled": (MINIMAL_VALUES, True),
    "metacontroller.image.repository": (ALL_OPTIONS, "other"),
    "metacontroller.image.tag": (ALL_OPTIONS, "other"),
    "metacontroller.args": (ALL_OPTIONS, ["--workers=1"]),
    "metacontroller.requestLimit": (ALL_OPTIONS, 50),
    "metacontroller.memoryRequest": (ALL_OPTIONS, "1Gi"),
    "metacontroller.memoryLimit": (ALL_OPTIONS, "3Gi"),
    "metacontroller.resources": (ALL_OPTIONS, {"limits": {"memory": "1Gi"}}),
    "tls.certManager.issuerRef.name": (ALL_OPTIONS, "other"),
    "tls.certManager.issuerRef.kind": (ALL_OPTIONS, "other"),
    "tls.certManager.issuerRef.group": (ALL_OPTIONS, "other"),
    "metacontroller.image.registry": (minimal_values_with("metacontroller.enabled", True), "other"),
    "tls.certManager.enabled": (merged(ALL_OPTIONS, nested("tls.certManager.enabled", False)), True),
    "dashboard.labels": (minimal_values_with("dashboard.enabled", True), {"a": "b"}),
    **{
        f"controller.{kind}Probe": (MINIMAL_VALUES, {"periodSeconds": 7})
        for kind in ("startup", "liveness", "readiness")
    },
    **{
        f"metacontroller.{kind}Probe": (minimal_values_with("metacontroller.enabled", True), {"periodSeconds": 7})
        for kind in ("startup", "liveness", "readiness")
    },
    "prometheusRule.docsURL": (minimal_values_with("prometheusRule.enabled", True), "https://git.example/docs"),
    "prometheusRule.labels": (minimal_values_with("prometheusRule.enabled", True), {"a": "b"}),
}
READ_BY_HELM = {"enabled", "metacontroller.global"}  # the templates do not use these
GO_CHART_ONLY = {"controller.manager.args", "metricsService.ports", "vault", f"{VAULT}.auto", "config.auth.multi.setup"}
"""Values of the Go operator's chart that exist only for a useful error message (test_refusals.py)."""


def test_every_chart_value_is_listed_in_a_table_of_this_file():
    assert {value.path for value in VALUES} == set(CHANGED) | GO_CHART_ONLY | READ_BY_HELM


def applied_files(values) -> dict[str, str] | None:
    """Returns everything that is applied, without the notes, or None if the chart rejects the values."""
    if render_error(values):
        return None
    return {file: text for file, text in render_files(values).items() if not file.endswith("NOTES.txt")}


@pytest.mark.sweep
@pytest.mark.parametrize("path", CHANGED)
@pytest.mark.field_case(109)
def test_every_value_has_an_effect(path):
    values, other = CHANGED[path]
    changed = applied_files(merged(values, nested(path, other)))  # nested("a.b", 1) is {"a": {"b": 1}}
    assert changed is not None
    assert changed != applied_files(values)


def container(found):
    return pod_spec(found)["containers"][0]


def process_inputs(found) -> tuple[dict, dict, dict]:
    """Returns the process's ConfigMap, Secret files and environment. Existing Secrets get invented values."""
    config = next(
        (item["data"] for item in found if item["kind"] == "ConfigMap" and "config.yaml" not in item["data"]), {}
    )  # the ConfigMap with config.yaml is for monitoring
    secret: dict[str, str] = {}
    created = {item["metadata"]["name"]: item["stringData"] for item in found if item["kind"] == "Secret"}
    volumes = {v["name"]: v for v in pod_spec(found)["volumes"]}
    for source in volumes.get("secret", {}).get("projected", {}).get("sources", []):
        whole = created.get(source["secret"]["name"], EXISTING_SECRET_DATA)
        paths = {item["path"]: f"made-up-{item['key']}-0123456789" for item in source["secret"].get("items", [])}
        secret |= paths or whole
    return config, secret, {e["name"]: e["value"] for e in container(found)["env"]}


EXISTING_SECRET_DATA = dict.fromkeys(("client-id", "client-secret", "role-id", "role-secret"), "made-up")


@pytest.mark.parametrize("installation", INSTALLATION_CASES)
@pytest.mark.field_case(109)
def test_the_operator_accepts_the_charts_settings(installation):
    found = render(INSTALLATIONS[installation])
    loaded = Settings.load(*process_inputs(found))
    assert loaded.faults == ()  # no error messages
    old_host = installation.startswith("go chart")  # those values name a login host that Aruba has left
    assert [warning.partition(":")[0] for warning in loaded.warnings] == (["keycloak-url"] if old_host else [])


@pytest.mark.parametrize("installation", INSTALLATION_CASES)
def test_the_arguments_are_valid_and_their_folders_are_mounted(installation):
    found = render(INSTALLATIONS[installation])
    command, *words = container(found)["args"]
    assert command == "serve"
    parser = argparse.ArgumentParser()
    usage_of("serve").add_arguments(parser)
    arguments = parser.parse_args(words)
    assert arguments.host != "127.0.0.1"
    mounts = {mount["mountPath"] for mount in container(found)["volumeMounts"]}
    paths = [
        arguments.config_dir,
        arguments.secret_dir,
        arguments.tls_dir,
        arguments.client_ca_file and arguments.client_ca_file.parent,
    ]
    assert {str(path) for path in paths if path} <= mounts
    names = {mount["name"] for mount in container(found)["volumeMounts"]}
    assert names == {v["name"] for v in pod_spec(found)["volumes"]}
    assert not [mount for mount in container(found)["volumeMounts"] if "subPath" in mount]


def settings_of(values) -> Settings:
    loaded = Settings.load(*process_inputs(render(values)))
    assert loaded.settings is not None, loaded.faults
    return loaded.settings


def test_the_settings_for_vault():
    settings = settings_of(INSTALLATIONS["approle from secrets"])
    assert settings.vault_enabled
    assert settings.vault_address == "https://vault.example:8200"
    assert (settings.kv_mount, settings.kv_prefix) == ("kv", "aruba")
    assert (settings.role_namespace, settings.role_id) == ("platform", "made-up-id-0123456789")
    assert settings_of(INSTALLATIONS["kubernetes"]).vault_ca_file == "/etc/aruba/vault-ca/ca.crt"


@pytest.mark.sweep
@pytest.mark.core
def test_numbers_and_durations_keep_their_values():
    settings = settings_of(INSTALLATIONS["options on"])
    assert (settings.rate_limit, settings.body_limit, settings.replicas) == (20.0, 67108864, 3)  # as in OPTIONS_ON
    assert settings.listing_age == timedelta(minutes=10)
    assert settings.drift_policy == "report"
    off = merged(MINIMAL_VALUES, {"settings": {"suspend": False, "rate-limit": 0.5}})
    assert (settings_of(off).suspend, settings_of(off).rate_limit) == ("false", 0.5)


@pytest.mark.sweep
@pytest.mark.core
def test_empty_values_select_the_defaults():
    empty = {"config": {"gateway": "", "auth": {"idp": ""}}, "settings": {"cluster-name": ""}}
    assert settings_of(merged(MINIMAL_VALUES, empty)) == settings_of(MINIMAL_VALUES)


@pytest.mark.sweep
@pytest.mark.core
def test_the_setting_replicas_is_at_least_one():
    assert settings_of(INSTALLATIONS["stopped"]).replicas == 1  # it has controller.replicas=0


WORKING_SETTINGS = {key: schema for key, schema in SETTINGS.items() if schema.get("description") != "has no effect"}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("key", WORKING_SETTINGS)
def test_every_key_of_the_value_settings_reaches_the_operator(key):
    words = SETTINGS[key].get("enum") or [EXAMPLE_VALUES.get(key, "5m")]
    for word in words:
        settings = settings_of(merged(MINIMAL_VALUES, {"settings": {key: word}}))
        text, field = str(word).lower() if isinstance(word, bool) else str(word), key.replace("-", "_")
        assert getattr(settings, field) == getattr(Settings.load({key: text}, EXISTING_SECRET_DATA, {}).settings, field)
    if "enum" in SETTINGS[key]:
        assert key in str(Settings.load({key: "nonsense"}, EXISTING_SECRET_DATA, {}).faults)


EXAMPLE_VALUES = {  # for the settings that are no enum, and for which "5m" does not fit
    "cloud-overrides": {"VPC": {"readyStates": ["Up"]}},  # a map, which the chart converts to text
    "rate-limit": 10,
    "body-limit": 1024,
    "in-flight": 5,
    "cluster-name": "c",
    "vault-jwt-file": "/token",
    "credentials-kept": "2h",
}


@pytest.mark.sweep
def test_only_settings_that_need_a_restart_cause_one():
    """Other settings are read again while the process runs (docs/reference/settings.md)."""

    def pod(values):
        return only("Deployment", render(values))["spec"]["template"]

    for key, schema in WORKING_SETTINGS.items():
        word = (schema.get("enum") or [EXAMPLE_VALUES.get(key, "5m")])[0]
        changed = pod(merged(MINIMAL_VALUES, {"settings": {key: word}})) != pod(MINIMAL_VALUES)
        assert changed == (key in STARTUP_SETTINGS), key
    page = (
        (REPO_ROOT / "docs" / "reference" / "settings.md")
        .read_text()
        .partition("Only changes of")[2]
        .partition("\n\n")[0]
    )
    named = set(page.split("`")[1::2])  # the words in backticks
    assert named == {*STARTUP_SETTINGS, "replicas", "hook-auth", "kind-groups"}
    assert pod(minimal_values_with("config.gateway", "https://api.example")) == pod(MINIMAL_VALUES)
    assert "annotations" not in pod(MINIMAL_VALUES)["metadata"]


def test_the_templates_list_exactly_the_settings_that_need_a_restart():
    text = (CHART / "templates" / "_helpers.tpl").read_text().partition('define "aruba.atStart"')[2]
    assert tuple(text.partition("{{ list ")[2].partition("|")[0].replace('"', "").split()) == STARTUP_SETTINGS


def test_the_secret_of_the_hook_token_overrides_the_secret_of_the_api_key():
    sources = [
        source["secret"]["name"]
        for volume in pod_spec(render(MINIMAL_VALUES))["volumes"]
        for source in volume.get("projected", {}).get("sources", [])
    ]
    assert sources == ["aruba-keys", "hook-token"]  # in a projected volume, the later source wins


def test_a_second_key_can_hold_both_tokens_during_a_rotation():
    found = render(minimal_values_with("hookAuth.token.acceptedKey", "accepted"))
    (source,) = [
        s
        for v in pod_spec(found)["volumes"]
        if v["name"] == "secret"
        for s in v["projected"]["sources"]
        if s["secret"]["name"] == "hook-token"
    ]
    assert source["secret"]["items"] == [{"key": "accepted", "path": "hook-token"}]
    hook = next(i for i in found if i["kind"] == "CompositeController")["spec"]["hooks"]["sync"]["webhook"]
    assert hook["authorization"]["secretRef"]["key"] == "token"


@pytest.mark.parametrize("installation", INSTALLATION_CASES)
def test_secret_values_appear_only_in_the_secret(installation):
    for item in render(INSTALLATIONS[installation]):
        if item["kind"] != "Secret":
            assert "not-a-secret" not in str(item)  # the clientSecret in INSTALLATIONS
    assert only("Secret", render(INSTALLATIONS["keys in values"]), HOOKS_NAME)

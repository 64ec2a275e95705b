"""The chart avoids the failures of similar operators that tests/aruba/field-cases.md lists."""

from __future__ import annotations

import re

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.chart import FOLDER, chart_files  # FOLDER has the chart's generated files
from hooks.aruba.settings import Settings
from hooks.cli.commands.generate import find_outdated
from hooks.manifests import WEBHOOK_TIMEOUT
from tests.manifests.chart.rendering import (
    INSTALLATION_CASES,
    INSTALLATIONS,  # the chart's values for each tested installation, by its name
    MINIMAL_VALUES,
    merged,
    minimal_values_with,
    notes,  # renders the chart's NOTES.txt
    of_kind,
    only,
    pod_spec,
    render,
    render_error,
    vault,  # returns the chart's values for Vault mode, with further Vault settings
)
from tests.support import kinds
from tools.charts import CHART, REPO_ROOT, load_chart


@pytest.mark.parametrize("installation", INSTALLATION_CASES)
@pytest.mark.field_case(61, 107)
def test_uninstalling_runs_no_hooks(installation):
    """A Helm hook that deletes objects, or an object with a finalizer, could reach the cloud or block."""
    for item in render(INSTALLATIONS[installation]):
        annotations = item["metadata"].get("annotations", {})
        assert not [key for key in annotations if key.startswith("helm.sh/hook")]
        assert "finalizers" not in item["metadata"]
        assert item["kind"] not in ("Job", "Pod")
        assert item.get("apiVersion") != "arubacloud.com/v1alpha1"


@pytest.mark.field_case(61)
def test_the_notes_explain_how_to_uninstall():
    text = " ".join(notes(MINIMAL_VALUES).split())
    assert "`helm uninstall` keeps the CRDs and the objects, and deletes nothing in the cloud" in text
    assert "their finalizer blocks the deletion" in text
    assert "delete the objects first, while it still runs" in text


@pytest.mark.field_case(107)
def test_the_crds_are_kept_after_an_uninstallation():
    found = of_kind("CustomResourceDefinition", render(MINIMAL_VALUES))
    assert len(found) == len(kinds.CORE_KINDS)
    for item in found:
        assert item["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"


@pytest.mark.field_case(107)
def test_no_value_removes_the_resource_policy():
    keys = [line.partition(":")[0] for line in (CHART / "values.yaml").read_text().splitlines()]
    assert [key for key in keys if "keep" in key] == []


CREDENTIAL_VALUES = {  # "single" is one API key, and "multi" reads the keys from Vault
    "single": INSTALLATIONS["keys in values"],
    "multi inline": vault(roleId="r", roleSecret="s"),
    "multi by Secret": INSTALLATIONS["approle from secrets"],
    "multi with empty references": vault(
        roleId="r",
        roleSecret="s",
        roleIdFrom={"secretKeyRef": {"name": "", "key": ""}},
        roleSecretFrom={"secretKeyRef": {"name": "", "key": ""}},
    ),
}


@pytest.mark.sweep
@pytest.mark.parametrize("variant", CREDENTIAL_VALUES)
@pytest.mark.field_case(108)
def test_no_object_refers_to_a_secret_without_a_name(variant):
    found = render(CREDENTIAL_VALUES[variant])
    for volume in pod_spec(found)["volumes"]:
        for source in volume.get("projected", {}).get("sources", []):
            assert source["secret"]["name"]
            assert all(item["key"] for item in source["secret"].get("items", []))


@pytest.mark.parametrize("variant", ["multi inline", "multi with empty references"])
@pytest.mark.field_case(108)
def test_an_empty_secret_reference_does_not_override_the_inline_value(variant):
    assert only("Secret", render(CREDENTIAL_VALUES[variant]))["stringData"] == {"role-id": "r", "role-secret": "s"}


@pytest.mark.parametrize(
    ("ref", "missing"), [({"name": "s", "key": ""}, "key missing"), ({"name": "", "key": "k"}, "name missing")]
)
@pytest.mark.parametrize("name", ["roleIdFrom", "roleSecretFrom"])
@pytest.mark.field_case(108)
def test_an_incomplete_secret_reference_is_rejected(name, ref, missing):
    text = render_error(vault(roleId="r", roleSecret="s", **{name: {"secretKeyRef": ref}}))
    assert f"config.auth.multi.vault.{name}.secretKeyRef: {missing}: set both name and key" in text


@pytest.mark.field_case(108)
def test_a_secret_reference_replaces_the_inline_role_id():
    found = render(vault(roleId="r", roleSecret="s", roleIdFrom={"secretKeyRef": {"name": "n", "key": "k"}}))
    assert only("Secret", found)["stringData"] == {"role-secret": "s"}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.field_case(111)
def test_the_documentation_of_the_values_is_current():
    files = chart_files(discover())
    assert [path for path, text in files.items() if (REPO_ROOT / path).read_text() != text] == []
    assert [d for d in find_outdated(REPO_ROOT, files) if d.path.startswith(FOLDER)] == []


@pytest.mark.field_case(111)
def test_the_charts_defaults_equal_those_of_the_operators_settings():
    values, ours = load_chart().values, Settings()
    auth = values["config"]["auth"]
    assert values["config"]["gateway"] == ours.api_gateway
    assert (auth["idp"], auth["realm"]) == (ours.keycloak_url, ours.realm_api)
    vault = auth["multi"]["vault"]
    assert (vault["kvMount"], vault["rolePath"], vault["auth"]) == (ours.kv_mount, ours.role_path, ours.vault_auth)
    assert values["image"] == {
        "registry": "",
        "repository": "",
        "tag": "",
        "digest": "",
        "pullPolicy": "IfNotPresent",
        "pullSecrets": [],
    }


@pytest.mark.field_case(111)
def test_the_pages_have_the_charts_defaults():
    config = load_chart().values["config"]
    settings = (REPO_ROOT / "docs" / "reference" / "settings.md").read_text()
    for key, value in (
        ("api-gateway", config["gateway"]),
        ("keycloak-url", config["auth"]["idp"]),
        ("realm-api", config["auth"]["realm"]),
    ):
        assert f"| `{key}` | `ARUBA_{key.upper().replace('-', '_')}` | `{value}` |" in settings
    assert (
        f"kvMount: {config['auth']['multi']['vault']['kvMount']}"
        in (REPO_ROOT / "docs" / "operate" / "vault.md").read_text()
    )
    assert config["auth"]["idp"] in (CHART / "README.md").read_text()


@pytest.mark.sweep
@pytest.mark.field_case(111)
def test_the_image_is_never_latest():
    for installation in INSTALLATIONS:
        image = pod_spec(render(INSTALLATIONS[installation]))["containers"][0]["image"]
        assert not image.endswith(":latest")
        assert re.search(r"[:@]\S+$", image)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("installation", ["token", "token and client certificate", "options on"])
@pytest.mark.field_case(112)
def test_all_controllers_use_hook_version_2_and_the_right_timeout(installation):
    for item in of_kind("CompositeController", render(INSTALLATIONS[installation])):
        assert item["spec"]["generateSelector"] is True
        hooks = item["spec"]["hooks"]
        assert hooks.keys() == {"sync", "finalize", "customize"}
        assert {hook["version"] for hook in hooks.values()} == {"v2"}
        assert {hooks[name]["webhook"]["timeout"] for name in ("sync", "finalize")} == {f"{WEBHOOK_TIMEOUT}s"}
        assert item["spec"]["resyncPeriodSeconds"] < 1800  # Metacontroller's cache flush interval


@pytest.mark.field_case(112)
@pytest.mark.sweep
def test_the_notes_name_metacontrollers_version_and_flags():
    text = " ".join(notes(MINIMAL_VALUES).split())
    assert "4.17.2 or later" in text
    assert "default of 5 requests a second" in text
    assert "--client-go-qps=500 --client-go-burst=1000" in text
    assert "4.17.2 or later" in (CHART / "README.md").read_text()


@pytest.mark.field_case(113)
@pytest.mark.sweep
def test_an_upgrade_includes_the_crds():
    """Helm installs the folder crds/ only once and never upgrades it. New fields would then be dropped silently."""
    assert [crd for crd in load_chart().crds if "arubacloud.com" in crd["data"]] == []
    assert len(of_kind("CustomResourceDefinition", render(MINIMAL_VALUES))) == len(kinds.CORE_KINDS)
    assert of_kind("CustomResourceDefinition", render(minimal_values_with("crds.enabled", False))) == []


@pytest.mark.sweep
def test_a_values_file_of_the_go_operators_chart_works():
    values = INSTALLATIONS["go chart"]
    deployment = only("Deployment", render(values))["spec"]
    pod = deployment["template"]["spec"]
    assert deployment["replicas"] == 1
    assert pod["containers"][0]["image"] == "registry.example/team/aruba:0.1.0"
    assert pod["containers"][0]["resources"]["limits"] == {"cpu": "500m", "memory": "128Mi"}
    assert only("Secret", render(values))["stringData"] == {"client-id": "cmp-key", "client-secret": "not-a-secret"}


@pytest.mark.parametrize("installation", INSTALLATION_CASES)
@pytest.mark.sweep
def test_the_notes_are_complete(installation):
    text = notes(INSTALLATIONS[installation])
    assert "<no value>" not in text
    assert "{{" not in text
    assert "aruba-hooks doctor" in text
    assert ("WARNING: hookAuth.mode is none" in text) == (installation == "no authentication")


@pytest.mark.parametrize(
    ("given", "flags"),
    [
        ({}, "--discovery-interval=20s --client-go-qps=500 --client-go-burst=1000 --workers=20"),
        ({"requestLimit": 30}, "--discovery-interval=20s --client-go-qps=30 --client-go-burst=60 --workers=20"),
        ({"args": ["--client-go-qps=100", "--client-go-burst=200"]}, "--client-go-qps=100 --client-go-burst=200"),
    ],
)
@pytest.mark.sweep
def test_request_limit_sets_the_flags_of_metacontroller_unless_the_user_gives_args(given, flags):
    workload = only("StatefulSet", render(merged(MINIMAL_VALUES, {"metacontroller": {"enabled": True, **given}})))
    assert workload["spec"]["template"]["spec"]["containers"][0]["args"] == flags.split()

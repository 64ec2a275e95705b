"""The upgrade from consent annotations releases nothing, and says what replaces them. tests/e2e runs a real one."""

import json
from contextlib import nullcontext

import pytest
import yaml
from helm_python import HelmError

from hooks.cli.commands.install.consents.former import REASONS, REFERENCES_FROM, SOURCE_USERS
from hooks.cli.commands.install.installer import Installer, Request
from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.cli.installation.recorded_restrictions import RESTRICTIONS
from hooks.cli.installation.releases.helm import render_chart
from hooks.cli.installation.releases.values import Choices
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.results import KubeFailure
from tests.manifests.chart.rendering import HOOK_TOKEN, IMAGE, MINIMAL_VALUES, merged, nested, vault
from tests.support.manifests import cloud_object
from tests.unit.cli.chart_lookups import render_against
from tests.unit.cli.install_fakes import OWNED_BY_HELM
from tests.unit.cli.installed import workload
from tests.unit.cli.restriction_plans import (
    ACCESS_POLICIES,
    Cluster,
    Releases,
    binding,
    component,
    namespace,
    plan,
    refusal,
    role,
)

KEY = {"config": {"existingSecret": "key"}}
VAULT = vault(auth="kubernetes", role="aruba")
GRANTED, BY_NAMESPACE = {"reference-policy": "granted"}, {"adoption-scope": "namespace"}
SHARING = {"options": {"crossNamespaceSources": False, "sharedSources": True}}
PROJECT_ID = "a" * 24
IN_BLUE, OWN = {"name": "shared", "namespace": "blue"}, {"projectReference": {"name": "own"}}
CLOUD_ROLE = "aruba-cloud-operator-edit"
RESTRICTING = [
    (ARUBA, "settings.tenant-policy", "namespace", "any"),
    (ARUBA, "settings.reference-policy", "granted", "any"),
    (ARUBA, "settings.adoption-scope", "none", "any"),
    (ARUBA, "settings.database-consent", True, False),
    (ARUBA, "config.separateTenants", True, False),
    (ARUBA, "admission.tenants.enabled", True, False),
    (COMPONENT, "options.crossNamespaceSources", False, True),
]
CHART_VALUES = {ARUBA: MINIMAL_VALUES, COMPONENT: merged(IMAGE, HOOK_TOKEN)}


def stored(kind, name, spec, place="green", status=None, metadata=(), **annotations):
    item = cloud_object(kind, name, spec, place, **annotations)
    item["metadata"] |= {"uid": "1", **dict(metadata)}
    return item | {"status": status or {}}


def reporting(reason, **options):
    return stored("VPC", "held", OWN, status={"conditions": [{"reason": reason}]}, **options)


def cluster_with(*cloud, namespaces=(), rbac=(), **paths):
    shared = [
        stored("Project", "own", {"tenant": "t-1"}, status={"resourceID": PROJECT_ID}),
        stored("Project", "shared", {"tenant": "t-2"}, "blue", {"resourceID": "b" * 24}),
    ]
    objects = {"/namespaces": [*(namespace(name) for name in ("blue", "green", "red")), *namespaces]}
    for item in rbac:
        objects.setdefault(f"/{item['kind'].lower()}s", []).append(item)
    return Cluster(objects | {f"/{path}": content for path, content in paths.items()}, [*shared, *cloud])


def with_source(annotation, **options):
    source = {"metadata": {"name": "all", "namespace": "git", "annotations": {SOURCE_USERS: annotation}}}
    group = {"source.toolkit.fluxcd.io": {"versions": [{"groupVersion": "source.toolkit.fluxcd.io/v1"}]}}
    return cluster_with(gitrepositories=[source], **group, **options)


def using(field):
    return component(spec={"sourceRef": {field: {"name": "all", "namespace": "git"}}})


GUEST = stored("VPC", "held", {"projectReference": IN_BLUE})
OTHER_TENANT = stored("VPC", "held", {"projectReference": IN_BLUE, "tenant": "t-1"})
DATABASE_GUEST = stored("DBaaSBackup", "held", {"databaseReference": IN_BLUE})
INVITES = namespace("blue", allow_references_from="red, green")
MAY_ADOPT = namespace("green", allow_adoption_in=PROJECT_ID.upper())


@pytest.mark.parametrize(
    ("settings", "item", "consent"),
    [
        (GRANTED, GUEST, INVITES),
        ({}, stored("DBaaS", "held", {"projectReference": IN_BLUE}), namespace("blue", allow_references_from="*")),
        (BY_NAMESPACE, stored("VPC", "held", OWN, resource_id="c" * 24), MAY_ADOPT),
        (BY_NAMESPACE, stored("VPC", "held", OWN, moved_from="blue/old"), MAY_ADOPT),
        (BY_NAMESPACE, stored("VPC", "held", OWN, created_id="c 2"), MAY_ADOPT),
        (BY_NAMESPACE | {"adoption-policy": "always"}, stored("VPC", "held", OWN), MAY_ADOPT),
        ({}, stored("KMS", "held", OWN, adoption_policy="if-unowned"), MAY_ADOPT),
    ],
)
async def test_an_object_without_a_status_stops_the_upgrade_until_it_has_its_consent(settings, item, consent):
    helm = Releases(KEY | {"settings": settings}, None)
    assert f":\n    {item['kind']} green/held\n" in await refusal(cluster_with(item), (ARUBA,), helm=helm)
    await plan(cluster_with(item, namespaces=[consent]), (ARUBA,), helm)


@pytest.mark.parametrize(
    ("values", "item", "cause"),
    [
        *(({}, reporting(reason), f"they report {reason}") for reason in REASONS),
        ({"settings": {"reference-policy": "same-tenant"}}, OTHER_TENANT, "another tenant"),
        ({"settings": {"adoption-scope": "none"}}, stored("VPC", "held", OWN, resource_id="c"), "may not adopt"),
        ({"settings": {"database-consent": True}}, DATABASE_GUEST, "DBaaSDatabase blue/shared does not allow"),
        ({"settings": {"tenant-policy": "namespace"}}, reporting("", resource_tenant="t-3"), "the tenant t-3"),
        (merged(VAULT, nested("config.separateTenants", True)), reporting(""), "the tenant t-2"),
    ],
)
async def test_each_former_restriction_stops_the_upgrade_despite_other_consents(values, item, cause):
    green = namespace("green", allow_adoption_in="*", tenants="t-1")
    cluster = cluster_with(item, namespaces=[INVITES, green])
    assert cause in await refusal(cluster, (ARUBA,), helm=Releases(merged(KEY, values), None))


@pytest.mark.parametrize(
    ("settings", "item"),
    [
        ({}, GUEST),
        ({}, stored("VPC", "old", OWN, resource_id="c")),
        (BY_NAMESPACE, stored("VPC", "renamed", OWN, moved_from="old")),
        (BY_NAMESPACE, stored("VPC", "adopted", OWN, status={"resourceID": "c"}, resource_id="c")),
        ({}, reporting("TenantNotAllowed", metadata={"deletionTimestamp": "now"}, delete_policy="orphan")),
    ],
)
async def test_an_object_that_nothing_holds_back_does_not_stop_the_upgrade(settings, item):
    await plan(cluster_with(item), (ARUBA,), Releases(KEY | {"settings": settings}, None))


async def test_a_release_with_the_policies_is_checked_only_if_its_upgrade_has_failed():
    cluster = cluster_with(DATABASE_GUEST)
    await plan(cluster, (ARUBA,), Releases(KEY | nested("settings.reference-policy", "any"), None, ACCESS_POLICIES))
    await refusal(cluster, (ARUBA,), helm=Releases(KEY | {"settings": GRANTED}, None, ACCESS_POLICIES))


async def test_the_restrictions_in_the_users_own_config_map_count(capsys):
    volumes = [{"configMap": {"name": "own"}}]
    operator = workload("aruba-cloud-operator-hooks", "aruba-system", "a", {}, volumes=volumes)
    helm = Releases(merged(KEY, nested("config.existingConfigMap", "own")), None)
    paths = {"deployments": [operator], "configmaps/own": {"data": GRANTED}}
    assert "VPC green/held" in await refusal(cluster_with(GUEST, **paths), (ARUBA,), helm=helm)
    await plan(cluster_with(**paths), (ARUBA,), helm)
    assert "The new Pods refuse reference-policy=granted" in capsys.readouterr().out
    with pytest.raises(CommandError, match="cannot read ConfigMap aruba-system/own"):
        await plan(cluster_with(**paths | {"configmaps/own": KubeFailure("timeout")}), (ARUBA,), helm)


@pytest.mark.parametrize(
    ("record", "is_checked"), [({"settings": GRANTED}, True), ({"settings": {}}, False), (None, True)]
)
async def test_a_reinstallation_is_checked_unless_the_record_is_of_this_version(record, is_checked):
    annotations = OWNED_BY_HELM["metadata"]["annotations"] | ({RESTRICTIONS: json.dumps(record)} if record else {})
    crd = {f"customresourcedefinitions/{ARUBA.main_kind}": {"metadata": {"annotations": annotations}}}
    await (refusal if is_checked else plan)(cluster_with(DATABASE_GUEST, **crd), (ARUBA,))
    _, values = await plan(cluster_with(**crd), (ARUBA,))
    assert "settings" not in values[ARUBA]


async def test_a_dry_run_also_checks_an_installation_of_another_tool():
    controller = {f"compositecontrollers/{ARUBA.main_kind}": {"metadata": {}}, "version": {"gitVersion": "v1.33.0"}}
    cluster = cluster_with(namespaces=[INVITES], rbac=WRITERS, **controller)
    cluster.allowed, lines = [None], []
    request = Request((ARUBA,), Choices({}, registry="registry.example"), "", None, 0, dry_run=True)
    with pytest.raises(CommandError, match="without a Helm release"):
        await Installer(cluster, Releases(None, None), request, lines.append).run()
    assert "  name: use-cloud-objects" in lines


@pytest.mark.parametrize(
    ("values", "field", "annotation", "is_held"),
    [
        (SHARING, "fluxGitRepository", "shop", True),
        (SHARING, "fluxGitRepository", "shop,blog", False),
        (SHARING, "blueprint", "blog", True),
        (nested("options.crossNamespaceSources", False), "fluxGitRepository", "blog", True),
        ({}, "fluxGitRepository", "", False),
    ],
)
async def test_install_and_the_chart_stop_for_a_forbidden_source(tmp_path, values, field, annotation, is_held):
    cluster = with_source(annotation, components=[using(field)])
    await (refusal if is_held else plan)(cluster, (COMPONENT,), helm=Releases(None, values))
    live = {
        COMPONENT.main_kind: {"metadata": {"annotations": {RESTRICTIONS: json.dumps(values)}}},
        "Component": {"items": [using(field)]},
        "all": cluster.objects["/gitrepositories"][0],
    }
    options = {"is_install": False, "is_upgrade": True, "api_versions": ["source.toolkit.fluxcd.io/v1/GitRepository"]}
    with pytest.raises(HelmError, match="holds back: Component blog/web") if is_held else nullcontext():
        render_against(live, COMPONENT, CHART_VALUES[COMPONENT], tmp_path, **options)


def test_the_chart_stops_for_a_reported_restriction_until_it_has_installed_the_policy(tmp_path):
    leaving = reporting(REASONS[0], place="red", metadata={"deletionTimestamp": "now"}, delete_policy="orphan")
    held = [reporting(reason, place=f"team-{number}") for number, reason in enumerate(REASONS)]
    live = {"VPC": {"items": [leaving, GUEST, reporting("Other"), *held]}}
    options = {"api_versions": ["arubacloud.com/v1alpha1/VPC"]}
    with pytest.raises(HelmError, match=r"holds back: VPC team-0/held, VPC team-1/held, VPC team-2/held\. "):
        render_against(live, ARUBA, MINIMAL_VALUES, tmp_path, **options)
    render_against(live | {"access.arubacloud.com": ACCESS_POLICIES[0]}, ARUBA, MINIMAL_VALUES, tmp_path, **options)


@pytest.mark.parametrize(
    ("chart", "path", "restricting", "unrestricted"), RESTRICTING, ids=[row[1] for row in RESTRICTING]
)
async def test_a_removed_value_that_restricts_is_refused_by_the_chart_and_dropped_by_install(
    chart, path, restricting, unrestricted, capsys
):
    values = merged(CHART_VALUES[chart], nested(path, restricting))
    with pytest.raises(CommandError, match=f"{path} is replaced .* --set {path}={str(unrestricted).lower()}"):
        render_chart(chart, "a", "b", values)
    await plan(Cluster(), (chart,), Releases(*(values if item is chart else None for item in (ARUBA, COMPONENT))))
    assert f"replace these values: {path}=" in capsys.readouterr().out


@pytest.mark.parametrize("chart", CHART_VALUES, ids=lambda chart: chart.operator)
def test_the_former_defaults_have_no_effect(chart):
    defaults = [nested(path, value) for owner, path, _, value in RESTRICTING if owner is chart]
    defaults.append(nested("rbac.aggregateToEdit" if chart is ARUBA else "options.sharedSources", True))
    values = CHART_VALUES[chart]
    assert render_chart(chart, "a", "b", merged(values, *defaults)) == render_chart(chart, "a", "b", values)


def test_the_chart_refuses_a_reinstallation_after_a_removed_restriction(tmp_path):
    metadata = {"name": ARUBA.main_kind, "annotations": {RESTRICTIONS: json.dumps({"settings": GRANTED})}}
    with pytest.raises(HelmError, match=r"restricted its users with settings\.reference-policy"):
        render_against({ARUBA.main_kind: {"metadata": metadata}}, ARUBA, MINIMAL_VALUES, tmp_path)


WRITERS = [
    role(CLOUD_ROLE, "arubacloud.com", "vpcs"),
    role("deploy", "core.cs.sap.com", "components"),
    role("all", "*", "*", ["*"]),
    binding(None, "all", "root"),
    binding("green", CLOUD_ROLE, "gina"),
    binding("green", "view", "victor"),
    binding("red", CLOUD_ROLE, "group:red"),
    binding("blog", "deploy", "system:serviceaccount:blog:ci"),
]


async def printed_objects(capsys, cluster, aruba, components=None):
    """Returns the roles of the printed bindings with their subjects, and the rules of the printed Roles."""
    await plan(cluster, (), Releases(aruba, components))
    text = capsys.readouterr().out
    found = {}
    for item in yaml.safe_load_all(text[text.index("---\n") : text.index("\n...\n")]) if "---" in text else ():
        key = f"{item['metadata']['namespace']}/{item.get('roleRef', item['metadata'])['name']}"
        found.setdefault(key, []).extend(subject["name"] for subject in item.get("subjects", ()))
        found[key] += (
            f"{rule['verbs'][0]} {rule['resources'][0]} {','.join(rule['resourceNames'])}"
            for rule in item.get("rules", ())
        )
    return found, text


async def test_each_consent_becomes_a_binding_for_those_who_write_in_its_namespace(capsys):
    database = stored("DBaaSDatabase", "shared", {}, "blue", allow_references_from="green,blog")
    green = namespace("green", allow_adoption_in=PROJECT_ID, tenants="t-1,t-3")
    cluster = with_source("blog", namespaces=[INVITES, green], rbac=WRITERS)
    cluster.cloud.append(database)
    found, text = await printed_objects(
        capsys, cluster, merged(VAULT, nested("settings.database-consent", True)), SHARING
    )
    assert found == {
        "blue/aruba-cloud-operator-use": ["red", "gina"],
        "blue/use-dbaasdatabase-shared": ["use dbaasdatabases shared", "gina"],
        "green/aruba-cloud-operator-adopt": ["gina"],
        "green/use-tenants": ["use tenants t-1,t-3", "gina"],
        "git/get-gitrepositories-all": ["get gitrepositories all", "ci"],
    }
    assert "wider than the consent" in text


async def test_a_consent_that_had_no_effect_is_not_replaced(capsys):
    database = stored("DBaaSDatabase", "shared", {}, "blue")
    database["metadata"]["annotations"] = {REFERENCES_FROM: "green"}  # its Namespace has not consented
    green = namespace("green", allow_adoption_in="*", tenants="t-1")
    cluster = with_source("blog", namespaces=[green], rbac=WRITERS)
    cluster.cloud.append(database)
    values = KEY | {"settings": {"database-consent": True, "adoption-scope": "none"}}
    assert (await printed_objects(capsys, cluster, values, {}))[0] == {}


async def test_a_database_that_needed_no_consent_of_its_own_is_shared_with_those_who_use_it(capsys):
    cluster = cluster_with(
        stored("DBaaSDatabase", "shared", {}, "blue"), DATABASE_GUEST, namespaces=[INVITES], rbac=WRITERS
    )
    found, _ = await printed_objects(capsys, cluster, KEY)
    assert found["blue/use-dbaasdatabase-shared"] == ["use dbaasdatabases shared", "gina"]


@pytest.mark.parametrize("was_aggregated", [True, False])
async def test_the_bindings_that_lose_a_permission_are_named(capsys, was_aggregated):
    editors = [binding("green", "edit", user) for user in ("erik", "gina", "root")]
    deployers = [binding("blog", "deploy", "dora"), binding("blog", "act", "dora")]
    act = role("act", "", "serviceaccounts", ["impersonate"], resourceNames=["ci"])
    components = [component(name="admin"), component(spec={"serviceAccountName": "ci"})]
    cluster = cluster_with(rbac=[*WRITERS, *editors, *deployers, act], components=components)
    _, text = await printed_objects(capsys, cluster, KEY | nested("rbac.aggregateToEdit", was_aggregated), {})
    assert [line.strip() for line in text.splitlines() if "RoleBinding" in line] == [
        *(["User erik (RoleBinding green/edit)"] if was_aggregated else []),
        "ServiceAccount blog/ci (RoleBinding blog/deploy): blog/admin",
        "User dora (RoleBinding blog/deploy): blog/admin",
    ]

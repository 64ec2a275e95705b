"""`doctor`, and so `install`, fails unless each access policy is complete and takes effect."""

import pytest

from hooks.cli.commands.doctor.component import check_operator
from hooks.cli.inspection.finding import Level
from hooks.component.manifests.access import access_objects
from tests.unit.cli.installed import (
    ARUBA_API,
    CONFIG,
    POLICIES,
    POLICY_BINDINGS,
    InstalledCluster,
    api_error,
    only_problem,
    policy_paths,
    problems,
)
from tests.unit.cli.installed_component import ComponentInstallation

POLICY, BINDING = (f"{collection}/access.arubacloud.com" for collection in (POLICIES, POLICY_BINDINGS))
PROBE = f"{ARUBA_API}/namespaces/default/projects"
ONE_TEAM = {"namespaceSelector": {"matchLabels": {"team": "a"}}}


@pytest.mark.parametrize(("path", "text"), [(POLICY, "the policy"), (BINDING, "the binding of the policy")])
async def test_a_missing_part_fails(path, text):
    cluster = InstalledCluster()
    del cluster.paths[path]
    assert str(await only_problem(cluster)).startswith(f"fail  {text} access.arubacloud.com is missing")


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("path", "field", "narrow"),
    [
        (BINDING, "validationActions", lambda _: ["Warn"]),
        (BINDING, "policyName", lambda _: "other"),
        (BINDING, "matchResources", lambda _: ONE_TEAM),
        (BINDING, "matchResources", lambda _: {"resourceRules": [{"resources": ["projects"]}]}),
        (POLICY, "failurePolicy", lambda _: "Ignore"),
        (POLICY, "validations", lambda checks: checks[:-1]),
        (POLICY, "variables", lambda items: [*items[:-1], {"name": "refusals", "expression": "[]"}]),
        (POLICY, "matchConditions", lambda items: [*items, {"name": "never", "expression": "false"}]),
        (POLICY, "matchConstraints", lambda rules: rules | ONE_TEAM),
        (POLICY, "matchConstraints", lambda rules: {"resourceRules": rules["resourceRules"][:1]}),
    ],
)
async def test_a_narrowed_policy_fails(path, field, narrow):
    cluster = InstalledCluster()
    spec = cluster.paths[path]["spec"]
    spec[field] = narrow(spec.get(field))
    finding = await only_problem(cluster)
    assert (finding.level, f"{field}, so users" in finding.what) == (Level.FAIL, True)


async def test_vault_needs_the_policy_for_tenants():
    cluster = InstalledCluster()
    del cluster.paths[f"{POLICIES}/tenants.arubacloud.com"]
    assert not problems(await cluster.run_doctor())
    cluster.paths[CONFIG]["data"]["vault-enabled"] = "true"
    assert [item.level for item in await cluster.run_doctor() if "tenants.arubacloud.com" in item.what] == [Level.FAIL]


@pytest.mark.sweep
@pytest.mark.core
async def test_the_policy_must_know_the_default_for_adoption():
    cluster = InstalledCluster()
    cluster.paths[CONFIG]["data"]["adoption-policy"] = "always"
    assert "has defaultAdoption: 'never', but the operator runs with 'always'" in (await only_problem(cluster)).what


@pytest.mark.parametrize(
    ("settings", "in_policy", "variable"),
    [
        ({"default_service_account": ""}, {}, "defaultAccount"),
        ({"default_service_account": "other"}, {}, "defaultAccount"),
        ({}, {"http_sources": ["https://a.example"]}, "httpSources"),
        ({"http_sources": "https://a.example/"}, {"http_sources": ["https://a.example"]}, ""),
        ({"http_sources": "none"}, {"http_sources": ["none"]}, ""),
    ],
)
async def test_the_policy_must_agree_with_the_component_operator(settings, in_policy, variable):
    cluster = ComponentInstallation(**settings)
    cluster.paths |= policy_paths(access_objects(default_account="deployer", **in_policy))
    failed = [item.what async for item in check_operator(cluster.cluster, cluster.client) if item.level is Level.FAIL]
    policies = {"defaultAccount": ("access", "inputs"), "httpSources": ("access",), "": ()}[variable]
    expected = [f"the policy {name}.core.cs.sap.com has {variable}" for name in policies]
    assert [text.partition(":")[0] for text in failed] == expected


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("response", "expected"),
    [((201, {}), "fail  the policy access.arubacloud.com does not take effect"), (api_error(403), "warn  the effect")],
)
async def test_only_the_refusal_of_the_probe_shows_the_effect(response, expected):
    cluster = InstalledCluster()
    cluster.paths[PROBE] = response
    assert str(await only_problem(cluster)).startswith(expected)
    assert {line.partition("?")[2] for line in cluster.requests if PROBE in line} == {"dryRun=All"}


async def test_the_probe_waits_until_the_api_server_has_loaded_the_policy():
    class SlowCluster(InstalledCluster):
        async def handle_async_request(self, request):
            if sum(PROBE in line for line in self.requests) == 3:
                self.paths.pop(PROBE, None)
            return await super().handle_async_request(request)

    cluster = SlowCluster()
    cluster.paths[PROBE] = (201, {})
    assert not problems(await cluster.run_doctor())


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("verb", ["use", "adopt"])
async def test_the_operator_needs_the_verbs_of_the_policy(verb):
    cluster = InstalledCluster()
    cluster.is_allowed = lambda review: review["resourceAttributes"]["verb"] != verb
    assert f"lacks permissions: {verb} " in (await only_problem(cluster)).what

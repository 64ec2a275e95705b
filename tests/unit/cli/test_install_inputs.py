"""The upgrade names who can no longer change the inputs of an administrator's Component, and prints their grants."""

import json
import shlex

import pytest

from hooks.cli.commands.install.installer import Installer, Request
from hooks.cli.installation.operators import COMPONENT
from hooks.cli.installation.releases.values import Choices
from hooks.cli.objects.object_client import CommandError
from tests.unit.cli.restriction_plans import Cluster, Releases, binding, component, plan, role

FLUX = "source.toolkit.fluxcd.io"
FROM_CHART = {"sourceRef": {"fluxHelmChart": {"name": "web", "namespace": "charts"}}}
INPUTS = {
    "sourceRef": {"blueprint": {"name": "web"}},
    "valuesFrom": [{"name": "values"}],
    "postBuild": {"substituteFrom": [{"name": "variables", "kind": "ConfigMap"}]},
}
CHART = {
    f"/apis/{FLUX}": {"preferredVersion": {"groupVersion": f"{FLUX}/v1"}},
    "/charts/helmcharts/web": {"spec": {"sourceRef": {"kind": "HelmRepository", "name": "all"}}},
}
SECRET_WRITER = role("writer", "", "secrets")


async def report(capsys, spec, *rbac, paths=(), values=None):
    """Returns the lines about inputs."""
    objects = {"/components": [component(spec=spec)], **CHART, **dict(paths)}
    for item in rbac:
        objects.setdefault(f"/{item['kind'].lower()}s", []).append(item)
    await plan(Cluster(objects), (COMPONENT,), Releases(None, values or {}))
    return [line.strip() for line in capsys.readouterr().out.splitlines() if "read by" in line or "printf" in line]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("spec", "writer", "namespace", "named"),
    [
        (INPUTS, SECRET_WRITER, "blog", "Secret blog/values"),
        (INPUTS, role("writer", "", "configmaps", ["delete"]), "blog", "ConfigMap blog/variables"),
        (INPUTS, role("writer", "core.cs.sap.com", "*"), "blog", "Blueprint blog/web"),
        (FROM_CHART, role("writer", FLUX, "helmrepositories"), "charts", "HelmRepository charts/all"),
        (INPUTS, role("writer", "", "secrets", resourceNames=["other"]), "blog", ""),
        (INPUTS, role("writer", "", "secrets", ["get", "create"]), "blog", ""),
        (INPUTS, SECRET_WRITER, "shop", ""),
        (INPUTS, SECRET_WRITER, None, ""),
        (INPUTS | {"serviceAccountName": "web"}, SECRET_WRITER, "blog", ""),
    ],
)
async def test_who_writes_an_input_only_in_its_namespace_is_named(capsys, spec, writer, namespace, named):
    lines = await report(capsys, spec, writer, binding(namespace, "writer", "ann"))
    expected = f"{named}, read by blog/web: User ann (RoleBinding {namespace}/writer)"
    assert lines[:1] == ([expected] if named else [])


@pytest.mark.sweep
@pytest.mark.core
async def test_the_command_grants_one_input_to_those_who_lose_it(capsys):
    bindings = binding("blog", "writer", "o'neil"), binding("blog", "writer", "bob"), binding(None, "writer", "bob")
    _, command = await report(capsys, INPUTS, SECRET_WRITER, *bindings)
    granted, bound = json.loads(shlex.split(command)[2])["items"]
    rule = {"apiGroups": [""], "resources": ["secrets"], "resourceNames": ["blog.values"], "verbs": ["change-input"]}
    assert (granted["kind"], granted["rules"]) == ("ClusterRole", [rule])
    assert (bound["kind"], bound["roleRef"]["name"]) == ("ClusterRoleBinding", granted["metadata"]["name"])
    assert bound["subjects"] == [{"kind": "User", "name": "o'neil"}]


@pytest.mark.parametrize(
    "options",
    [
        {"paths": {"/validatingadmissionpolicies/inputs.core.cs.sap.com": {"spec": {}}}},
        {"values": {"options": {"defaultServiceAccount": "deployer"}}},
    ],
)
async def test_nobody_loses_an_input_that_is_guarded_already_or_needs_no_guard(capsys, options):
    assert await report(capsys, INPUTS, SECRET_WRITER, binding("blog", "writer", "ann"), **options) == []


async def test_a_dry_run_also_names_them_for_an_installation_of_another_tool():
    cluster = Cluster(
        {
            f"/compositecontrollers/{COMPONENT.main_kind}": {"metadata": {}},
            "/version": {"gitVersion": "v1.33.0"},
            "/components": [component(spec=INPUTS)],
            "/clusterroles": [SECRET_WRITER],
            "/rolebindings": [binding("blog", "writer", "ann")],
        }
    )
    cluster.allowed = [None]  # a review of one's own access names no user
    request = Request((COMPONENT,), Choices({}, registry="registry.example"), "", None, 0, dry_run=True)
    lines = []
    with pytest.raises(CommandError, match="without a Helm release"):
        await Installer(cluster, Releases(None, None), request, lines.append).run()
    assert "  Secret blog/values, read by blog/web: User ann (RoleBinding blog/writer)" in lines

"""The advised steps suit the way in which the operator was installed, and `doctor` names each cause once."""

import gzip
import json
from argparse import Namespace
from base64 import b64encode

import pytest

from hooks import __version__
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.cluster_flags import with_cluster_flags
from hooks.cli.inspection.finding import Level, fail
from hooks.cli.installation.operators import ARUBA, INSTALL_LABELS  # labels of a release that `install` has made
from hooks.cli.installation.setup import OperatorSetup, find_setup  # how an operator was installed
from tests.support.time import LoopClock
from tests.unit.cli import installed
from tests.unit.cli.installed import only_problem, problems  # the problems among the findings of `doctor`

SECRETS = "/api/v1/namespaces/ops/secrets"
RELEASE = {"meta.helm.sh/release-name": "cloud", "meta.helm.sh/release-namespace": "ops"}  # marks ownership


def with_release(chart=ARUBA.name, version=__version__, labels=(), **record):
    """Returns a cluster whose operator belongs to a Helm release. `record` goes into Helm's record of it."""
    installation = installed.InstalledCluster()  # a fake API server; `paths` has its responses
    own = {"app.kubernetes.io/part-of": ARUBA.name, "app.kubernetes.io/version": version, "helm.sh/chart": "a"}
    for item in installation.paths[installed.COMPOSITE_CONTROLLERS]["items"]:
        item["metadata"] |= {"annotations": RELEASE, "labels": own}
    packed = gzip.compress(json.dumps({"chart": {"metadata": {"name": chart}}, **record}).encode())
    secret = {"metadata": {"labels": dict(labels)}, "data": {"release": b64encode(b64encode(packed)).decode()}}
    installation.paths[SECRETS] = {"items": [secret]}
    return installation


async def steps_to_enable_group(installation):
    """Returns the advised steps to enable the group of kinds `keys`."""
    async with installation.http_client() as client:
        return ". ".join(map(str, (await find_setup(CommandClient(client, LoopClock()), ARUBA)).enable_group("keys")))


@pytest.mark.parametrize(
    ("release", "words"),
    [
        ({"labels": INSTALL_LABELS}, "`aruba-hooks install --operator aruba --force-conflicts --set enableGroups.keys"),
        ({}, "-n ops --reset-then-reuse-values --set enableGroups.keys=true`"),  # Helm 3 has no --force-conflicts
        ({"apply_method": "ssa"}, "--reset-then-reuse-values --force-conflicts --set"),  # as Helm 4 records it
        ({"config": {"crds": {"enabled": False}}}, "To install its CRDs first, run `aruba-hooks manifests crds"),
        ({"version": "0.0.1"}, f"and upgrade the operator from 0.0.1 to {__version__}, run `helm upgrade cloud "),
    ],
)
async def test_the_advised_command_fits_the_way_the_helm_release_was_installed(release, words):
    assert words in await steps_to_enable_group(with_release(**release))


@pytest.mark.parametrize("release", [{"chart": "umbrella"}, {"version": "99.0.0"}, {}])
async def test_helm_upgrade_is_not_advised_for_a_parent_chart_a_newer_chart_or_an_unreadable_release(release):
    installation = with_release(**release)
    if not release:
        installation.paths[SECRETS] = installed.api_error(403)
    assert "helm upgrade" not in await steps_to_enable_group(installation)


async def test_the_advice_ignores_the_helm_release_of_a_workload_that_any_user_could_create():
    installation = installed.InstalledCluster()
    installation.paths[SECRETS] = with_release().paths[SECRETS]
    labels = {"app.kubernetes.io/part-of": ARUBA.name}
    installation.paths[installed.STATEFULSETS]["items"] = [impostor := installed.metacontroller("v4.11.0")]  # too old
    impostor["metadata"] |= {"annotations": RELEASE, "labels": labels}
    impostor["spec"]["template"]["metadata"]["labels"] |= labels
    assert "helm upgrade" not in str(await only_problem(installation))


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("owner", "flags"), [({"annotations": RELEASE}, ""), ({}, " --set aruba.crds.enabled=false")])
async def test_crds_without_an_operator_are_one_finding(owner, flags):
    installation = installed.InstalledCluster()
    installation.paths |= {installed.COMPOSITE_CONTROLLERS: {"items": []}, installed.DEPLOYMENTS: {"items": []}}
    # `main_kind` is the name of a CRD that every installation has.
    installation.paths[installed.CRDS] = {"items": [{"metadata": {"name": ARUBA.main_kind, **owner}}]}
    (found,) = await installation.run_doctor()
    assert found.level is Level.FAIL
    assert str(found).endswith(f"run `aruba-hooks install --operator aruba{flags}`")
    installation.paths[installed.COMPOSITE_CONTROLLERS] = installed.api_error(403)
    assert "not installed" not in str(await installation.run_doctor())


async def test_doctor_reports_missing_crds_and_unready_pods_once_each():
    installation = installed.InstalledCluster()
    for name in ("vpcs", "subnets"):
        del installation.paths[f"{installed.CRDS}/{name}.arubacloud.com"]
    installation.paths[installed.DEPLOYMENTS]["items"][0]["status"] = {}
    installation.paths |= {installed.ENDPOINT_SLICES: {"items": []}, installed.READYZ: installed.api_error(503)}
    without_status = {"name": "a", "namespace": "b", "generation": 1, "creationTimestamp": "2000-01-01T00:00:00Z"}
    installation.paths[f"{installed.ARUBA_API}/projects"] = {"items": [{"metadata": without_status}]}
    crds, pods = problems(await installation.run_doctor())
    assert crds.what.endswith("subnets.arubacloud.com is missing. The same fix applies to 1 more: vpcs.arubacloud.com")
    assert "Pods are not ready" in pods.what


async def test_the_advised_commands_name_the_namespaces_of_the_webhooks_and_of_metacontroller():
    installation = installed.InstalledCluster()
    without_status = {"name": "a", "namespace": "b", "generation": 1, "creationTimestamp": "2000-01-01T00:00:00Z"}
    installation.paths[f"{installed.ARUBA_API}/projects"] = {"items": [{"metadata": without_status}]}
    assert [advice.command_line for advice in (await only_problem(installation)).fix.advice] == [
        "kubectl logs deployment/aruba-cloud-operator-hooks -n aruba-system --tail=50",
        "kubectl logs statefulset/metacontroller -n metacontroller --tail=50",
        "kubectl rollout restart statefulset/metacontroller -n metacontroller",
    ]


def test_on_a_terminal_the_command_has_its_own_line_and_the_selected_context(capsys, monkeypatch):
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    monkeypatch.setenv("COLUMNS", "60")
    advice = OperatorSetup(ARUBA).reinstall_crds("To install them")
    fail(
        "CRD a is missing", with_cluster_flags(advice, Namespace(local=False, kubeconfig=None, context="prod"))
    ).print()
    command = "aruba-hooks manifests crds --operator aruba | kubectl apply --server-side --force-conflicts -f -"
    lines = capsys.readouterr().out.splitlines()
    assert lines[1:] == ["      To install them, run:", f"        {command} --context prod"]

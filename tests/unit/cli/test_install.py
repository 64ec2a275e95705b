"""The decisions of `install` and `uninstall`. tests/e2e runs both with Helm and a real cluster."""

from __future__ import annotations

import asyncio
import io
import sys

import pytest
import yaml

from hooks.__main__ import main
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.marks import SECRETS_ROLE  # the ClusterRole for passwords and connection Secrets
from hooks.cli.commands import uninstall
from hooks.cli.commands.doctor.component import _check_impersonation
from hooks.cli.commands.install import api_key, metacontroller, secret_access
from hooks.cli.commands.install.images import describe_kept_image
from hooks.cli.commands.install.installer import Installer, Request, select_installations
from hooks.cli.commands.install.rollout import describe_rollout
from hooks.cli.commands.install.stopped import StopsObjectsError
from hooks.cli.commands.install.team_namespaces import check_namespaces_usable
from hooks.cli.inspection.memory import SECRETS, KindSize, MemoryEstimate
from hooks.cli.installation.operators import ARUBA, COMPONENT  # the Helm charts of the two operators
from hooks.cli.installation.releases.helm import effective_values, render_chart
from hooks.cli.installation.releases.installations import (  # the state of an operator
    ChartInstallation,
    find_installation,
)
from hooks.cli.installation.releases.prerequisites import check_cluster, check_installation
from hooks.cli.installation.releases.values import Choices, choose_values, raise_memory
from hooks.cli.installation.setup import OperatorSetup  # how an operator was installed
from hooks.cli.installation.workloads import Workload
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.results import KubeFailure
from tests.unit.cli.install_fakes import EXPORT, HELM_RELEASE, NO_WORKLOADS, OWNED_BY_HELM, FakeCluster, FakeHelm

OPERATOR_SUBJECT = {"kind": "ServiceAccount", "name": "aruba-cloud-operator-hooks", "namespace": "aruba-system"}


def workload(image, namespace="metacontroller", status=None, **container):
    template = {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": [{"image": image, **container}]}}
    metadata = {"name": "a", "namespace": namespace, "generation": 1}
    status = status or {"readyReplicas": 1}
    return Workload("Deployment", {"metadata": metadata, "spec": {"template": template}, "status": status})


def test_an_upgrade_changes_no_value():
    previous = {"image": {"repository": "own"}, "hookAuth": {"mode": "none"}, "metacontroller": {"enabled": True}}
    assert choose_values(ARUBA, previous, Choices({}), installed=True) == previous  # `Choices` are the user's options


@pytest.mark.parametrize("pin", [{"tag": "build-2"}, {"digest": "sha256:0"}])
@pytest.mark.parametrize("is_same_version", [True, False])
def test_the_registry_drops_the_tag_and_the_digest_only_with_a_new_version(pin, is_same_version):
    previous, choices = {"image": {"repository": "own", "pullPolicy": "Always", **pin}}, Choices({}, "r.example/a/")
    image = choose_values(ARUBA, previous, choices, installed=True, is_same_version=is_same_version)["image"]
    assert (image["repository"], image["pullPolicy"]) == (f"r.example/a/{ARUBA.name}", "Always")
    assert {key: image[key] for key in pin if image[key]} == (pin if is_same_version else {})


def test_a_reinstallation_drops_the_saved_namespace_and_account_of_metacontroller():
    saved = {"metacontroller": {"namespace": "gone", "serviceAccount": "a", "requestLimit": 7}}
    assert choose_values(COMPONENT, saved, Choices({}), installed=False)["metacontroller"] == {"requestLimit": 7}


def test_vault_needs_no_api_key():
    vault = Choices({"config": {"auth": {"mode": "multi"}}})
    assert "existingSecret" not in choose_values(ARUBA, {}, vault, installed=False)["config"]


def test_restrict_to_adds_a_namespace_to_those_of_the_previous_installation():
    previous = {"rbac": {"namespaces": ["shop"]}, "options": {"defaultServiceAccount": "own"}}
    values = choose_values(COMPONENT, previous, Choices({}, restrict_to=("blog",)), installed=True)
    assert values == {"rbac": {"namespaces": ["blog", "shop"]}, "options": {"defaultServiceAccount": "own"}}


@pytest.mark.parametrize(
    ("aruba", "component", "chosen"),
    [
        ({}, {}, [ARUBA, COMPONENT]),
        ({"release": HELM_RELEASE}, {}, [ARUBA]),
        ({"release": HELM_RELEASE}, {"saved_values": {}}, [ARUBA]),  # `uninstall` saves the values
        ({"release": HELM_RELEASE}, {"saved_values": {}, "unfinished": True}, [ARUBA, COMPONENT]),
        ({}, {"saved_values": {}}, [COMPONENT]),
    ],
    ids=["empty cluster", "upgrade", "one operator was uninstalled", "interrupted install", "reinstall"],
)
def test_install_adds_no_operator_to_an_existing_installation_by_default(aruba, component, chosen):
    found = [ChartInstallation(ARUBA, "a", "a", **aruba), ChartInstallation(COMPONENT, "c", "c", **component)]
    assert [item.chart for item in select_installations(found, ())] == chosen


@pytest.mark.parametrize(
    ("controller", "release", "cause"),
    [
        (None, HELM_RELEASE._replace(chart="arubacloud-resource-operator"), "from-go-operator.md"),
        (None, HELM_RELEASE._replace(objects=[]), "of another chart"),
        ({"metadata": {"name": ARUBA.main_kind}}, None, "without a Helm release"),
        (
            {"metadata": OWNED_BY_HELM["metadata"] | {"labels": {"helm.toolkit.fluxcd.io/name": "a"}}},
            HELM_RELEASE,
            "Flux manages",
        ),
        (OWNED_BY_HELM, HELM_RELEASE, ""),
    ],
)
async def test_an_installation_of_another_tool_is_left_alone(controller, release, cause):
    cluster = FakeCluster(  # `main_kind` names a CRD and a CompositeController that every installation has
        {f"compositecontrollers/{ARUBA.main_kind}": controller, f"definitions/{ARUBA.main_kind}": OWNED_BY_HELM}
        | {"compositecontrollers": [controller] if controller else []}
    )
    found = await find_installation(cluster, FakeHelm(release), ARUBA, namespace="")
    assert (found.name, found.namespace) == ("cloud", "ops")
    assert cause in found.foreign  # why the commands must not change the installation
    assert bool(found.release) == (not cause) == (not found.foreign)


async def test_an_installation_that_cannot_be_read_does_not_count_as_missing():
    with pytest.raises(CommandError, match="cannot read"):
        await find_installation(FakeCluster({ARUBA.main_kind: KubeFailure("timeout")}), FakeHelm(), ARUBA, namespace="")


@pytest.mark.parametrize(
    ("state", "namespace", "cause"),
    [
        ({"release": HELM_RELEASE._replace(version="0.10.0")}, "", "newer than this command"),  # the command has 0.2.0
        ({"saved_values": {}, "saved_version": "0.10.0"}, "", "newer than this command"),
        ({"release": HELM_RELEASE}, "elsewhere", "cannot be moved"),
        ({"has_crds": True}, "", "set crds.enabled=false"),
    ],
)
def test_an_installation_that_conflicts_with_the_existing_one_is_refused_with_its_cause(state, namespace, cause):
    installation = ChartInstallation(ARUBA, "a", "a", **state)
    with pytest.raises(CommandError, match=cause):
        check_installation(installation, effective_values(ARUBA, {}), "0.2.0", namespace, workloads=[])


def test_install_refuses_while_saps_operator_is_running():
    installation = ChartInstallation(COMPONENT, "a", "a", has_crds=True)
    sap = workload("ghcr.io/sap/component-operator:v1")
    with pytest.raises(CommandError, match=r"from-sap\.md"):
        check_installation(installation, {}, "0.1.0", namespace="", workloads=[sap])


async def test_an_old_kubernetes_is_refused():
    with pytest.raises(CommandError, match=r"v1\.29\.9-gke\.1, but the operators need 1\.30"):
        await check_cluster(FakeCluster({"/version": {"gitVersion": "v1.29.9-gke.1"}}))


DELETING_NAMESPACE = {"/namespaces/blog": {"metadata": {"name": "blog", "deletionTimestamp": "now"}}}


async def test_a_namespace_that_is_being_deleted_is_refused_before_it_can_fail_the_release():
    cluster = FakeCluster(DELETING_NAMESPACE)
    with pytest.raises(CommandError, match=r"blog, which is being deleted.*'component.rbac.namespaces={shop}'"):
        await check_namespaces_usable(cluster, listed=["blog", "shop"], created=["blog", "shop"])


async def test_the_final_check_asks_for_no_permission_in_a_namespace_that_is_being_deleted():
    web = {"metadata": {"name": "web", "namespace": "blog", "deletionTimestamp": "now"}}
    operator = "component-system", "component-operator-hooks"
    assert await _check_impersonation(FakeCluster(DELETING_NAMESPACE), operator, [web], "deployer", setup=None) == []


TEAM_ISOLATION = {"crossNamespaceDependencies": False}


async def plan_restricted_options(cluster, helm, **options):
    choices = Choices({"options": options}, registry="registry.example", restrict_to=("shop",))
    request = Request((COMPONENT,), choices, namespace="", api_key=None, timeout=0)
    [target] = await Installer(cluster, helm, request, print)._plan()  # one planned installation per operator
    return target.values["options"]


async def test_a_new_restricted_installation_separates_teams_except_for_options_that_the_user_has_set():
    options = await plan_restricted_options(FakeCluster(NO_WORKLOADS), FakeHelm(), remoteClusters=True)
    assert options == {"defaultServiceAccount": "deployer", "remoteClusters": True, **TEAM_ISOLATION}


@pytest.mark.parametrize("status", ["deployed", "uninstalled"])
async def test_a_restriction_keeps_the_options_of_an_earlier_installation(status):
    release = HELM_RELEASE._replace(chart=COMPONENT.name, status=status, values={"hookAuth": {"mode": "none"}})
    options = await plan_restricted_options(
        FakeCluster({**NO_WORKLOADS, f"/{COMPONENT.main_kind}": OWNED_BY_HELM}), FakeHelm(release)
    )
    assert options == {"defaultServiceAccount": "deployer"}


@pytest.mark.parametrize(
    ("spec", "option"),
    [
        ({"dependencies": [{"name": "a"}, {"name": "b", "namespace": "blog"}]}, "crossNamespaceDependencies"),
        ({"kubeConfig": {"secretRef": {"name": "a"}}}, "remoteClusters"),
    ],
)
async def test_options_that_separate_teams_are_refused_if_they_would_stop_existing_components(spec, option):
    cluster = FakeCluster(
        {**NO_WORKLOADS, "/components": [{"metadata": {"name": "web", "namespace": "shop"}, "spec": spec}]}
    )
    with pytest.raises(StopsObjectsError) as refusal:
        await plan_restricted_options(cluster, FakeHelm())
    (stopped,) = refusal.value.found
    assert stopped.names == ("Component shop/web",)
    assert f"options.{option} " in stopped.step
    await plan_restricted_options(cluster, FakeHelm(), **{option: True})


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("megabytes", "chosen", "memory"),
    [
        (100, {}, {"memoryRequest": "256Mi"}),  # the size of all Secrets, the user's values, and the resulting values
        (900, {}, {"memoryRequest": "1536Mi", "memoryLimit": "6Gi"}),
        (900, {"memoryLimit": "3Gi"}, {"memoryLimit": "3Gi"}),
        (900, {"resources": {"limits": {"cpu": 1}}}, {"resources": {"limits": {"cpu": 1}}}),
    ],
)
async def test_the_memory_of_metacontroller_grows_with_the_size_of_all_secrets(monkeypatch, megabytes, chosen, memory):
    async def measure(cluster, kind):
        return KindSize(objects=15_000, json_bytes=megabytes * 1e6) if kind == SECRETS else KindSize(0, 0)

    monkeypatch.setattr("hooks.cli.inspection.memory._measure", measure)
    aruba, component = await plan_installation(
        FakeCluster(NO_WORKLOADS), FakeHelm(), Choices({"aruba": {"metacontroller": chosen}})
    )
    assert aruba.values["metacontroller"] == {"enabled": True, **memory}
    assert "memoryLimit" not in component.values["metacontroller"]
    [server] = (item for item in render_chart(ARUBA, "a", "b", aruba.values) if item["kind"] == "StatefulSet")
    limit = server["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"].get("memory")
    assert limit == (None if "resources" in chosen else memory.get("memoryLimit", "2Gi"))


def test_a_sufficient_memory_limit_is_kept():  # `effective` values include the chart's defaults
    effective = {"metacontroller": {"memoryRequest": "64Mi", "memoryLimit": "512Mi"}}
    assert raise_memory(effective, chosen={}, estimate=MemoryEstimate({})) == {}


@pytest.mark.sweep
@pytest.mark.core
async def test_values_that_both_charts_have_need_no_name_of_an_operator():
    values = {"controller": {"replicas": 3}, "component": {"controller": {"replicas": 1}}}
    aruba, component = await plan_installation(FakeCluster(NO_WORKLOADS), FakeHelm(), Choices(values))
    assert (aruba.values["controller"], component.values["controller"]) == ({"replicas": 3}, {"replicas": 1})


async def test_a_workload_that_only_has_the_name_of_metacontroller_gets_no_permissions():
    impostor, real = workload("metacontroller:v4.17.2", "team"), workload("metacontroller:v4.17.2")
    cluster = FakeCluster(allowed=["system:serviceaccount:metacontroller:default"])
    assert await metacontroller.find_metacontroller(cluster, [impostor, real]) is real


async def test_a_label_restricted_hidden_or_outdated_metacontroller_is_refused():
    with pytest.raises(CommandError, match="target-label-selector"):
        metacontroller.check_usable(
            workload("metacontroller:v4.17.2", args=["--target-label-selector=a=b"]), OperatorSetup(ARUBA)
        )
    with pytest.raises(CommandError, match="was not found"):  # hidden: only its controller objects are found
        await metacontroller.check_none_is_hidden(FakeCluster({"/decoratorcontrollers": [{"metadata": {"name": "a"}}]}))
    schema = {"properties": {"url": {}}}
    for field in ("webhook", "sync", "hooks", "spec"):  # builds the schema of a webhook without `authorization`
        schema = {"properties": {field: schema}}
    crd = {"spec": {"versions": [{"schema": {"openAPIV3Schema": schema}}]}}
    with pytest.raises(CommandError, match="older than"):
        await metacontroller.check_crd(FakeCluster({".k8s.io": crd}))


@pytest.mark.parametrize(("stored_key_works", "replaced"), [(True, False), (False, True)])
async def test_a_stored_api_key_is_replaced_only_if_the_cloud_refuses_it(monkeypatch, stored_key_works, replaced):
    stored, offered = Credential("old", "example"), Credential("new", "example")

    async def find_refusal(key, *_):
        return "refused" if key is stored and not stored_key_works else ""

    monkeypatch.setattr(api_key, "_find_refusal", find_refusal)
    assert await api_key.choose_key(stored, offered, {}, None, print) == (offered if replaced else None)  # key to store


def test_a_secret_that_was_passed_in_place_of_its_file_is_not_printed(capsys, tmp_path):
    assert main(["install", "--kubeconfig", str(tmp_path), "--client-secret", "my-own-words"]) == 2
    assert "my-own-words" not in capsys.readouterr().err


def test_a_pod_with_the_image_of_an_earlier_attempt_is_no_failure():
    def pod(image):
        waiting = {"name": "a", "image": image, "state": {"waiting": {"reason": "ImagePullBackOff"}}}
        spec = {"nodeName": "a", "containers": [{"image": image}]}
        return {
            "metadata": {"name": "a", "labels": {"app": "a"}},
            "spec": spec,
            "status": {"containerStatuses": [waiting]},
        }

    rolling = workload("new", status={"observedGeneration": 1, "replicas": 2, "updatedReplicas": 1})
    assert describe_rollout(rolling, [pod("typo")])[0] == "Progressing"  # item 0 is the reason
    assert describe_rollout(rolling, [pod("new")])[0] == "ImagePullBackOff"


async def test_uninstall_refuses_if_the_helm_release_contains_a_cloud_project():
    project = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "Project", "metadata": {"name": "shop"}}
    with pytest.raises(CommandError, match="would also delete Project shop"):
        await uninstall._check_safe(
            FakeCluster(), [ChartInstallation(ARUBA, "a", "a", HELM_RELEASE._replace(objects=[project]))]
        )


@pytest.mark.parametrize(
    ("options", "answer", "code", "is_removed"),
    [
        ([], None, 0, True),
        (["--dry-run"], None, 0, False),
        (["--dry-run", "--yes"], "y\n", 0, False),
        (["--yes"], "", 0, True),
        ([], "y\n", 0, True),
        ([], "\n", 1, False),
        ([], "", 1, False),
    ],
)
def test_uninstall_asks_only_on_a_terminal(monkeypatch, capsys, options, answer, code, is_removed):
    """`answer` is None without a terminal."""
    removed = []

    async def find(cluster, args):
        return [ChartInstallation(ARUBA, "a", "a", HELM_RELEASE)]

    async def remove(cluster, args):
        removed.append(True)
        return 0

    monkeypatch.setattr(uninstall, "with_cluster", lambda command, args, action: asyncio.run(action(FakeCluster())))
    monkeypatch.setattr(uninstall, "_find_installed", find)
    monkeypatch.setattr(uninstall, "_uninstall", remove)
    monkeypatch.setattr(sys, "stdin", io.StringIO(answer))
    for stream in (sys.stdin, sys.stderr):
        monkeypatch.setattr(stream, "isatty", lambda: answer is not None)
    assert (main(["uninstall", *options]), bool(removed)) == (code, is_removed)
    assert is_removed or "would uninstall the Aruba operator" in capsys.readouterr().out


async def test_the_option_databases_in_is_refused_for_an_operators_namespace_and_without_the_aruba_operator():
    with pytest.raises(CommandError, match="could read the credentials"):
        await plan_installation(FakeCluster(NO_WORKLOADS), FakeHelm(), Choices({}, databases_in=("aruba-system",)))
    release = HELM_RELEASE._replace(chart=COMPONENT.name, values={"hookAuth": {"mode": "none"}})
    cluster = FakeCluster({**NO_WORKLOADS, f"/{COMPONENT.main_kind}": OWNED_BY_HELM})
    with pytest.raises(CommandError, match="add --operator aruba"):
        await plan_installation(cluster, FakeHelm(release), Choices({}, databases_in=("shop",)))


@pytest.mark.sweep
@pytest.mark.core
async def test_the_operator_is_added_to_the_rolebinding_of_an_earlier_installation():
    live = {"subjects": [earlier := OPERATOR_SUBJECT | {"namespace": "ops"}]}

    class PatchableCluster(FakeCluster):
        async def patch_path(self, path, change, manager):
            live.update(change)
            return live

    [aruba, _] = await plan_installation(FakeCluster(NO_WORKLOADS), FakeHelm(), Choices({}))
    rendered = render_chart(ARUBA, ARUBA.release, ARUBA.namespace, aruba.values)
    _, binding = secret_access.access_objects(["shop"], ARUBA.namespace, rendered)  # skips the Namespace
    for is_added in (True, False):
        assert await secret_access.add_missing_subject(PatchableCluster({SECRETS_ROLE: live}), binding) == is_added
    assert live["subjects"] == [earlier, OPERATOR_SUBJECT]


@pytest.mark.sweep
@pytest.mark.core
def test_the_export_has_one_metacontroller_and_no_secret(capsys):
    assert main([*EXPORT, "--restrict-to", "shop", "--databases-in", "shop"]) == 0
    printed, notes = capsys.readouterr()
    assert "they run only in shop, by default as the ServiceAccount deployer" in notes
    objects = list(yaml.safe_load_all(printed))
    kinds = [item["kind"] for item in objects]
    assert (kinds[0], kinds.count("StatefulSet"), kinds.count("Deployment")) == ("Namespace", 1, 2)
    assert not {"Secret", "Pod"} & set(kinds)
    names = {item["metadata"]["name"] for item in objects}
    assert {"dbaases.arubacloud.com", "backupschedules.arubacloud.com", "deployer"} <= names
    [binding] = (item for item in objects if item["kind"] == "RoleBinding" and item["roleRef"]["name"] == SECRETS_ROLE)
    assert (binding["metadata"]["namespace"], binding["subjects"]) == ("shop", [OPERATOR_SUBJECT])
    assert printed.count("create secret generic") == 3  # commands in place of the Secrets
    for item in objects:
        if item["kind"] in ("Namespace", "CustomResourceDefinition"):
            assert item["metadata"]["annotations"]["kustomize.toolkit.fluxcd.io/prune"] == "disabled"


@pytest.mark.parametrize(
    ("arguments", "cause"),
    [
        (
            [*EXPORT, "--operator=aruba", "--set=config.auth.single.clientId=a,config.auth.single.clientSecret=b"],
            "Secret",
        ),
        ([*EXPORT, "--set", "settings.mode=observe"], "below the name of its operator"),
        ([*EXPORT, "--set", "aruba.typo=1"], "typo"),
        (["install", "--export"], "--registry"),
        ([*EXPORT, "--databases-in", "component-system"], "could read the credentials"),
        ([*EXPORT, "--restrict-to", "component-system"], "could act as an operator"),
        ([*EXPORT, "--operator=component", "--restrict-to", "kube-system"], "could act as an operator"),
    ],
)
def test_an_export_that_is_refused_prints_nothing(capsys, arguments, cause):
    assert main(arguments) == 1
    printed = capsys.readouterr()
    assert printed.out == ""
    assert cause in printed.err


@pytest.mark.sweep
@pytest.mark.core
def test_the_export_has_only_the_metacontroller_that_the_values_choose(capsys):
    assert main([*EXPORT, "--set", "component.metacontroller.enabled=true"]) == 0
    servers = [item for item in yaml.safe_load_all(capsys.readouterr().out) if item["kind"] == "StatefulSet"]
    assert [item["metadata"]["namespace"] for item in servers] == [COMPONENT.namespace]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("chart", [ARUBA, COMPONENT], ids=["aruba", "component"])
@pytest.mark.parametrize("pin", [{}, {"tag": "build-1"}, {"digest": "sha256:" + "0" * 64}])
def test_an_upgrade_with_an_image_tag_changes_the_image_of_the_pods(chart, pin):
    previous = choose_values(chart, {}, Choices({"image": pin}, registry="r.example"), installed=False)
    choices = Choices({}, image_tag="1234567")
    values = choose_values(chart, previous, choices, installed=True)
    (deployment,) = (item for item in render_chart(chart, "a", "b", values) if item["kind"] == "Deployment")
    assert deployment["spec"]["template"]["spec"]["containers"][0]["image"] == f"r.example/{chart.name}:1234567"
    assert not describe_kept_image(previous, values, choices, is_same_version=True)


@pytest.mark.parametrize(
    ("image", "is_same_version", "note"),
    [
        ({"repository": "old"}, True, "the nodes keep the build that they already have"),
        ({"repository": "old", "tag": "build-1"}, False, "Its image stays at build-1"),
        ({"repository": "old"}, False, ""),
        ({"repository": "new"}, True, ""),
    ],
)
def test_an_upgrade_says_when_the_pods_keep_their_code(image, is_same_version, note):
    previous = {"image": image | {"repository": "old"}}
    printed = describe_kept_image(previous, {"image": image}, Choices({}), is_same_version=is_same_version)
    assert note in printed
    assert bool(printed) == bool(note)


@pytest.mark.parametrize("tag", ["", "team/operator:2"])
def test_an_invalid_image_tag_is_refused(capsys, tag):
    with pytest.raises(SystemExit):
        main([*EXPORT, "--image-tag", tag])
    assert "is not the tag of an image" in capsys.readouterr().err


async def plan_installation(cluster, helm, choices):
    request = Request((), choices._replace(registry="registry.example"), namespace="", api_key=None, timeout=0)
    return await Installer(cluster, helm, request, print)._plan()


@pytest.mark.sweep
@pytest.mark.core
async def test_the_operator_with_the_chosen_metacontroller_is_installed_first_and_shares_it():
    choices = Choices({"component": {"metacontroller": {"enabled": True}}})
    targets = await plan_installation(FakeCluster(NO_WORKLOADS), FakeHelm(), choices)
    assert [(target.installation.chart, target.values["metacontroller"]) for target in targets] == [
        (COMPONENT, {"enabled": True}),
        (ARUBA, {"namespace": COMPONENT.namespace, "serviceAccount": "metacontroller"}),
    ]


async def test_restrict_to_is_refused_in_a_cluster_that_has_only_the_aruba_operator():
    cluster = FakeCluster({**NO_WORKLOADS, f"/{ARUBA.main_kind}": OWNED_BY_HELM})
    with pytest.raises(CommandError, match="add --operator component"):
        await plan_installation(
            cluster,
            FakeHelm(HELM_RELEASE._replace(values={"hookAuth": {"mode": "none"}})),
            Choices({}, registry="", restrict_to=("shop",)),
        )

"""What the fields of a Kustomization or a HelmRelease become, and which objects a Component can take over."""

from __future__ import annotations

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.importing.fields import FIELDS  # for each Flux kind, a row for each field
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.switch import import_flux, switch_order
from hooks.component.model.spec import ComponentSpec
from tests.support.component.flux_objects import flux_object
from tests.support.component.user import component

KUSTOMIZATION, HELM_RELEASE = "Kustomization", "HelmRelease"
SECRET = {"kind": "Secret", "name": "more"}
JOB = {"kind": "Job", "name": "a"}
CHART = {  # the source of each HelmRelease of `flux_object`
    "apiVersion": "source.toolkit.fluxcd.io/v1",
    "kind": "OCIRepository",
    "metadata": {"name": "chart", "namespace": "default"},
    "spec": {"url": "oci://registry.example/charts/web"},
}


def import_results(*objects, only=None, parents=(), absent=()):
    """Returns each Component and its notes by the Flux object's name (app by default). `only` has the names to import.

    `parents` pairs an object with the Kustomization that applies it. `absent` has the keys of missing optional Secrets.
    """
    by_key = {Key.of(obj): obj for obj in (CHART, *objects)}
    setup = FluxSetup(by_key, {Key.of(child): Key.of(parent) for child, parent in parents}, frozenset(absent))
    selected = [key for key in setup.applied if only is None or key.name in only]  # Kustomizations and HelmReleases
    return {result.origin.name: result for result in import_flux(setup, selected)}


def notes(result) -> str:
    return "\n".join(note.text for note in result.notes)


def with_deps(name: str, *dependencies: str, kind: str = KUSTOMIZATION, **spec):
    return flux_object(kind, name, dependsOn=[{"name": other} for other in dependencies], **spec)


@pytest.mark.parametrize(
    ("kind", "spec", "expected", "note"),  # Flux's kind and spec, fields of the Component's spec, and part of a note
    [
        (KUSTOMIZATION, {"path": "./a/", "wait": True, "force": False}, {"path": "a", "deletePolicy": None}, ""),
        (KUSTOMIZATION, {"prune": False}, {"deletePolicy": "Orphan"}, ""),
        (
            KUSTOMIZATION,
            {"deletionPolicy": "Orphan"},
            {"deletePolicy": "Orphan"},
            "also keeps the objects that a commit removes",
        ),
        (
            KUSTOMIZATION,
            {"prune": False, "deletionPolicy": "Delete"},
            {"deletePolicy": "Orphan"},
            "when the Component is deleted",
        ),
        (KUSTOMIZATION, {"serviceAccountName": "team"}, {"serviceAccountName": "team", "reapplyInterval": "10m"}, ""),
        (KUSTOMIZATION, {}, {"wait": False}, ""),
        (KUSTOMIZATION, {"wait": False, "healthChecks": []}, {"wait": False}, ""),
        (KUSTOMIZATION, {"healthChecks": [JOB]}, {"wait": None}, "waits for all its own objects, and for no others"),
        (KUSTOMIZATION, {"wait": True, "healthChecks": [JOB]}, {"wait": None}, ""),
        (KUSTOMIZATION, {"suspend": True}, {"suspend": True}, "is suspended too"),
        (
            KUSTOMIZATION,
            {"dependsOn": [{"name": "x", "namespace": "y"}]},
            {"dependencies": [{"name": "x", "namespace": "y"}]},
            "not found",
        ),
        (HELM_RELEASE, {}, {"sourceRef": {"fluxOciRepository": {"name": "chart"}}, "path": "web", "name": None}, ""),
        (HELM_RELEASE, {"targetNamespace": "shop"}, {"name": "shop-app", "namespace": "shop", "timeout": "5m"}, ""),
        # Flux shortens a long name with a hash.
        (HELM_RELEASE, {"releaseName": "a" * 54}, {"name": "a" * 40 + "-a3f01b693925"}, ""),
        (HELM_RELEASE, {"storageNamespace": "other"}, {}, ""),
        (HELM_RELEASE, {"values": {"a": None, "b": [{}]}}, {"values": {"a": None, "b": [{}]}}, ""),
        (
            HELM_RELEASE,
            {"valuesFrom": [SECRET, SECRET | {"valuesKey": "k", "targetPath": "a.b"}]},
            {"valuesFrom": [SECRET | {"key": "values.yaml"}, SECRET | {"key": "k", "targetPath": "a.b"}]},
            "",
        ),
        (HELM_RELEASE, {"valuesFrom": [SECRET | {"name": "values-dh86b5cgm5"}]}, {}, "changes with its content"),
        (
            HELM_RELEASE,
            {"postRenderers": [{"kustomize": {"patches": [{"patch": text}]}} for text in "ab"]},
            {"postBuild": {"patches": [{"patch": "a"}, {"patch": "b"}]}},
            "also changes the chart's hooks",
        ),
        (HELM_RELEASE, {"install": {"crds": "Skip"}}, {"skipCrds": True}, ""),
        (HELM_RELEASE, {"upgrade": {"crds": "Skip"}}, {"skipCrds": None}, "also updates the chart's CRDs"),
        (HELM_RELEASE, {"commonMetadata": {"labels": {"a": "b"}}, "postRenderStrategy": "combined"}, {}, ""),
        (HELM_RELEASE, {"install": {"disableHooks": True}}, {"skipHooks": None}, "runs install hooks"),
        (HELM_RELEASE, {"upgrade": {"disableHooks": True}}, {"skipHooks": True}, "hooks of all operations"),
        (
            HELM_RELEASE,
            {"test": {"enable": True}, "upgrade": {"disableHooks": True}},
            {"runTests": None},
            "skips the chart's tests",
        ),
        (HELM_RELEASE, {"upgrade": {"disableWait": True}, "install": {"disableWait": True}}, {"wait": False}, ""),
        (HELM_RELEASE, {"install": {"disableWait": True}}, {"wait": None}, "upgrade.disableWait is not set"),
        (HELM_RELEASE, {"upgrade": {"disableWaitForJobs": True}}, {"wait": None}, "waits for Jobs"),
        (HELM_RELEASE, {"test": {"enable": True}}, {"runTests": True}, ""),
        (
            HELM_RELEASE,
            {"test": {"enable": True, "ignoreFailures": True}},
            {"runTests": None},
            "spec.runTests is not set",
        ),
        (HELM_RELEASE, {"upgrade": {"remediation": {"retries": 2}}}, {"rollback": {"history": 5, "retries": 2}}, ""),
        (HELM_RELEASE, {"upgrade": {"remediation": {"retries": -1}}}, {"retries": {"upgrade": -1}}, "never rolls back"),
        (HELM_RELEASE, {"install": {"remediation": {"retries": 3}}}, {"retries": {"install": 3}}, ""),
        (
            HELM_RELEASE,
            {action: {"strategy": {"name": "RetryOnFailure"}} for action in ("install", "upgrade")},
            {"retries": {"install": -1, "upgrade": -1}, "retryInterval": "5m", "rollback": None},
            "",
        ),
        (HELM_RELEASE, {"maxHistory": 50}, {"rollback": {"history": 10, "automatic": False}}, ""),  # 10 at most
        (
            HELM_RELEASE,
            {"driftDetection": {"ignore": [{"paths": ["/spec/a"], "target": {"name": name}} for name in ("a", "b.*")]}},
            {"ignoreFields": [{"paths": ["/spec/a"], "name": "a"}]},
            "rules with a pattern",
        ),
    ],
)
def test_a_field_of_flux_is_translated_or_gets_a_note(kind, spec, expected, note):
    result = import_results(flux_object(kind, **spec))["app"]
    assert {name: result.component["spec"].get(name) for name in expected} == expected
    assert note in notes(result) if note else not result.notes
    assert not result.is_blocked  # no note is an error


@pytest.mark.parametrize(
    ("kind", "spec", "error"),
    [
        (HELM_RELEASE, {"uninstall": {"disableHooks": True}}, "the Component runs uninstall hooks"),
        (KUSTOMIZATION, {"namePrefix": "a-"}, "spec.namePrefix has no equivalent"),
        (KUSTOMIZATION, {"patchesStrategicMerge": [{"kind": "Job"}]}, "spec.patchesStrategicMerge.kind is unknown"),
        (KUSTOMIZATION, {"images": [{"name": "a", "policy": "b"}]}, "spec.images.policy is unknown"),
        (
            KUSTOMIZATION,
            {"kubeConfig": {"configMapRef": {"name": "a"}}},
            "spec.kubeConfig.configMapRef has no equivalent",
        ),
        (
            KUSTOMIZATION,
            {"kubeConfig": {"secretRef": {"name": "a"}}, "serviceAccountName": "b"},
            "impersonates no ServiceAccount",
        ),
        (KUSTOMIZATION, {"decryption": {"provider": "sops"}}, "needs a secretRef"),
        (
            KUSTOMIZATION,
            {"sourceRef": {"kind": "HelmRepository", "name": "a"}},
            "the kind HelmRepository has no equivalent",
        ),
        (KUSTOMIZATION, {"dependsOn": ["a"]}, "spec.dependsOn is incomplete"),
        (KUSTOMIZATION, {"sourceRef": None}, "spec.sourceRef or spec.path is incomplete"),
        (
            KUSTOMIZATION,
            {"postBuild": {"substitute": {"A": 1}}},
            "spec.postBuild.substitute.A of the Component would not be valid",
        ),
        (
            HELM_RELEASE,
            {"chartRef": {"kind": "HelmChart", "name": "a"}},
            "the name of the chart in HelmChart default/a is unknown",
        ),
    ],
)
def test_a_field_that_cannot_be_translated_blocks_the_takeover(kind, spec, error):
    result = import_results(flux_object(kind, **spec))["app"]
    assert error in notes(result)
    assert (result.is_blocked, result.takes_over) == (True, False)  # takes_over: it replaces Flux's object when applied


@pytest.mark.parametrize("kind", ["apiextensions.k8s.io_CustomResourceDefinition", "_Namespace"])
def test_a_helm_release_with_crds_gets_a_note_that_they_will_be_updated(kind):
    release = flux_object(HELM_RELEASE) | {"status": {"inventory": {"entries": [{"id": f"_a_{kind}"}]}}}
    assert ("also updates the chart's CRDs" in notes(import_results(release)["app"])) == (kind != "_Namespace")


def test_the_translation_table_names_only_fields_that_a_component_has():
    names = {name.partition(".")[0] for rows in FIELDS.values() for row in rows for name in row.becomes.split()}
    assert names <= ComponentSpec.model_fields.keys()  # `becomes` names the Component's fields


def test_a_chart_template_becomes_the_helm_chart_that_flux_has_created():
    source = {"kind": "HelmRepository", "name": "charts"}
    template = {"spec": {"chart": "team/web", "version": "1.x", "sourceRef": source | {"namespace": "flux-system"}}}
    result = import_results(flux_object(HELM_RELEASE, chartRef=None, chart=template))["app"]
    # `inputs` are the new objects that the Component refers to.
    ((chart,), reference) = result.inputs, {"name": "default-app", "namespace": "flux-system"}
    assert chart["metadata"] == result.component["spec"]["sourceRef"]["fluxHelmChart"] == reference
    assert chart["spec"] == {"interval": "10m", "chart": "team/web", "version": "1.x", "sourceRef": source}
    assert result.component["spec"]["path"] == "web"


def import_template(kind, **spec):
    release = flux_object(HELM_RELEASE)
    release["spec"] = {"interval": "10m", "chart": {"kind": kind, "spec": spec}}
    return import_results(release)["app"]


@pytest.mark.parametrize("layer", [None, {"operation": "extract"}])
def test_a_chart_template_becomes_the_oci_repository_that_flux_has_created(layer):
    spec = {"url": "oci://registry.example/charts/web", "ref": {"semver": "1.x"}, "secretRef": {"name": "login"}}
    spec |= {"layerSelector": layer} if layer else {}
    result = import_template("OCIRepository", version="*", reconcileStrategy="ChartVersion", **spec)
    (source,) = result.inputs
    default = {"mediaType": "application/vnd.cncf.helm.chart.content.v1.tar+gzip", "operation": "copy"}
    assert (source["kind"], source["metadata"]) == ("OCIRepository", {"name": "default-app", "namespace": "default"})
    assert source["spec"] == {"interval": "10m", "layerSelector": default, **spec}
    assert result.component["spec"]["sourceRef"] == {"fluxOciRepository": {"name": "default-app"}}
    assert (result.component["spec"]["path"], result.is_blocked) == ("web", False)


def test_a_helm_chart_gets_only_the_fields_that_flux_copies_from_the_template():
    spec = {"chart": "web", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}
    verify = {"provider": "cosign", "trustedRootSecretRef": {"name": "root"}}
    result = import_template("HelmChart", insecure=True, verify=verify, **spec)
    assert result.inputs[0]["spec"] == {"interval": "10m", "verify": {"provider": "cosign"}, **spec}
    assert not result.is_blocked
    assert import_template("Bucket", **spec).is_blocked


@pytest.mark.parametrize(
    ("copies", "path"),
    [
        ({"@git/apps/base/**": "@artifact/base/", "@git/apps/prod/**": "@artifact/prod/"}, "apps/prod"),
        ({"@git/apps/**": "@artifact/"}, "apps/prod"),
        ({"@git/apps/base/**": "@artifact/base/", "@git/envs/prod/**": "@artifact/prod/"}, None),
        ({"@git/apps/eu/**": "@artifact/prod/"}, None),
        ({"@git/prod/a/**": "@artifact/prod/a/"}, None),
    ],
)
def test_an_external_artifact_is_replaced_by_its_source_only_if_it_keeps_the_folder_layout(copies, path):
    artifact = {"name": "apps", "copy": [{"from": origin, "to": target} for origin, target in copies.items()]}
    spec = {"sources": [{"alias": "git", "kind": "GitRepository", "name": "all"}], "artifacts": [artifact]}
    generator = CHART | {"apiVersion": "source.extensions.fluxcd.io/v1beta1", "kind": "ArtifactGenerator", "spec": spec}
    result = import_results(
        generator, flux_object(KUSTOMIZATION, path="prod", sourceRef={"kind": "ExternalArtifact", "name": "apps"})
    )
    spec = result["app"].component["spec"]
    replaced = {"fluxGitRepository": {"name": "all"}}, path
    kept = {"fluxExternalArtifact": {"name": "apps"}}, "prod"
    assert (spec["sourceRef"], spec["path"]) == (replaced if path else kept)


def test_a_chart_in_an_external_artifact_is_in_the_folder_that_its_generator_fills():
    copies = [{"from": "@chart/", "to": "@artifact/"}, {"from": "@git/a.yaml", "to": "@artifact/shop/values.yaml"}]
    spec = {"artifacts": [{"name": "composed", "copy": copies}]}
    generator = CHART | {"apiVersion": "source.extensions.fluxcd.io/v1beta1", "kind": "ArtifactGenerator", "spec": spec}
    release = flux_object(HELM_RELEASE, chartRef={"kind": "ExternalArtifact", "name": "composed"})
    spec = import_results(generator, release)["app"].component["spec"]
    assert (spec["sourceRef"], spec["path"]) == ({"fluxExternalArtifact": {"name": "composed"}}, "shop")
    assert "set spec.path" in notes(import_results(release)["app"])


@pytest.mark.parametrize("arguments", [["--default-service-account=team"], ["--default-service-account", "team"]])
def test_the_default_service_account_of_a_multi_tenant_flux_is_kept(arguments):
    controller = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "kustomize-controller"}}
    controller["spec"] = {"template": {"spec": {"containers": [{"args": ["--watch-all-namespaces", *arguments]}]}}}
    results = import_results(controller, flux_object(KUSTOMIZATION, "a"), flux_object(HELM_RELEASE, "b"))
    assert [results[name].component["spec"].get("serviceAccountName") for name in "ab"] == ["team", None]


def test_an_optional_reference_is_left_out_only_if_it_is_known_to_be_absent():
    refs = [SECRET | {"name": name, "optional": True} for name in ("gone", "there")]
    absent = [Key("", "Secret", "default", "gone")]
    result = import_results(flux_object(HELM_RELEASE, valuesFrom=refs), absent=absent)["app"]
    assert [ref["name"] for ref in result.component["spec"]["valuesFrom"]] == ["there"]
    assert len(result.notes) == 2  # one for each reference


@pytest.mark.parametrize("text", ["${B}", "pa$$w0rd"])
def test_the_component_keeps_the_flux_markers_that_disable_pruning_and_substitution(text):
    parent, child = (
        flux_object(KUSTOMIZATION, "parent", postBuild={"substitute": {"A": "a"}}),
        flux_object(HELM_RELEASE, values={"a": text}),
    )
    child["metadata"]["labels"] = {f"kustomize.toolkit.fluxcd.io/{name}": "disabled" for name in ("name", "prune")}
    result = import_results(parent, child, parents=[(child, parent)])["app"]
    metadata = result.component["metadata"]
    assert "remove that annotation" in notes(result)
    assert metadata["labels"] == {"kustomize.toolkit.fluxcd.io/prune": "disabled"}
    assert metadata["annotations"] == {"kustomize.toolkit.fluxcd.io/substitute": "disabled"}


@pytest.mark.parametrize(
    ("manager", "suspend", "takes_over"),
    [
        ("flux", True, True),
        ("kubectl-patch", True, False),
        ("kustomize-controller", True, False),
        ("kustomize-controller", False, False),
    ],
)
def test_a_suspension_counts_only_if_git_sets_it(manager, suspend, takes_over):
    live = flux_object(KUSTOMIZATION, suspend=suspend)
    live["metadata"] |= {"uid": "1", "managedFields": [{"manager": manager, "fieldsV1": {"f:spec": {"f:suspend": {}}}}]}
    result = import_results(live, parents=[(live, flux_object(KUSTOMIZATION, "parent"))])["app"]
    assert (result.takes_over, "suspend" in notes(result)) == (takes_over, True)


def test_flux_objects_are_suspended_before_their_dependencies_and_imported_after_them():
    objects = with_deps("c", "b"), with_deps("a"), with_deps("b", "a"), with_deps("x", "y"), with_deps("y", "x")
    setup = FluxSetup({Key.of(obj): obj for obj in objects})
    assert [[key.name for key in group] for group in switch_order(setup, setup.applied)] == [
        *map(list, "cba"),  # three groups of one
        ["x", "y"],  # a cycle
    ]
    assert list(import_results(*objects[:3])) == ["a", "b", "c"]


def test_an_object_stays_with_flux_as_long_as_one_that_depends_on_it_does():
    objects = with_deps("a"), with_deps("b", "a"), with_deps("c", "b", namePrefix="c-"), with_deps("d", "a")
    results = import_results(*objects)
    assert {name for name, result in results.items() if result.takes_over} == {"d"}
    assert "Flux would stop updating Kustomization default/b" in notes(results["a"])
    assert "dependencies" not in results["d"].component["spec"]
    assert not import_results(*objects[:2], only="a")["a"].takes_over  # b is not selected, so it stays with Flux
    assert import_results(objects[0], with_deps("b", "a", suspend=True), only="a")["a"].takes_over


def test_a_dependency_on_the_parent_is_left_out_because_the_parent_waits_for_its_children():
    parent, other, child = with_deps("parent"), with_deps("other", "parent"), with_deps("child", "other")
    results = import_results(parent, other, child, parents=[(child, parent), (parent, parent)])
    assert [bool(results[name].component["spec"].get("dependencies")) for name in ("other", "child")] == [True, False]
    assert "applies itself" not in notes(results["parent"])


def test_a_helm_release_with_the_name_of_a_kustomization_keeps_its_release_name():
    results = import_results(
        flux_object(HELM_RELEASE),
        flux_object(KUSTOMIZATION),
        with_deps("b", "app", kind=HELM_RELEASE),
        only=("app", "b"),
    )
    assert results["b"].component["spec"]["dependencies"] == [{"name": "app-release"}]
    earlier = component("app", skipTemplates=True) | {"metadata": {"name": "app", "namespace": "default"}}
    release = import_results(flux_object(HELM_RELEASE), earlier)["app"].component  # skipTemplates: from a Kustomization
    assert (release["metadata"]["name"], release["spec"]["name"]) == ("app-release", "app")


def test_no_other_component_is_overwritten_or_suspended():
    applied = {"status": {"inventory": [{}]}}
    earlier = import_results(flux_object(KUSTOMIZATION))["app"].component | applied
    assert import_results(flux_object(KUSTOMIZATION), earlier)["app"].takes_over
    assert import_results(flux_object(KUSTOMIZATION, path="other"), earlier)["app"].component is None  # left out
    assert import_results(flux_object(KUSTOMIZATION, namePrefix="a-"), earlier)["app"].component is None
    clashing = flux_object(KUSTOMIZATION), flux_object(HELM_RELEASE), flux_object(KUSTOMIZATION, "app-release")
    assert import_results(*clashing)["app-release"].component is None

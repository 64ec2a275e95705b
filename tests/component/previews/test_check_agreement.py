"""`check` and the operators refuse the same files, and accept the same files.

Each case is a repository. Its files at the top are applied by hand, and its folders are the sources of Components.
`# <-` marks the line that `check` must name.
"""

from __future__ import annotations

import asyncio
import json
from textwrap import indent
from typing import NamedTuple

import pytest
import yaml

from hooks.common.kube_types.results import RequestFailed
from tests.support import schedules
from tests.support.component.cloud_objects import running_both_operators
from tests.support.component.running import running_user
from tests.support.component.user import blueprint, crd_manifest

MARK = "# <-"
OURS = "component-operator.cs.sap.com"
CHART = {"app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}"}
GIT = "sourceRef: {fluxGitRepository: {name: repository}}"
ELSEWHERE = "sourceRef: {fluxHelmChart: {name: vendor}}"
IN_PROJECT = "projectReference: {name: shop}"


class Case(NamedTuple):
    files: dict[str, str]
    text: str = ""
    """A part of the message of `check` and of the operator. It is empty if both accept the files."""
    operator_text: str = ""
    """The operator's words, if they differ."""


def manifest(api_version: str, kind: str, name: str, body: str = "", metadata: str = "") -> str:
    return (
        f"---\napiVersion: {api_version}\nkind: {kind}\nmetadata:\n  name: {name}\n{indent(metadata, '  ')}\n{body}\n"
    )


def annotated(*lines: str) -> str:
    return "\n  ".join(["annotations:", *lines])


def component(spec: str = "", metadata: str = "", name: str = "app", source: str = GIT) -> str:
    lines = [source, "" if "path:" in spec else f"path: {name}", spec]
    return manifest("core.cs.sap.com/v1alpha1", "Component", name, "spec:\n" + indent("\n".join(lines), "  "), metadata)


def config_map(metadata: str = "", name: str = "settings", body: str = "data: {a: b}") -> str:
    return manifest("v1", "ConfigMap", name, body, metadata)


def cloud(kind: str, name: str, spec: str = "", metadata: str = "") -> str:
    return manifest("arubacloud.com/v1alpha1", kind, name, "spec:\n" + indent(spec, "  "), metadata)


def app(spec: str = "", metadata: str = "", objects: str = config_map(), source: str = GIT) -> dict[str, str]:
    return {
        "app.yaml": component(spec, metadata, source=source),
        "app/objects.yaml": config_map(name="first") + objects,
    }


def chart(objects: str, spec: str = "") -> dict[str, str]:
    return CHART | {"app.yaml": component(spec), "app/templates/objects.yaml": config_map(name="first") + objects}


def two_apps(first: str, second: str, folder: str = "") -> dict[str, str]:
    """`folder` is a folder of a chart. Without it, the objects are plain manifests."""
    files = {"apps.yaml": component(name="one") + component("dependencies: [{name: one}]", name="two")}
    for name, objects in (("one", first), ("two", second)):
        files[f"{name}/{folder}objects.yaml"] = objects
        if folder:
            files[f"{name}/Chart.yaml"] = CHART["app/Chart.yaml"]
    return files


def in_project(*objects: str) -> dict[str, str]:
    return {"project.yaml": cloud("Project", "shop", "description: Shop"), "cloud.yaml": "".join(objects)}


def vpc(metadata: str = "", spec: str = IN_PROJECT, name: str = "main") -> str:
    return cloud("VPC", name, spec, metadata)


def schedule(spec: str = "schedule: 0 3 * * *", template: str = "", metadata: str = "") -> dict[str, str]:
    template = f"kind: Backup\nspec: {{volumeReference: {{name: data}}}}\n{template}"
    nightly = cloud("BackupSchedule", "nightly", f"keep: 2\n{spec}\ntemplate:\n{indent(template, '  ')}", metadata)
    return in_project(cloud("BlockStorage", "data", f"{IN_PROJECT}\nsizeGB: 20"), nightly)


def from_blueprint(spec: str) -> dict[str, str]:
    files = manifest("core.cs.sap.com/v1alpha1", "Blueprint", "app", "spec:\n" + indent(spec, "  "))
    return {"app.yaml": component("path: .", source="sourceRef: {blueprint: {name: app}}"), "files.yaml": files}


def wrong_annotation(name: str, value: str) -> Case:
    return Case(app(objects=config_map(annotated(f"{OURS}/{name}: '{value}' {MARK}"))), f'{name} is "{value}"')


def wrong_policy(name: str, value: str) -> Case:
    files = in_project(vpc(annotated(f"arubacloud.com/{name}: '{value}' {MARK}")))
    return Case(files, f"{name} has the invalid value '{value}'")


NAMESPACE = manifest("v1", "Namespace", "shop")
CRD = "---\n" + crd_manifest("example.com")
HOOK = annotated("helm.sh/hook: pre-install")
DELETED_HOOK = annotated("helm.sh/hook: pre-install", "helm.sh/hook-delete-policy: hook-succeeded")
RULE = "- apiVersion: v1\n  kind: ConfigMap\n  current: "
OWN_MISTAKES = {
    "prune": ("", annotated(f"{OURS}/prune: confirm-date {MARK}"), 'prune is "confirm-date"'),
    "drift": ("", annotated(f"{OURS}/drift: corect {MARK}"), 'drift is "corect"'),
    "restart-policy": ("", annotated(f"{OURS}/restart-policy: always {MARK}"), 'restart-policy is "always"'),
    "reapply-interval": (f"reapplyInterval: hourly {MARK}", "", 'spec.reapplyInterval is "hourly"'),
    "service-account": (f"serviceAccountName: Deployer {MARK}", "", 'spec.serviceAccountName is "Deployer"'),
    "provider": (f"decryption:\n  provider: vault {MARK}\n  secretRef: {{name: keys}}", "", "set it to sops"),
    "secret-with-slash": (f"valuesFrom:\n- name: other/values {MARK}", "", "a name cannot contain a slash"),
    "values-list": (f"values: [a] {MARK}", "", "spec.values must be an object"),
    "path-outside": (f"path: ../app {MARK}", "", "is outside the source"),
    "pointer": (f"ignoreFields:\n- paths: [spec.replicas] {MARK}", "", "spec.ignoreFields[0]"),
    "health-check": (f"healthCheckExprs:\n{RULE}status.ready == {MARK}", "", "is not valid CEL"),
    "second-rule": (f"healthCheckExprs: {MARK}\n{RULE}'true'\n{RULE}'true'", "", "is a second rule"),
    "target-namespace": (f"postBuild:\n  targetNamespace: shop {MARK}", "", "needs spec.postBuild.syntax"),
}
"""Mistakes in a Component itself, which `check` must find also if it does not have the source."""
MISTAKES = {
    **{name: Case(app(spec, meta), text) for name, (spec, meta, text) in OWN_MISTAKES.items()},
    "unknown-field": Case(app(f"prune: true {MARK}"), "spec.prune", ".spec.prune"),
    "enum": Case(app(f"deletePolicy: Keep {MARK}"), 'Unsupported value: "Keep"'),
    "duration": Case(app(f"timeout: 1d {MARK}"), "should match"),
    "two-sources": Case(
        app(source=f"sourceRef: {{blueprint: {{name: a}}, fluxBucket: {{name: a}}}} {MARK}"), "Exactly one"
    ),
    "url": Case(app(source=f"sourceRef:\n  httpRepository:\n    url: example.com/a.tgz {MARK}"), "not a valid URL"),
    "missing-path": Case(app(f"path: ap {MARK}"), "no such folder"),
    "values-file": Case(app(f"valuesFiles: [prod.yaml] {MARK}"), "is not a file in the source"),
    "values-key": Case(
        app(f"valuesFrom: [{{kind: ConfigMap, name: values}}] {MARK}") | {"settings.yaml": config_map(name="values")},
        "has no key values",
    ),
    "patch": Case(
        app(f"postBuild: {MARK}\n  patches:\n  - patch: '{{kind: Secret, metadata: {{name: a}}}}'"), "Secret"
    ),
    "own-dependency": Case(app(f"dependencies: [{{name: app}}] {MARK}"), "default/app -> default/app"),
    "missing-dependency": Case(app(f"dependencies:\n- name: data {MARK}"), "default/data is not found"),
    "dependency-name": Case(app(f"dependencies: {MARK}\n- name: Data"), "default/Data"),
    "label": Case(app(metadata=f"labels:\n  team: a b {MARK}"), "a valid label must be"),
    "adoption-policy": wrong_annotation("adoption-policy", "sometimes"),
    "reconcile-policy": wrong_annotation("reconcile-policy", "twice"),
    "update-policy": wrong_annotation("update-policy", "patch"),
    "delete-policy": wrong_annotation("delete-policy", "keep"),
    "apply-order": wrong_annotation("apply-order", "first"),
    "delete-order": wrong_annotation("delete-order", "40000"),
    "purge-order": wrong_annotation("purge-order", "1.5"),
    "moved": wrong_annotation("moved", "yes"),
    "status-hint": Case(app(objects=config_map(annotated(f"{OURS}/status-hint: ready {MARK}"))), "status-hint"),
    "argo-hook": Case(app(objects=config_map(annotated(f"argocd.argoproj.io/hook: SyncFail {MARK}"))), "Argo CD hook"),
    "before-namespace": Case(
        app(objects=NAMESPACE + config_map("namespace: shop\n" + annotated(f"{OURS}/apply-order: '-1' {MARK}"))),
        "cannot exist without Namespace shop",
    ),
    "duplicate": Case(
        app() | {"app/objects.yaml": config_map(name=f"first {MARK}") + config_map(name="first")},
        "is a duplicate object",
    ),
    "old-version": Case(
        app(objects=manifest(f"batch/v1beta1 {MARK}", "CronJob", "nightly")), "no CronJob in apiVersion batch/v1beta1"
    ),
    "unquoted-value": Case(app(objects=config_map(body=f"data:\n  port: 80 {MARK}")), "write the value in quotes"),
    "object-name": Case(app(objects=config_map(name=f"my_settings {MARK}")), "metadata.name"),
    "object-label": Case(app(objects=config_map(f"labels:\n  chart: app-1.0+build {MARK}")), "a valid label must be"),
    "capital-suffix": Case(app() | {"app/more.YAML": config_map(name=f"a_b {MARK}")}, "metadata.name"),
    "annotation-in-chart": Case(chart(config_map(annotated(f"{OURS}/confirm: all {MARK}"))), "a chart must not set"),
    "hook": Case(chart(config_map(HOOK, body=f"data:\n  port: 80 {MARK}")), "write the value in quotes"),
    "test-hook": Case(
        chart(config_map(annotated("helm.sh/hook: test"), body=f"data:\n  port: 80 {MARK}"), "runTests: true"),
        "write the value in quotes",
    ),
    "two-owners": Case(two_apps(config_map(), config_map(name=f"settings {MARK}")), "Component default/one"),
    "two-owners-of-namespace": Case(two_apps(NAMESPACE, NAMESPACE.replace("shop", f"shop {MARK}")), "default/one"),
    "two-owners-of-crd": Case(two_apps(CRD, CRD.replace("s.example.com", f"s.example.com {MARK}")), "default/one"),
    "hook-outside-chart": Case(two_apps(config_map(HOOK), config_map(HOOK, f"settings {MARK}")), "default/one"),
    "two-owners-of-hook": Case(
        two_apps(config_map(HOOK), config_map(HOOK, f"settings {MARK}"), "templates/"), "default/one"
    ),
    "two-owners-by-adoption": Case(
        two_apps(config_map(), config_map(annotated(f"{OURS}/adoption-policy: always"), f"settings {MARK}")),
        "default/one",
        "is owned by Component default/two",
    ),
    "not-moved": Case(
        two_apps(config_map(annotated(f"{OURS}/moved: 'false'")), config_map(name=f"settings {MARK}")), "default/one"
    ),
    "blueprint-path": Case(from_blueprint(f"files:\n  /a.yaml: '' {MARK}"), "is not a valid path"),
    "blueprint-base64": Case(from_blueprint(f"binaryFiles:\n  logo.png: '%' {MARK}"), "base64"),
    "blueprint-type": Case(from_blueprint(f"files:\n  a.yaml: [] {MARK}"), "string"),
    "blueprint-object": Case(
        from_blueprint("files:\n  a.yaml: |\n" + indent(config_map(annotated(f"{OURS}/drift: x {MARK}")), "    ")),
        'drift is "x"',
    ),
    "cloud-delete-policy": wrong_policy("delete-policy", "keep"),
    "cloud-protection": wrong_policy("deletion-protection", "True"),
    "cloud-adoption-policy": wrong_policy("adoption-policy", "IfUnowned"),
    "cloud-mode": wrong_policy("mode", "watch"),
    "cloud-timeout": wrong_policy("timeout", "soon"),
    "cloud-namespace-policy": Case(
        {"a.yaml": manifest("v1", "Namespace", "shop", "", annotated(f"arubacloud.com/drift-policy: ignore {MARK}"))}
        | {"b.yaml": cloud("Project", "shop", "description: Shop", "namespace: shop")},
        "drift-policy has the invalid value 'ignore'",
    ),
    "cloud-moved-from": Case(in_project(vpc(annotated(f"arubacloud.com/moved-from: a/b/c {MARK}"))), "NAMESPACE/NAME"),
    "cloud-short-name": Case(in_project(vpc(name=f"net {MARK}")), "4 to 50 letters"),
    "cloud-long-name": Case(in_project(vpc(name=f"{'n' * 51} {MARK}")), "4 to 50 letters"),
    "cloud-resource-name": Case(in_project(vpc(annotated(f"arubacloud.com/resource-name: a_b {MARK}"))), "4 to 50"),
    "cloud-resource-id": Case(in_project(vpc(annotated(f"arubacloud.com/resource-id: a/b {MARK}"))), "resource-id"),
    "cloud-tag": Case(in_project(vpc(spec=f"{IN_PROJECT}\ntags: [db] {MARK}")), "4 to 30 letters"),
    "cloud-reference": Case(in_project(vpc(spec=f"projectReference:\n  name: shpo {MARK}")), "shpo does not exist"),
    "cloud-tenant": Case(
        {"a.yaml": cloud("Project", "shop", "tenant: one") + vpc(spec=f"{IN_PROJECT}\ntenant: two {MARK}")},
        "spec.tenant is 'two'",
    ),
    "cloud-cidr": Case(
        in_project(vpc(), cloud("Subnet", "main", f"vpcReference: {{name: main}}\ncidr: 10.0.0.300/24 {MARK}")), "cidr"
    ),
    "cloud-schedule": Case(schedule(f"schedule: 0 25 * * * {MARK}"), "invalid hour"),
    "cloud-time-zone": Case(schedule(f"schedule: 0 3 * * *\ntimeZone: Europe/Milan {MARK}"), "Europe/Milan"),
    "cloud-schedule-policy": Case(
        schedule(metadata=annotated(f"arubacloud.com/suspend: 'yes' {MARK}")), "suspend has the invalid value"
    ),
    "cloud-schedule-moved": Case(
        schedule(metadata=annotated(f"arubacloud.com/moved-from: other/old {MARK}")), "in the same Namespace"
    ),
    "cloud-copy-annotation": Case(
        schedule(template="metadata:\n" + indent(annotated(f"arubacloud.com/resource-name: copy {MARK}"), "  ")),
        "copies cannot share",
    ),
}
MOVED = annotated(f"{OURS}/moved: 'true'")
VALID = {
    "policies": app(
        "", annotated(f"{OURS}/prune: ConfirmData", f"{OURS}/drift: correct", f"{OURS}/restart-policy: ''")
    ),
    "dependent-policies": app(
        objects=config_map(annotated(f"{OURS}/update-policy: Recreate", f"{OURS}/apply-order: '-5'"))
    ),
    "argo-hook-with-wave": app(
        objects=config_map(annotated("argocd.argoproj.io/hook: Sync", f"{OURS}/apply-order: '1'"))
    ),
    "hook-weight": chart(config_map(annotated("helm.sh/hook: pre-install", "helm.sh/hook-weight: early"))),
    "unused-test-hook": chart(config_map(annotated("helm.sh/hook: test"), body="data: {port: 80}")),
    "shared-hook": two_apps(config_map(DELETED_HOOK), config_map(DELETED_HOOK), "templates/"),
    "hook-before-its-object": chart(config_map(HOOK) + config_map()),
    "shared-chart-crd": two_apps(CRD, CRD, "crds/"),
    "moved": two_apps(config_map(MOVED), config_map()),
    "placeholder": app(objects=manifest("core.cs.sap.com/v1alpha1", "Component", "old", metadata=MOVED)),
    "skipped": two_apps(config_map(annotated("kustomize.toolkit.fluxcd.io/ssa: Ignore")), config_map()),
    "role-name": app(objects=manifest("rbac.authorization.k8s.io/v1", "Role", "app:Reader")),
    "nulls": {"root.yaml": component(name="root"), "app/objects.yaml": config_map()}
    | {"root/app.yaml": component("rollback:\n  history: 2\n  retries:\nvaluesFrom:")},
    "blueprint": from_blueprint("files:\n  a.yaml: |\n" + indent(config_map(), "    ")),
    "cloud-policies": in_project(vpc(annotated("arubacloud.com/delete-policy: orphan", "arubacloud.com/timeout: 1h"))),
    "cloud-short-name": in_project(vpc(annotated("arubacloud.com/resource-name: network"), name="net")),
    "cloud-moved-from": in_project(vpc(annotated("arubacloud.com/moved-from: old"))),
    "cloud-adoption": in_project(vpc(annotated("arubacloud.com/adoption-policy: if-unowned"))),
    "cloud-nulls": app(objects=cloud("Project", "shop") + vpc(spec=f"{IN_PROJECT}\ntags:\nregion:")),
    "cloud-schedule": schedule(),
}
CASES = MISTAKES | {f"valid-{name}": Case(files) for name, files in VALID.items()}


def marked_place(files: dict[str, str]) -> str:
    lines = ((name, number, line) for name, text in files.items() for number, line in enumerate(text.splitlines(), 1))
    (place,) = (f"{name}:{number}: " for name, number, line in lines if MARK in line)
    return place


@pytest.mark.parametrize("name", CASES)
def test_check(run_check, name):
    files, text, _ = CASES[name]
    errors, _ = run_check(files)
    assert len(errors) == bool(text), errors
    for error in errors:
        assert error.startswith(marked_place(files)), error
        assert text in error


@pytest.mark.parametrize("name", OWN_MISTAKES)
def test_check_finds_a_mistake_in_a_component_without_its_source(run_check, name):
    spec, metadata, text = OWN_MISTAKES[name]
    files = {"app.yaml": component(spec, metadata, source=ELSEWHERE)}
    (error,), _ = run_check(files)
    assert error.startswith(marked_place(files)), error
    assert text in error


async def apply_repository(user, files: dict[str, str]) -> list[str]:
    """Applies a repository, with a Blueprint in place of Git. Returns what the cluster complains about."""
    files = {name: text.replace(GIT, "sourceRef: {blueprint: {name: repository}}") for name, text in files.items()}
    by_hand = [text for name, text in files.items() if "/" not in name] or [files["app/app.yaml"]]
    responses = []

    async def record(response) -> None:
        if response.is_error:
            responses.append(json.loads(await response.aread())["message"])

    user.client.event_hooks["response"].append(record)
    try:
        await user.apply(blueprint("repository") | {"spec": {"files": files}}, *by_hand)
    except RequestFailed:
        assert responses
        return responses
    await asyncio.sleep(700)  # a Component notices in its next reconciliation that it has lost an object
    complaints = []
    for text in files.values():
        for obj in (obj for obj in yaml.safe_load_all(text) if is_reconciled(obj)):
            live = await user.get(obj["kind"], obj["metadata"]["name"], obj["metadata"].get("namespace", "default"))
            conditions = live["status"]["conditions"] if live else [{"type": "Ready", "status": "", "message": ""}]
            ready = next(condition for condition in conditions if condition["type"] == "Ready")
            message = f"{ready['message']} {live and live['status'].get('message')}"
            if ready["status"] != "True" or "invalid value" in message:
                complaints.append(message)
    return complaints


def is_reconciled(obj) -> bool:
    if not isinstance(obj, dict) or "spec" not in obj:
        return False
    return obj["kind"] == "Component" or obj["apiVersion"].startswith("arubacloud.com/")


@pytest.mark.sample(12)
@pytest.mark.parametrize("name", CASES)
async def test_the_operators(name):
    files, text, operator_text = CASES[name]
    if "cloud-" in name:
        async with running_both_operators(kinds=("Subnet", *schedules.KINDS)) as team:
            complaints = await apply_repository(team.user, files)
    else:
        async with running_user() as user:
            complaints = await apply_repository(user, files)
    if text:
        assert any((operator_text or text) in complaint for complaint in complaints), complaints
    else:
        assert complaints == []

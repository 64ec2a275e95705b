"""`check` never ends with a traceback, whatever a file contains."""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from functools import reduce
from operator import getitem
from pathlib import Path

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.checkout.source_folder import SourceFolder

SAMPLES = """
- apiVersion: core.cs.sap.com/v1alpha1
  kind: Component
  metadata:
    {name: app, namespace: default, labels: {a: b}, annotations: {component-operator.cs.sap.com/drift: correct}}
  spec:
    sourceRef: {fluxGitRepository: {name: all}}
    path: app
    values: {a: b}
    valuesFiles: [/values.txt]
    valuesFrom: [{kind: ConfigMap, name: values}]
    dependencies: [{name: root}]
    postBuild: {substitute: {A: b}, substituteFrom: [{name: variables}], syntax: Flux}
    kubeConfig: {secretRef: {name: far}}
    rollback: {history: 2, retries: 1}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: values}, data: {values: "a: b"}, binaryData: {b: YQ==}}
- {apiVersion: v1, kind: Secret, metadata: {name: variables}, data: {B: YQ==}, stringData: {C: c}}
- apiVersion: source.toolkit.fluxcd.io/v1
  kind: GitRepository
  metadata: {name: all}
  spec: {url: "https://git.example/a.git", interval: 1m}
- apiVersion: source.toolkit.fluxcd.io/v1
  kind: HelmChart
  metadata: {name: vendor}
  spec: {chart: a, interval: 1m, sourceRef: {kind: GitRepository, name: all}}
- apiVersion: core.cs.sap.com/v1alpha1
  kind: Blueprint
  metadata: {name: files}
  spec: {files: {a.yaml: ""}, binaryFiles: {b.png: YQ==}}
- apiVersion: core.cs.sap.com/v1alpha1
  kind: Component
  metadata: {name: stored}
  spec: {sourceRef: {blueprint: {name: files}}, decryption: {secretRef: {name: keys}}}
- apiVersion: core.cs.sap.com/v1alpha1
  kind: Component
  metadata: {name: plain}
  spec: {sourceRef: {blueprint: {name: files}}}
---
- {apiVersion: v1, kind: Namespace, metadata: {name: default, annotations: {arubacloud.com/mode: manage}}}
- apiVersion: arubacloud.com/v1alpha1
  kind: Project
  metadata: {name: shop, labels: {a: b}, annotations: {arubacloud.com/timeout: 1h}, finalizers: [a.example/b]}
  spec: {tenant: shop, tags: [shop]}
  status: {phase: Active}
- apiVersion: arubacloud.com/v1alpha1
  kind: BlockStorage
  metadata: {name: data}
  spec: {projectReference: {name: shop}, sizeGB: 20, region: ITBG-Bergamo}
- apiVersion: arubacloud.com/v1alpha1
  kind: BackupSchedule
  metadata: {name: nightly}
  spec:
    schedule: 0 3 * * *
    keep: 2
    template: {kind: Backup, metadata: {annotations: {a: b}}, spec: {volumeReference: {name: data}}}
---
- {apiVersion: v1, kind: Secret, metadata: {name: login}, type: arubacloud.com/password, data: {word: YQ==}}
- apiVersion: arubacloud.com/v1alpha1
  kind: DBaaSUser
  metadata: {name: shop}
  spec:
    dbaasReference: {name: shop}
    username: shop
    passwordFrom: {secretKeyRef: {name: login, key: word}}
---
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {}
    template:
      spec:
        containers:
        - name: web
          envFrom: [{secretRef: {name: a}}]
          env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}]
        volumes: [{name: a, configMap: {name: a}}, {name: b, projected: {sources: [{secret: {name: a}}]}}]
---
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: widgets.example.com}
  spec:
    group: example.com
    scope: Namespaced
    names: {kind: Widget, plural: widgets}
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [ports]
              x-kubernetes-validations: [{rule: has(self.ports)}]
              properties:
                ports: {type: array, x-kubernetes-list-type: set, items: {type: integer, minimum: 1}}
- {apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, spec: {ports: [80], other: a}}
"""
GROUPS = list(yaml.safe_load_all(SAMPLES))
"""The objects of one group refer to each other, and are checked together."""
REPLACEMENTS = (None, [], [None], "text", 5, {})
ROOT = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: root}
spec: {sourceRef: {fluxGitRepository: {name: all}}, path: rendered, skipTemplates: true}
"""
FILES = {"repo/root.yaml": ROOT, "repo/rendered/.keep": "", "repo/app/.keep": "", "repo/values.txt": "a: b"}
PLACES = {"applied": "repo/damaged.yaml", "rendered": "repo/rendered/damaged.yaml", "given": "given.yaml"}
PROJECT = "apiVersion: arubacloud.com/v1alpha1\nkind: Project\nmetadata: {name: shop}\nspec:\n"


def node_paths(value, path=()) -> Iterator[tuple]:
    children = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for step, child in children:
        yield (*path, step)
        yield from node_paths(child, (*path, step))


def cases() -> Iterator:
    for number, group in enumerate(GROUPS):
        for path in node_paths(group):
            name = ".".join(map(str, (number, path[0], group[path[0]]["kind"], *path[1:])))
            yield from (pytest.param(group, path, file, id=f"{name}-{place}") for place, file in PLACES.items())


@pytest.mark.sample(12)
@pytest.mark.parametrize(("group", "path", "file"), list(cases()))
@pytest.mark.usefixtures("run_check")
def test_a_value_of_another_type_is_accepted_or_reported(group, path, file):
    for replacement in REPLACEMENTS:
        objects = deepcopy(group)
        reduce(getitem, path[:-1], objects)[path[-1]] = replacement
        damaged = yaml.safe_dump(objects.pop(path[0]))
        write(FILES | {"given.yaml": "", "repo/others.yaml": yaml.safe_dump_all(objects), file: damaged})
        named = file if replacement is None and file.startswith("repo/") else "repo"
        assert main(["check", named, "-f", "given.yaml"]) in (0, 1, 2)


def write(files: dict[str, str]) -> None:
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


@pytest.mark.parametrize("metadata", ["", "annotations:", "labels: {team: }"])
def test_empty_fields_of_a_project_are_accepted(run_check, metadata):
    assert run_check({"project.yaml": PROJECT.replace("{name: shop}", f"\n  name: shop\n  {metadata}")}) == ([], [])


@pytest.mark.parametrize(
    "content",
    [
        (PROJECT + "  description: caffè").encode("latin-1"),
        PROJECT.encode("utf-16")[:-1],
        PROJECT.encode() + b"\0\0\0",
        PROJECT.encode() + b'  description: "\\ud800"',
        PROJECT.encode() + b"  5: a\n  ~: b",
        PROJECT.encode() + b"  tags: &a [*a]",
        PROJECT.encode() + b"  description: .nan",
        PROJECT.encode() + b"  tags: " + b"[" * 600 + b"]" * 600,
    ],
    ids=["latin-1", "cut-utf-16", "nul", "surrogate", "keys", "alias", "nan", "deep"],
)
def test_odd_content_is_reported_with_its_file(run_check, content):
    Path("project.yaml").write_bytes(content)
    errors, _ = run_check({})
    assert errors
    assert all(error.startswith("project.yaml:") for error in errors)


@pytest.mark.parametrize("argument", [".", "project.yaml"])
def test_an_unreadable_file_is_named(run_check, monkeypatch, capsys, argument):
    def refuse(_folder, name):  # root can read every file
        raise PermissionError(13, "Permission denied", name)

    run_check({"project.yaml": PROJECT})
    monkeypatch.setattr(SourceFolder, "__getitem__", refuse)
    assert main(["check", argument]) == 2
    assert "cannot read project.yaml: Permission denied" in capsys.readouterr().err

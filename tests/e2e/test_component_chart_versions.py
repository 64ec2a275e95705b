"""Tests `make compare-versions` on two versions of a small chart, and on a chart that behaves worse in a Component."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from comparisons.versions.__main__ import main
from hooks.component.model.names import API_VERSION
from tests.e2e.helm_hooks import hook
from tests.support.component.app import manifest
from tests.support.component.user import config_map
from tests.support.offline import write_files
from tests.support.rendering import chart, in_folder

pytestmark = pytest.mark.real_time

IN_COMPONENT = f'(lookup "{API_VERSION}" "Component" .Release.Namespace .Release.Name)'
"""Is true only when a Component renders the chart."""
WORKLOAD = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {mark: "MARK"}}
    spec: {containers: [{name: main, image: example.org/web:1}]}
"""
CRD = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "widgets.example.org"},
    "spec": {
        "group": "example.org",
        "names": {"kind": "Widget", "plural": "widgets"},
        "scope": "Namespaced",
        "versions": [
            {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        ],
    },
}


def secret(password: str) -> str:
    return f"apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\nstringData:\n  password: {password}\n"


def sound_chart(version: str) -> dict[str, str]:
    """Has a CRD and a ClusterRole, which the run with Helm must not leave to the Component."""
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    other_crd = yaml.safe_dump(CRD).replace("widget", "gadget").replace("Widget", "Gadget")
    files = chart(
        meta={"version": version},
        role="{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: web}}",
        crd=other_crd.replace("type: object", f"{{type: object, title: v{version}}}"),
        claim=manifest("PersistentVolumeClaim", "data", spec=claim),
        settings=config_map("settings", text="{{ .Values.size }}"),
        secret=secret("{{ randAlpha 12 }}"),
        workload=WORKLOAD.replace("MARK", version),
        hook=hook("migrate", "post-upgrade"),
    )
    return in_folder(version, files | {"crds/widgets.yaml": yaml.safe_dump(CRD)})


def planted_chart(version: str) -> dict[str, str]:
    version_in_component = f"v{{{{ if {IN_COMPONENT} }}}}{version}{{{{ end }}}}"
    files = chart(
        meta={"version": version},
        secret=secret(version_in_component),
        workload=WORKLOAD.replace("MARK", version_in_component),
        hook=f"{{{{ if {IN_COMPONENT} }}}}\n{hook('migrate', 'post-upgrade')}\n{{{{ end }}}}",
    )
    return in_folder(version, files)


def test_each_step_of_a_sound_chart_gets_its_verdict(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    values = {"values.yaml": "size: 1", "change.yaml": "size: 2"}
    write_files(tmp_path / "shop", sound_chart("1.9.0") | sound_chart("1.10.0") | values)

    code = main([str(tmp_path)])

    steps, _, table = capsys.readouterr().out.partition("\n\n")
    assert steps.splitlines() == [
        "shop: install 1.9.0: equal",
        "shop: upgrade 1.10.0: better",
        "    only Helm changes the Secret value login/password",
        "shop: value 1.10.0: better",
        "    only Helm changes the Secret value login/password",
        "shop: rollback 1.9.0: better",
        "    only Helm changes the Secret value login/password",
        "shop: remove 1.9.0: justified confirmation",
        "    Helm deletes PersistentVolumeClaim data",
    ]
    assert "better 0 1 1 1 0 3" in " ".join(table.split())
    assert code == 0


def test_planted_differences_make_a_step_worse(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write_files(tmp_path / "shop", planted_chart("1.0.0") | planted_chart("2.0.0"))

    code = main([str(tmp_path)])

    upgrade = capsys.readouterr().out.partition("shop: upgrade 2.0.0: worse\n")[2].partition("shop: rollback")[0]
    assert "Deployment web has spec.template.metadata.annotations.mark 'v', but 'v2.0.0' with the Component" in upgrade
    assert "only the Component changes the Secret value login/password" in upgrade
    assert "Pods of Deployment/web: 1 with the Component, and 0 without" in upgrade
    assert "hook runs: [] with Helm, but ['Pod/migrate']" in upgrade
    assert code == 1

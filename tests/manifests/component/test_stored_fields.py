"""The chart refuses to take over CRDs if its own would remove a field from a stored object."""

import pytest

from tests.support.pages import REPO_ROOT
from tests.support.rendering import build_render_job, chart, run_render_job

FOLDER = REPO_ROOT / "helm/component-operator"
API = "core.cs.sap.com/v1alpha1"
OWN = {"meta.helm.sh/release-name": "app"}


def check(kind, content, annotations=None, release=1):
    """Returns the error of the check. The operator's renderer answers the lookups."""
    paths = [FOLDER / "templates/_stored_fields.tpl", FOLDER / f"generated/crds/{kind.lower()}s.yaml"]
    files = {str(path.relative_to(FOLDER)): path.read_text() for path in paths}
    job = build_render_job(files | chart(a='{{ include "component.checkStoredFields" . }}'))
    crd = ("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", f"{kind.lower()}s.core.cs.sap.com", "")
    stored = {"apiVersion": API, "kind": kind, "metadata": {"name": "shop", "namespace": "blue"}, **content}
    job.answers["object", *crd] = {"metadata": {"annotations": annotations or {}}}, ""
    job.answers["list", API, kind, "", "", ""] = [stored], ""
    return run_render_job(job._replace(release=release)).fault


@pytest.mark.parametrize(
    ("kind", "content", "fields"),
    [
        ("Component", {"spec": {"paused": False, "path": "a"}}, "spec.paused"),
        ("Component", {"spec": {"valuesFrom": [{"name": "a"}, {"b": 1}, {"b": 2}]}}, "spec.valuesFrom[].b"),
        ("Component", {"status": {"inventory": [{"name": "a", "new": {}}]}}, "status.inventory[].new"),
        ("Blueprint", {"spec": {"files": {"a": ""}, "mode": "b"}, "more": 1}, "more, spec.mode"),
    ],
)
def test_a_stored_field_that_the_crds_lack_stops_the_installation(kind, content, fields):
    assert f"{kind} blue/shop: {fields} Keep the installed CRDs" in check(kind, content)


def test_known_fields_and_free_values_pass():
    post_build = {"substitute": {"A": "b"}, "substituteFrom": [{"name": "a", "items": [{"key": "a", "as": "B"}]}]}
    assert check("Component", {"spec": {"postBuild": post_build, "values": {"any": [{"field": 1}]}}}) == ""


def test_an_upgrade_checks_only_crds_that_the_release_does_not_own():
    content = {"spec": {"mode": "b"}}
    assert "spec.mode" in check("Blueprint", content, release=2)
    assert check("Blueprint", content, OWN, release=2) == ""

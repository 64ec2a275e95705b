"""Which of the operator's annotations a chart may set, and what happens if it sets Helm's too."""

import re

import pytest
import yaml

from hooks.component.model import names
from tests.support.pages import REPO_ROOT
from tests.support.rendering import build_render_job, chart, run_render_job


def render(annotations):
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "annotations": annotations}}
    return run_render_job(build_render_job(chart(a=yaml.safe_dump(manifest))))


def rendered_annotations(annotations):
    [rendered] = render(annotations).objects
    return rendered["metadata"]["annotations"]


def test_a_chart_may_set_all_annotations_that_are_documented_for_manifests():
    page = (REPO_ROOT / "docs/reference/component-operator/annotations.md").read_text()
    section = page.partition("## On a manifest")[2].partition("\n## ")[0]
    documented = {names.PREFIX + name: "1" for name in re.findall(r"(?m)^\| `(.+?)`", section)}
    assert documented.keys() == set(names.MANIFEST_ANNOTATIONS)
    assert rendered_annotations(documented) == documented


@pytest.mark.parametrize("name", [names.CONFIRM, names.PRUNE, names.ROLLBACK, names.CLUSTER, names.OWNER_ID])
def test_a_chart_can_neither_answer_for_a_person_nor_write_the_records_of_the_operator(name):
    assert f"ConfigMap a: a chart must not set the annotation {name}" in render({name: "a"}).fault


def test_the_resource_policy_of_helm_wins_over_the_delete_policy():
    annotations = rendered_annotations({names.RESOURCE_POLICY: "keep", names.DELETE_POLICY: "delete"})
    assert annotations[names.DELETE_POLICY] == "orphan"


def test_a_hook_keeps_its_event_whatever_wave_the_chart_gives_it():
    assert rendered_annotations({names.HOOK: "post-install", names.APPLY_ORDER: "0"}) == {names.HOOK: "post-install"}

"""The waves and digests that `spec.argoOrder` gives to manifests."""

from __future__ import annotations

import pytest

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.component.engine.read.argo_order import find_ignored_order, with_argo_order
from hooks.component.engine.read.validation import read_dependents
from hooks.component.model.names import APPLY_ORDER, ARGO_HOOK, ARGO_WAVE, RECONCILE_POLICY
from tests.unit.component.engine.manifests import SERVED, component_defaults

WITH_JOBS = ApiResources([*SERVED, ApiResource("batch", "v1", "Job", "jobs", namespaced=True)])


def manifest(kind: str, annotations: dict[str, str], **meta: str) -> dict:
    version = "batch/v1" if kind == "Job" else "v1"
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "a", "annotations": annotations, **meta}}


def read(*objects: dict):
    return read_dependents(objects, component_defaults(), WITH_JOBS)


@pytest.mark.parametrize(
    ("annotations", "wave", "is_lost"),
    [
        ({}, 0, False),
        ({ARGO_WAVE: "-3"}, -3, True),
        ({ARGO_WAVE: "first"}, 0, False),
        ({ARGO_HOOK: "PreSync", ARGO_WAVE: "99999"}, -10_001, True),
        ({ARGO_HOOK: "PostSync", ARGO_WAVE: "-99999"}, 10_001, True),
        ({ARGO_HOOK: "PostSync, PreSync"}, -20_000, True),
        ({ARGO_HOOK: "PreSync", APPLY_ORDER: "4"}, 4, False),
    ],
)
def test_the_phase_and_the_sync_wave_give_the_wave(annotations, wave, is_lost):
    dependents = read(manifest("Job", annotations))
    assert [obj.apply_order for obj in with_argo_order(dependents)] == [wave]
    assert bool(find_ignored_order(dependents)) == is_lost


@pytest.mark.parametrize(("annotations", "wave"), [({}, -20_000), ({APPLY_ORDER: "-1"}, -1)])
def test_a_namespace_precedes_its_first_object_unless_it_has_a_wave_of_its_own(annotations, wave):
    objects = manifest("Namespace", annotations), manifest("Job", {ARGO_HOOK: "PreSync"}, namespace="a")
    assert with_argo_order(read(*objects))[0].apply_order == wave


@pytest.mark.parametrize(
    ("kind", "annotations", "runs_again"),
    [
        ("Job", {ARGO_HOOK: "PostSync"}, True),
        ("Job", {ARGO_HOOK: "PostSync", RECONCILE_POLICY: "once"}, False),
        ("Job", {ARGO_WAVE: "1"}, False),
        ("Secret", {ARGO_HOOK: "PreSync"}, False),
    ],
)
def test_only_a_hook_that_runs_depends_on_the_other_manifests(kind, annotations, runs_again):
    releases = (read(manifest(kind, annotations), manifest("ConfigMap", {"release": text})) for text in "12")
    before, after = (with_argo_order(dependents)[0].digest for dependents in releases)
    assert (before != after) == runs_again

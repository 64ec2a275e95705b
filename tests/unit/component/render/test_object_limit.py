"""Too many objects are refused before kustomize runs, unless the result may have fewer."""

import json

import pytest

from hooks.cli.bundles.packing import pack_files
from hooks.component.render import kustomize, object_limit
from tests.support.offline import write_files
from tests.support.rendering import chart, render_error, render_objects

REFUSAL = "the manifests have at least 3 objects: use several Components with at most 2 each"
LOCAL = {"config.kubernetes.io/local-config": "true"}
DELETE = {"patch": "{$patch: delete, apiVersion: v1, kind: ConfigMap, metadata: {name: c}}"}
IMAGES = {"images": [{"name": "web", "newTag": "v2"}]}


def maps(names="abc", annotations=None):
    """Returns ConfigMaps, of which `c` has the annotations."""
    metadata = ({"name": name, "annotations": annotations if name == "c" else None} for name in names)
    return "\n---\n".join(json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta}) for meta in metadata)


def kustomization(text=None, **fields):
    return {"kustomization.yaml": json.dumps({"resources": ["all.yaml"], **fields}), "all.yaml": text or maps()}


@pytest.fixture(autouse=True)
def _lower_the_limit(monkeypatch):
    monkeypatch.setattr(object_limit, "MAX_OBJECTS", 2)


WITH_BASE = kustomization(maps("ab"), resources=["all.yaml", "base"]) | {
    f"base/{name}": text for name, text in kustomization(maps("c")).items()
}


@pytest.mark.parametrize(
    ("files", "post_build"),
    [
        ({"all.yaml": maps()}, IMAGES),
        ({"all.yaml": maps()}, {"syntax": "Flux"}),
        (chart(all=maps()), IMAGES),
        (kustomization(namePrefix="web-"), {}),
        (WITH_BASE, {}),
    ],
    ids=["plain", "Flux", "chart", "kustomization", "base"],
)
def test_too_many_objects_are_refused_before_kustomize_runs(files, post_build, monkeypatch):
    monkeypatch.delattr(kustomize, "kustomize_command")
    assert render_error(files, postBuild=post_build) == REFUSAL


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("files", "post_build", "count"),
    [
        (kustomization(maps("ab")), {}, 2),
        (kustomization(maps("ab")) | {"unused.yaml": maps("cd")}, {}, 2),
        (kustomization(maps(annotations=LOCAL)), {}, 2),
        (kustomization(commonAnnotations=LOCAL), {}, 0),
        (kustomization(patches=[DELETE]), {}, 2),
        (kustomization(), {"patches": [DELETE]}, 2),
        (chart(all=maps("abb")), IMAGES, 2),
        (chart(all=maps(annotations={"helm.sh/hook": "pre-install"})), {}, 3),
        (chart(all='{{ $_ := lookup "v1" "Secret" "a" "b" }}' + maps()), {}, 3),
    ],
    ids=["limit", "unused", "local", "all local", "patch", "postBuild", "repeated", "hook", "lookup"],
)
def test_objects_that_may_not_reach_the_validation_do_not_count(files, post_build, count):
    assert len(render_objects(files, postBuild=post_build)) == count


def test_deploy_packs_too_many_objects_without_running_kustomize(tmp_path, monkeypatch):
    monkeypatch.delattr(kustomize, "kustomize_command")
    write_files(tmp_path, kustomization())
    assert pack_files(tmp_path, None).files.keys() == kustomization().keys()

"""With `postBuild.syntax: Flux`, a folder gives the objects that Flux's kustomize-controller applies."""

from __future__ import annotations

import json

import pytest

from hooks.component.model.names import FLUX_SUBSTITUTE
from hooks.component.render.fault import BadInput
from hooks.component.render.flux_substitution import substitute_as_flux
from tests.support.component.secret_inputs import render_with_inputs
from tests.support.component.user import crd_manifest
from tests.support.rendering import build_render_job, chart, render_error, render_objects, run_render_job

KUSTOMIZATION = "kustomization.yaml"
FLUX = {"syntax": "Flux"}


def config_map(name="a", text="plain", **meta):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, **meta}, "data": {"text": text}}


def manifest(name="a", text="plain", **meta):
    return json.dumps(config_map(name, text, **meta))


def rendered_texts(files, **post_build):
    objects = render_objects(files, skipTemplates=True, postBuild=post_build)
    return {obj["metadata"]["name"]: obj["data"]["text"] for obj in objects}


@pytest.mark.parametrize(
    ("text", "value", "expected"),
    [
        ("${q}${V}${q}", "012345", "012345"),  # the variable q is a double quote
        ("${V}", "8080", 8080),
        ("${V}", "a\nb\n", "ab"),
        ("${V}", "a # b", "a"),
        ("${#V} ${V:2}", "éa", "3 a"),  # Flux counts bytes
        ("${UNSET:=default} $${V} $V", "", "default ${V} $V"),
        ('{"path": "C:\\\\${V}\\/"}\n\n', "tmp", '{"path": "C:\\\\tmp\\/"}\n\n'),
        ("${V}", "9007199254740993", 9007199254740992),  # Flux rounds it to a float64
    ],
)
def test_the_yaml_text_is_substituted(text, value, expected):
    (obj,) = substitute_as_flux([config_map() | {"text": text}], {"V": value, "q": '"'}, secrets=[])
    assert obj["text"] == expected


def test_without_variables_nothing_is_substituted():
    assert substitute_as_flux([config_map(text="${V:=a} $$")], {}, secrets=[]) == [config_map(text="${V:=a} $$")]


@pytest.mark.parametrize("syntax", ["SAP", "Flux"])
def test_the_label_or_annotation_of_flux_disables_the_substitution(syntax):
    files = {
        f"{place}-{value}.yaml": manifest(f"{place}-{value}", "${V}", **{place: {FLUX_SUBSTITUTE: value}})
        for place in ("labels", "annotations")
        for value in ("disabled", "Disabled")
    }
    found = rendered_texts(files, syntax=syntax, substitute={"V": "x"})
    assert found == {name.removesuffix(".yaml"): "${V}" if "disabled" in name else "x" for name in files}


@pytest.mark.parametrize(
    ("obj", "variables", "message"),
    [
        (
            config_map(text="${CACHE_DIR}/"),
            {"V": "hunter2"},
            "ConfigMap a uses the variable CACHE_DIR, which is not set",
        ),
        (config_map(text="pa${hunter2}") | {"kind": "Secret"}, {"V": ""}, "Secret a uses a variable, which is not set"),
        (config_map(text="${V}") | {"kind": "Secret"}, {"V": "007"}, 'Secret a has no string for "text" after the'),
        (config_map(), {"tls.crt": "hunter2"}, '"tls.crt" is not a valid variable name'),
        (config_map(text="${V}"), {"V": "*hunter2"}, "ConfigMap a is not valid YAML after the substitution"),
        (config_map(text="${V-x}"), {"V": "hunter2"}, "ConfigMap a, written as YAML: the ${...} in line 3"),
        (config_map(text="${V:1}"), {"V": "é"}, "splits a multi-byte character"),
        (config_map() | {"kind": "${V}"}, {"V": ""}, "has no apiVersion or no kind"),
        (config_map(text="${V}\x7f"), {"V": ""}, "remove its control characters"),
    ],
)
def test_an_error_names_its_cause_but_no_value(obj, variables, message):
    with pytest.raises(BadInput) as raised:
        substitute_as_flux([obj], variables, secrets=[])
    assert message in str(raised.value)
    assert "hunter2" not in str(raised.value)


def test_a_template_that_is_not_rendered_is_named_with_its_file():
    files = {"a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: {{ .x }}\n"}
    fault = render_with_inputs(files, {}, skipTemplates=True, postBuild=FLUX).fault
    assert ("a.yaml, document 1" in fault, "spec.skipTemplates" in fault) == (True, True), fault


def test_a_multi_line_value_is_also_registered_as_a_secret_without_its_line_breaks():
    secrets = []
    substitute_as_flux([config_map()], {"A": "first\nsecond\n", "B": "single\n"}, secrets)
    assert secrets == ["firstsecond"]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("files", [{"a.yaml": manifest()}, chart(a=manifest())], ids=["folder", "chart"])
def test_variables_in_patches_are_substituted(files):
    patches = [{"patch": manifest(text="${V}")}]
    assert rendered_texts(files, patches=patches, substitute={"V": "x"}, **FLUX) == {"a": "x"}


def test_patches_and_images_of_post_build_are_merged_into_the_kustomization():
    containers = [{"name": name, "image": name} for name in "abc"]
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": {"containers": containers}}
    images = "[{name: a, newName: own, digest: 'sha256:0'}, {name: b, newTag: 7}]"
    files = {KUSTOMIZATION: f"{{resources: [p.yaml], namePrefix: x-, images: {images}}}", "p.yaml": json.dumps(pod)}
    changes = {
        "patches": [{"target": {"name": "p"}, "patch": "- {op: add, path: /spec/hostname, value: patched}"}],
        "images": [{"name": "a", "newTag": "2"}, {"name": "b", "newName": "other"}, {"name": "c", "newTag": "3"}],
    }
    (built,) = render_objects(files, postBuild=changes | FLUX)
    assert [container["image"] for container in built["spec"]["containers"]] == ["own:2", "other:7", "c:3"]
    assert built["spec"]["hostname"] == "patched"


def test_a_folder_without_a_kustomization_is_read_as_flux_reads_it():
    files = {
        "a.yml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {text: yes}}",
        ".hidden.yaml": manifest("hidden"),
        ".sops.yaml": "creation_rules: []",
        "json.json": manifest("json"),
        "local.yaml": manifest("local", annotations={"config.kubernetes.io/local-config": "true"}),
        "sub/Kustomization": "resources: [b.yaml]\nnamePrefix: sub-",
        "sub/b.yaml": manifest("b"),
    }
    assert rendered_texts(files, **FLUX) == {"a": "yes", "hidden": "plain", "sub-b": "plain"}


@pytest.mark.parametrize("files", [{"README.md": "text"}, {KUSTOMIZATION: "resources: []"}])
def test_a_folder_may_be_empty(files):
    assert render_objects(files, postBuild=FLUX) == []


def test_a_kustomization_without_resources_marks_the_origin_of_its_objects():
    (generated,) = render_objects({KUSTOMIZATION: "configMapGenerator: [{name: a}]"}, postBuild=FLUX)
    assert "config.kubernetes.io/origin" in generated["metadata"]["annotations"]


def test_a_subfolder_cannot_name_a_remote_base():
    assert "is a remote address" in render_error(
        {f"sub/{KUSTOMIZATION}": "resources: [https://127.0.0.1:1/a]"}, postBuild=FLUX
    )


def test_only_the_syntax_flux_changes_the_digest_of_the_inputs():
    def inputs(**post_build):  # the digest of the values and of the files that the render has used
        return run_render_job(build_render_job({"a.yaml": manifest()}, postBuild=post_build)).inputs

    digest_before_syntax_existed = "e149b6c764bed72b2f2f3112fa09cb8be38e635fa00f2bf6fc6bdd434a5dc793"
    assert inputs() == inputs(syntax="SAP") == digest_before_syntax_existed != inputs(**FLUX)


@pytest.mark.parametrize(
    ("files", "post_build", "fault"),
    [
        ({"a.yaml": manifest()}, {"targetNamespace": "a"}, "that needs spec.postBuild.syntax"),
        (chart(a=manifest()), FLUX | {"components": ["a"]}, "a chart cannot use it"),
        ({"a.yaml": manifest()}, FLUX | {"components": ["../a"]}, "in spec.postBuild.components is outside the source"),
        ({"a.yaml": manifest()}, FLUX | {"components": ["https://git.example/a"]}, "is a remote address"),
        (
            {KUSTOMIZATION: "resources: []", "a/kustomization.yaml": "{kind: Component, resources: [/etc/passwd]}"},
            FLUX | {"components": ["a"]},
            "is outside the source",
        ),
    ],
)
def test_components_and_the_target_namespace_need_a_folder_in_the_source(files, post_build, fault):
    """`postBuild.components` names folders with kustomize components, not objects of the kind Component."""
    assert fault in render_error(files, postBuild=post_build)


def test_a_chart_gets_the_common_metadata():
    common = {"labels": {"a": "new"}, "annotations": {"b": "c"}}
    (obj,) = render_objects(chart(a=manifest(labels={"a": "old", "own": "x"})), postBuild={"commonMetadata": common})
    assert obj["metadata"] == {"name": "a", "labels": {"a": "new", "own": "x"}, "annotations": {"b": "c"}}


def test_only_the_crds_among_the_templates_get_the_common_metadata():
    files = chart(a=crd_manifest("example.org", "Rendered")) | {"crds/a.yaml": crd_manifest("example.org", "Plain")}
    objects = render_objects(files, postBuild={"commonMetadata": {"labels": {"a": "b"}}})
    assert [obj["spec"]["names"]["kind"] for obj in objects if "labels" in obj["metadata"]] == ["Rendered"]

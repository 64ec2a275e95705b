"""A render fails rather than lose an object or a password."""

from __future__ import annotations

import json
from base64 import b64encode

import pytest

from hooks.component.controllers.desired.lookups import api_resources
from hooks.component.render.files import CONFIG_FILE  # .component-config.yaml
from hooks.component.sources.secrets import SECRET  # the kind Secret, as API discovery describes it
from tests.support.component.user import blueprint
from tests.support.rendering import (
    build_render_job,
    chart,
    config_map_template,
    in_folder,
    render_error,
    render_objects,
    run_render_job,
)

A, B = (f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\n" for name in "ab")  # two manifests
LIST_HEADER = "apiVersion: v1\nkind: List\nitems:\n"


def as_json(name: str, **more: object) -> str:
    return json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, **more}, indent="\t")


def as_list_item(text: str, first: str = "- ") -> str:
    return first + text.replace("\n", "\n  ").removesuffix("  ")


def names(files: dict[str, str]) -> list[str]:
    return [obj["metadata"]["name"] for obj in render_objects(files)]


UNSEPARATED_OBJECTS = {
    "no separator": (A + B, 5),
    "CRLF line ends": ((A + B).replace("\n", "\r\n"), 5),
    "after a block scalar": (f"{A}data:\n  a: |\n    kind: x\n{B}", 8),
    "indented": (as_list_item(A + B, "  "), 5),
    "a quoted key": (A + B.replace("metadata", '"metadata" ').replace("apiVersion: v1\nkind: ConfigMap\n", ""), 5),
    "in one List item": (LIST_HEADER + as_list_item(A) + as_list_item(B, "  "), 8),
    "two Lists": (LIST_HEADER + as_list_item(A) + LIST_HEADER + as_list_item(B), 8),
    "flow style": ("{apiVersion: v1, kind: ConfigMap, metadata: {name: a},\n metadata: {name: b} }", 2),
}
"""Two objects without `---` between them, and the line at which that is noticed."""
SOURCES = {
    "plain": lambda text: {"a.yaml": text},
    "template": lambda text: {"a.yaml": text + "{{ .nothing }}"},
    "kustomization": lambda text: {"a.yaml": text, "kustomization.yaml": "resources: [a.yaml]"},
    "chart": lambda text: chart(a=text),
    "CRDs of a chart": lambda text: chart() | {"crds/a.yaml": text},
}


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.parametrize("case", UNSEPARATED_OBJECTS)
def test_objects_without_a_separator_between_them_are_refused(case: str, source: str) -> None:
    text, line = UNSEPARATED_OBJECTS[case]
    fault = render_error(SOURCES[source](text))
    if (case, source) == ("indented", "chart"):  # Helm removes the blanks before the first line
        assert fault
        return
    assert "a.yaml" in fault
    assert f"near line {line}: the key" in fault
    assert "two objects are not separated" in fault


@pytest.mark.parametrize(
    "more",
    [
        "  labels: {a: b}\n  labels: {a: c, a: d}\n",
        "data: {}\ndata: {}\napiVersion: v1\n",
        'data:\n  a: "x\nkind: y"\n  kind: a\n  kind: b\n',
    ],
)
def test_repeated_keys_within_one_object_render_as_with_helm(more: str) -> None:
    assert names(chart(a=A + more)) == ["a"]


@pytest.mark.parametrize("text", [f"{A}---\n{B}".replace("\n", "\r"), f"{A}\ufeff---\n{B}", f"{A}---\n\ufeff{B}"])
def test_a_separator_is_found_also_beside_a_carriage_return_or_a_byte_order_mark(text: str) -> None:
    assert names({"a.yaml": text}) == ["a", "b"]


def test_a_truncated_list_without_items_is_refused() -> None:
    assert "has no items field" in render_error({"a.yaml": LIST_HEADER.removesuffix("items:\n")})


def test_json_manifests_and_file_extensions_in_any_letter_case_are_read() -> None:
    files = {"a.YAML": A, "b.Yml": B, "c.json": as_json("c") + as_json("d"), "e.JSON": "\ufeff" + as_json("e")}
    assert names(files) == list("abcde")
    base = {"app/kustomization.yaml": "resources: [../base]", f"app/{CONFIG_FILE}": "includedKustomizations: [../base]"}
    assert (
        len(render_objects(base | in_folder("base", {"a.YAML": A, "c.json": as_json("c"), "x.json": "{}"}), path="app"))
        == 2
    )


def test_json_escapes_are_decoded() -> None:
    text = as_json("a", data={"a": "😀 / \\"}).replace("/", "\\/")
    assert render_objects({"a.json": text})[0]["data"] == {"a": "😀 / \\"}


@pytest.mark.parametrize(
    "text",
    [as_json("a")[:-2], as_json("a")[:25], as_json("a").replace(",", "", 1), as_json("a").replace("kind", "knd")],
)
def test_a_damaged_json_manifest_is_not_skipped(text: str) -> None:
    assert render_error({"a.json": text}).startswith("a.json")


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("package.json", '{"name": "a", "config": {"kind": "App", "metadata": {} } }'),
        ("tsconfig.json", '// options\n{"compilerOptions": {"strict": true,}, /* a */}'),
        ("array.json", f"[{as_json('b')}]"),
        ("empty.json", ""),
        ("dashboard.json", '{"panels": [{"legendFormat": "{{pod}}"}], "kind": "dashboard", "metadata": {}}'),
        ("dashboard.json", '{"apiVersion": "dashboard.grafana.app/v2beta1", "kind": "Dashboard", "metadata": {}}'),
        ("template.json", '{"apiVersion": "v1", "kind": "Secret", "metadata": {{ toJson .meta }} }'),
        ("policy.json", '{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": []}'),
        ("VALUES.YAML", "replicas: 1"),
        (".hidden.json", as_json("b")),
    ],
)
def test_files_of_other_tools_are_skipped(name: str, text: str) -> None:
    assert names({"a.yaml": A, CONFIG_FILE: "templateSuffix: .tpl", name: text}) == ["a"]


def test_the_yaml_documents_of_a_values_file_are_merged() -> None:
    text = "---\na: {b: 1, c: 1}\n---\n# nothing\n---\na: {c: 2}\n"
    files = chart(a=config_map_template("toJson .Values.a"))
    job = build_render_job(files)._replace(values_from=(("Secret", text.encode()),))
    assert run_render_job(job).objects[0]["data"]["text"] == '{"b":1,"c":2}'
    assert render_objects(files | {"values.yaml": text})[0]["data"]["text"] == '{"b":1,"c":2}'
    broken = run_render_job(job._replace(values_from=(("Secret", f"{text}---\na: b: c".encode()),)))
    assert broken.fault == "Secret, near line 8: this is not a valid YAML object"


CIPHERTEXT = f"ENC[AES256_GCM,data:aGk=,iv:{'a' * 43}=,tag:{'b' * 22}==,type:str]"
SOPS_METADATA = f"sops:\n  lastmodified: '2026-01-01T00:00:00Z'\n  mac: {CIPHERTEXT}\n"
SECRET_HEADER = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n"


@pytest.mark.parametrize("keys", [None, {}])  # without and with spec.decryption
@pytest.mark.parametrize(
    "rest",
    [
        f"stringData:\n  word: {CIPHERTEXT}",
        f"stringData:\n  word: {CIPHERTEXT[:22]}",
        f"stringData:\n  word: {CIPHERTEXT[:40]}",
        f"stringData:\n  word: db://me:{CIPHERTEXT}@host",
        f"stringData:\n  word: |\n    a: {CIPHERTEXT}\n    b: c",
        f"data:\n  word: {CIPHERTEXT}",
        f"data:\n  word: {b64encode(CIPHERTEXT.encode()).decode()}",
        "stringData:\n  word: ${WORD}",
    ],
)
def test_ciphertext_is_refused(rest: str, keys: dict[str, bytes] | None) -> None:
    fault = run_render_job(
        build_render_job({"a.yaml": SECRET_HEADER + rest})._replace(keys=keys, variables={"WORD": CIPHERTEXT})
    ).fault
    assert fault.startswith("Secret a: ")
    assert ".word is still encrypted with SOPS" in fault
    assert "ENC[" not in fault


@pytest.mark.parametrize("end", ["", SOPS_METADATA])
def test_ciphertext_in_values_is_refused_also_if_the_template_only_hashes_it(end: str) -> None:
    job = build_render_job(chart(a=config_map_template("sha256sum .Values.db.word")))
    fault = run_render_job(job._replace(values_from=(("Secret", f"db:\n  word: {CIPHERTEXT}\n{end}".encode()),))).fault
    assert fault.startswith("the value db.word is still encrypted with SOPS")


@pytest.mark.parametrize(
    "text",
    [
        "apiVersion: isindir.github.com/v1alpha3\nkind: SopsSecret\nspec:\n  a: {{ .word }}\n" + SOPS_METADATA,
        json.dumps(blueprint("a", "a: {{ .word }}"), indent=1),
        A + "data:\n  file: " + json.dumps("a: {{ .word }}\n" + SOPS_METADATA),
        A
        + "data:\n  help: It looks like ENC[AES256_GCM,data:...].\n  file: "
        + json.dumps("a={{ .word }}\nsops_lastmodified=1\nsops_mac=" + CIPHERTEXT),
    ],
)
def test_objects_may_carry_encrypted_files(text: str) -> None:
    assert len(render_objects({"a.yaml": text}, values={"word": CIPHERTEXT})) == 1


def render_during_outage(files: dict[str, str]):
    job = build_render_job(files)
    job.answers["resources",] = (api_resources([SECRET], ["down.example"]), "")  # (value, error); the group is down
    return run_render_job(job)


@pytest.mark.parametrize(
    "pipeline",
    [
        '.Capabilities.APIVersions.Has "down.example/v1"',
        '"down.example/v1/Thing" | $.Capabilities.APIVersions.Has',
        'tpl "{{ .Capabilities.APIVersions.Has `down.example/v1` }}" .',
    ],
)
def test_a_capabilities_check_for_an_unavailable_api_group_fails_the_render(pipeline: str) -> None:
    assert "the API group down.example is down" in render_during_outage(chart(a=config_map_template(pipeline))).fault


def test_api_versions_has_gives_exact_answers_also_through_a_variable() -> None:
    template = "{{ $apis := .Capabilities.APIVersions }}\n" + config_map_template(
        'cat ($apis.Has "v1/Secret") ($apis.Has "policy/v1beta1")'
    )
    assert render_during_outage(chart(a=template)).objects[0]["data"]["text"] == "true false"


def test_a_capabilities_check_for_other_api_groups_works_while_one_is_down() -> None:
    pipeline = 'cat (.Capabilities.APIVersions.Has "v1/Secret") (.Capabilities.APIVersions.Has "a.example/v1")'
    result = render_during_outage(chart(a=config_map_template(pipeline)))
    assert (result.objects[0]["data"]["text"], result.unavailable) == ("true false", ())


@pytest.mark.parametrize(
    "files",
    [
        {"a.yaml": config_map_template("len apiResources")},
        chart(a=config_map_template("len .Capabilities.APIVersions")),
        chart(a=config_map_template('tpl (print "{{ len .Capabilities.API" "Versions }}") .')),
        chart(a=config_map_template("toJson .Capabilities")),
    ],
)
def test_a_render_that_reads_the_whole_api_list_reports_the_unavailable_group(files: dict[str, str]) -> None:
    assert render_during_outage(files).unavailable == ("down.example",)  # the groups that the result may lack

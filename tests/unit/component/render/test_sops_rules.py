"""Which files a render decrypts: with Flux's syntax, with the default syntax, and with `decrypt: Disabled`."""

from __future__ import annotations

import json
from base64 import b64decode, b64encode
from functools import cache

import pytest

from hooks.component.render.sops import DECRYPT, Keyring
from hooks.component.render.sops.conversion import decrypt_and_convert
from hooks.component.render.text_warnings import Change
from tests.support.rendering import build_render_job, chart, config_map_template, run_render_job
from tests.support.sops import age_key, decrypted, encrypted

KEY, OTHER_KEY = age_key(), age_key()
FLUX = {"postBuild": {"syntax": "Flux"}, "skipTemplates": True}
EACH_SYNTAX = pytest.mark.parametrize("spec", [FLUX, {}], ids=["Flux", "default"])
ONLY_DATA = "--encrypted-regex=^(data|stringData|spec)$"
SETTINGS = "password: hunter2\n"
PLAIN = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: plain}\n"
DISABLED = f", annotations: {{{DECRYPT}: Disabled}}"


@cache
def encrypt(name, text, *options, key=KEY):
    return encrypted(name, text, key, *options)


def secret(metadata="", password="hunter2", key=KEY):  # noqa: S107 - an example
    text = f"apiVersion: v1\nkind: Secret\nmetadata: {{name: login{metadata}}}\nstringData: {{password: '{password}'}}"
    return encrypt("a.yaml", text, ONLY_DATA, key=key)


def holder(field, key, value):
    return json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, field: {key: value.decode()}})


def kustomization(**fields):
    return {"kustomization.yaml": json.dumps(fields)}


def run(files, **spec):
    return run_render_job(build_render_job(files, **spec)._replace(keys={"a.agekey": KEY.private}), files)


def render(files, **spec):
    result = run(files, **spec)
    assert not result.fault, result.fault
    return result.objects


def data_of(obj):
    return {key: b64decode(value).decode() for key, value in obj["data"].items()}


# Flux's syntax


def test_only_the_default_syntax_decrypts_a_file_for_a_config_map():
    files = kustomization(configMapGenerator=[{"name": "a", "files": ["a.yaml"]}])
    files["a.yaml"] = encrypt("a.yaml", SETTINGS)
    assert render(files, **FLUX)[0]["data"] == {"a.yaml": files["a.yaml"].decode()}
    assert render(files)[0]["data"]["a.yaml"].strip() == SETTINGS.strip()
    assert not run(files, **FLUX).warnings


@pytest.mark.parametrize(("field", "spec"), [("files", {}), ("envs", {}), ("files", FLUX)])
def test_a_config_map_that_a_generator_fills_with_a_decrypted_file_is_reported(field, spec):
    """With Flux's syntax, the file is decrypted because a Secret uses it too."""
    config_maps = [{"name": "leaks", field: ["a.env"]}, {"name": "plain", "literals": ["a=b"]}]
    files = kustomization(configMapGenerator=config_maps, secretGenerator=[{"name": "safe", "envs": ["a.env"]}])
    [warning] = run(files | {"a.env": encrypt("a.env", "A=b\n")}, **spec).warnings
    assert (warning.change, warning.subject, warning.manifest[-1][:5]) == (Change.DECRYPTED_FILE, "a.env", "leaks")


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("syntax", ["SAP", "Flux"])
@pytest.mark.parametrize(("password", "is_reported"), [("$$WORD", True), ("$${A} ${A} $$2y$$10$$abc", False)])
def test_a_decrypted_value_that_loses_a_dollar_sign_is_reported(syntax, password, is_reported):
    result = run({"a.yaml": secret(password=password)}, postBuild={"syntax": syntax, "substitute": {"A": "b"}})
    assert not result.fault, result.fault
    assert [warning[:2] for warning in result.warnings] == [(Change.DOUBLE_DOLLAR, "a.yaml")] * is_reported


@pytest.mark.parametrize(
    ("password", "others", "is_reported"),
    [
        ("x9{{name}}Zq", {}, True),
        ("x9{{1}}Zq", {}, True),
        ("x9{{name}}Zq", {".component-config.yaml": ""}, False),
        ("x9@{{ .host }}", {}, False),
        ('x9{{"{{"}}1}}Zq', {}, False),
    ],
)
def test_a_decrypted_value_is_a_template_only_if_it_reads_a_value_or_the_folder_says_so(password, others, is_reported):
    result = run({"a.yaml": secret(password=password), **others}, values={"host": "db"})
    assert not result.fault, result.fault
    assert [warning[:2] for warning in result.warnings] == [(Change.FOREIGN_TEMPLATE, "a.yaml")] * is_reported


def test_an_encrypted_dotenv_file_stays_encrypted_in_a_config_map():
    files = kustomization(configMapGenerator=[{"name": "a", "envs": ["a.env"]}]) | {"a.env": encrypt("a.env", "A=b\n")}
    assert render(files, **FLUX)[0]["data"]["A"].startswith("ENC[")


@pytest.mark.parametrize(
    ("key", "expected"),
    [
        ("values.yaml", SETTINGS),
        (".dockerconfigjson", '{\n\t"password": "hunter2"\n}\n'),
        ("a.env", "password=hunter2\n"),
    ],
)
def test_a_whole_file_in_a_secret_is_decrypted_to_the_format_of_its_key(key, expected):
    result = run({"a.yaml": holder("data", key, b64encode(encrypt("a.yaml", SETTINGS)))}, **FLUX)
    assert data_of(result.objects[0]) == {key: expected}
    assert "hunter2" in result.secrets


def test_a_whole_file_in_base64_stays_encrypted_in_a_config_map():
    text = holder("data", "a.yaml", b64encode(encrypt("a.yaml", SETTINGS))).replace("Secret", "ConfigMap")
    assert render({"a.yaml": text}, **FLUX) == [json.loads(text)]


def test_a_whole_file_is_refused_if_its_key_implies_a_format_that_cannot_hold_it():
    fault = run({"a.yaml": holder("data", "values", b64encode(encrypt("a.yaml", SETTINGS)))}, **FLUX).fault
    assert fault.startswith("Secret a: data.values: the file is encrypted as yaml")


@pytest.mark.parametrize(("field", "spec"), [("stringData", FLUX), ("data", {})])
def test_a_whole_file_stays_encrypted_elsewhere(field, spec):
    ciphertext = encrypt("a.yaml", SETTINGS)
    value = b64encode(ciphertext) if field == "data" else ciphertext
    assert render({"a.yaml": holder(field, "a.yaml", value)}, **spec)[0][field] == {"a.yaml": value.decode()}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("field", ["resources", "components", "spec.postBuild.components"])
def test_inputs_of_a_secret_generator_are_decrypted_before_its_name_gets_their_hash(field):
    inner = {"secretGenerator": [{"name": "a", "files": ["b.yaml=../b.enc", "c"], "envs": ["vars"]}]}
    if field != "resources":
        inner |= {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component"}
    in_spec = field.startswith("spec")
    spec = FLUX | {"postBuild": {"syntax": "Flux", "components": ["../in"]}} if in_spec else FLUX
    files = {"app/kustomization.yaml": json.dumps({"namespace": "a"} | ({} if in_spec else {field: ["../in"]}))}
    files["in/kustomization.yaml"] = json.dumps(inner)
    plain = {"b.enc": SETTINGS, "in/c": "token", "in/vars": "A=b\n"}
    ciphertexts = {path: encrypt(name, plain[path]) for path, name in zip(plain, ("a.yaml", "c", "a.env"), strict=True)}
    assert render(files | ciphertexts, path="app", **spec) == render(files | plain, path="app", **spec)


@pytest.mark.sweep
@pytest.mark.core
def test_a_patch_is_decrypted_before_it_is_applied():
    files = kustomization(resources=["a.yaml"], patches=[{"path": "patch.yaml"}]) | {"a.yaml": PLAIN}
    files["patch.yaml"] = encrypt("a.yaml", PLAIN + "data: {a: hunter2}")
    assert render(files, **FLUX)[0]["data"] == {"a": "hunter2"}


def test_an_object_is_decrypted_after_the_build_and_before_the_substitution():
    patch = {"target": {"kind": "Secret"}, "patch": "- {op: add, path: /stringData/user, value: admin}"}
    files = kustomization(resources=["a.yaml"], namePrefix="my-", namespace="shop", patches=[patch])
    files["a.yaml"] = secret(password="hunter${N}")
    [obj] = render(files, postBuild={"syntax": "Flux", "substitute": {"N": "2"}})
    assert obj["metadata"] == {"name": "my-login", "namespace": "shop"}
    assert obj["stringData"] == {"password": "hunter2", "user": "admin"}
    assert "sops" not in obj


def test_an_object_may_be_encrypted_with_its_kind_and_name():
    [obj] = render({"a.yaml": encrypt("a.yaml", PLAIN)}, **FLUX)
    assert obj == {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "plain"}}


def test_values_are_decrypted_with_the_syntax_of_flux_too():
    files = {"a.yaml": config_map_template("print .password .user"), "v.yaml": encrypt("a.yaml", SETTINGS)}
    files[".component-config.yaml"] = encrypt("a.yaml", "values: {user: admin}")
    assert render(files, valuesFiles=["v.yaml"], postBuild={"syntax": "Flux"})[0]["data"] == {"text": "hunter2admin"}
    files = chart(a=config_map_template(".Values.password")) | {"values.yaml": encrypt("a.yaml", SETTINGS)}
    assert render(files, postBuild={"syntax": "Flux"})[0]["data"] == {"text": "hunter2"}


def test_a_template_gets_the_plain_text_of_a_file_that_it_reads():
    files = {"a.yaml": config_map_template('readFile "word"'), "word": encrypt("word", "hunter2")}
    assert render(files, postBuild={"syntax": "Flux"})[0]["data"] == {"text": "hunter2"}


TEXTS = [
    *("y", "No", "~", "true", "1e3", "0o7", "1_0", "12:30", "2026-01-01", "", "1a", "-a", "- a", "*a", "a: b", "a #b"),
    *(
        "it's",
        "'",
        '"',
        "é",
        "😀",
        "a\tb",
        " a",
        "<&>",
        "a\nb",
        "a\n",
        "a\n\n",
        " a\nb",
        "a \nb",
        "\x01",
        "long " * 30 + "x",
    ),
]
YAML = f"""\
# head
texts: {json.dumps(TEXTS, ensure_ascii=False)}
numbers: [0, -5, 1.5, true, null, {{}}, [], [[1]]]
map:
  # inner
  word: a # beside
  list:
    # first
    - a: {{b: [c]}}
      d: "e\\nf"
    - g
  # foot
time: 2026-01-01
---
other: 1
"""
JSON = json.dumps({"texts": TEXTS, "map": {"a": [1, 1.5, None, {}, []]}})


@pytest.mark.parametrize(
    ("source", "text", "target", "indent"),
    [
        ("yaml", YAML, "yaml", 4),
        ("yaml", YAML, "yaml", 2),
        ("yaml", YAML, "json", 4),
        ("yaml", "data: text\n", "yaml", 4),
        ("json", JSON, "json", 2),
        ("json", JSON, "yaml", 2),
        ("dotenv", "# note\nA=1\nB=c\\nd\n", "yaml", 4),
        ("ini", "[a]\nb=c\nlong=d\n", "ini", 4),
    ],
    ids=lambda value: str(value)[:6],
)
def test_a_file_in_a_secret_has_the_bytes_that_sops_writes(source, text, target, indent):
    ciphertext = encrypt("a", text, f"--input-type={source}", f"--output-type={source}", f"--indent={indent}")
    theirs = decrypted("a", ciphertext, KEY, f"--input-type={source}", f"--output-type={target}")
    ours = decrypt_and_convert(ciphertext, source, target, Keyring({"a.agekey": KEY.private}, []))
    assert ours.decode() == theirs.decode()


# Each syntax


@pytest.mark.sweep
@pytest.mark.core
@EACH_SYNTAX
def test_a_label_may_be_added_with_an_editor(spec):
    [obj] = render({"a.yaml": secret().replace(b"metadata:\n", b"metadata:\n    labels: {team: shop}\n")}, **spec)
    assert (obj["metadata"]["labels"], obj["stringData"]) == ({"team": "shop"}, {"password": "hunter2"})


@EACH_SYNTAX
def test_a_changed_ciphertext_is_refused(spec):
    fault = run({"a.yaml": secret().replace(b"password:", b"moved:")}, **spec).fault
    assert "stringData.moved cannot be decrypted" in fault


@EACH_SYNTAX
@pytest.mark.parametrize("key", [KEY, OTHER_KEY], ids=["our key", "other key"])
def test_an_object_with_the_annotation_stays_encrypted(spec, key):
    custom = f"apiVersion: example.org/v1\nkind: SopsSecret\nmetadata: {{name: a{DISABLED}}}\nspec: {{a: hunter2}}"
    documents = (encrypt("a.yaml", custom, ONLY_DATA, key=key), encrypt("a.yaml", PLAIN + "data: {a: b}", ONLY_DATA))
    objects = {
        obj["kind"]: obj for obj in render({"a.yaml": b"---\n".join(documents), "b.yaml": secret(DISABLED)}, **spec)
    }
    assert "hunter2" not in json.dumps(objects)
    assert objects["ConfigMap"]["data"] == {"a": "b"}
    assert ("sops" in objects["SopsSecret"], "sops" in objects["Secret"]) == (True, False)


def test_the_default_syntax_refuses_an_annotation_that_comes_after_the_decryption():
    files = kustomization(resources=["a.yaml"], commonAnnotations={DECRYPT: "disabled"}) | {"a.yaml": secret()}
    assert "Secret login has the annotation" in run(files).fault
    assert "hunter2" not in json.dumps(render(files, **FLUX))
    assert len(render({"a.yaml": secret(), "b.yaml": PLAIN.replace("plain", f"plain{DISABLED}")})) == 2


@pytest.mark.sweep
@pytest.mark.core
@EACH_SYNTAX
def test_a_file_for_another_key_stops_only_a_kustomization_that_lists_it(spec):
    files = {"a.yaml": secret(), "b.yaml": secret(", namespace: b", key=OTHER_KEY)}
    assert len(render(files | kustomization(resources=["a.yaml"]), **spec)) == 1
    assert OTHER_KEY.recipient in run(files | kustomization(resources=["b.yaml"]), **spec).fault
    assert OTHER_KEY.recipient in run(files, **spec).fault


def test_a_chart_needs_only_the_key_of_its_own_environment():
    files = chart(a=config_map_template(".Values.password"))
    files |= {"prod.yaml": encrypt("a.yaml", SETTINGS), "staging.yaml": encrypt("a.yaml", SETTINGS, key=OTHER_KEY)}
    assert render(files, valuesFiles=["prod.yaml"])[0]["data"] == {"text": "hunter2"}
    assert run(files, valuesFiles=["staging.yaml"]).fault.startswith("staging.yaml: no key")


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("options", [(), ("--input-type=binary", "--output-type=json")], ids=["yaml", "binary"])
@pytest.mark.parametrize(
    ("path", "pipeline"),
    [
        ("values.yaml", ".Values.password"),
        ("used.yaml", '.Files.Get (print "us" "ed.yaml") | sha256sum'),
        ("used.yaml", '(.Files.Get "used.yaml" | fromYaml).password'),
        ("templates/_used.tpl", 'include "password" .'),
    ],
)
def test_the_file_for_another_key_that_a_chart_uses_is_named(path, pipeline, options):
    if path.endswith(".tpl"):
        options = ("--input-type=binary",)
    ciphertext = encrypt("a.yaml", SETTINGS, *options, key=OTHER_KEY)
    files = {"first.yaml": ciphertext, path: ciphertext, "zz-last.yaml": ciphertext}
    assert run(chart(a=config_map_template(pipeline)) | files).fault.startswith(f"{path}: no key")


def test_an_unused_file_for_another_key_does_not_hide_another_fault():
    files = chart(a='{{ fail "broken" }}') | {"staging.yaml": encrypt("a.yaml", SETTINGS, key=OTHER_KEY)}
    assert run(files).fault.endswith("broken")


def test_a_file_for_another_key_in_a_branch_that_does_not_run_stops_nothing():
    files = chart(a=config_map_template('and false (.Files.Get "staging.yaml")'))
    assert len(render(files | {"staging.yaml": encrypt("a.yaml", SETTINGS, key=OTHER_KEY)})) == 1


def test_a_file_that_is_encrypted_as_a_whole_for_another_key_is_not_skipped_silently():
    ciphertext = encrypt("whole", PLAIN, key=OTHER_KEY)
    assert run({"a.yaml": PLAIN, "b.json": ciphertext}).fault.startswith("b.json: no key")
    files = chart(a=config_map_template('(.Files.Get "whole" | fromYaml).kind'), b="{{/* other */}}")
    assert run(files | {"whole": ciphertext}).fault.startswith("whole: no key")


def test_the_annotation_is_refused_in_a_template_that_is_encrypted_as_a_whole():
    files = {"a.yaml": encrypt("whole", PLAIN.replace("plain", f"plain{DISABLED}"))}
    assert "ConfigMap plain has the annotation" in run(files).fault

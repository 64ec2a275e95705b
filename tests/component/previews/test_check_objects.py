"""`check -o yaml` prints the objects that a repository renders, without any secret value."""

from __future__ import annotations

import json
import re
from base64 import b64encode
from typing import NamedTuple

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.commands.check.encrypted import PLACEHOLDER
from tests.support.component.user import crd_manifest
from tests.support.sops import age_key, encrypted

CHART = {"chart/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}"}
PASSWORD = "correct-horse-7"
PIN = 804613
VALUES = f"password: {PASSWORD}\npin: {PIN}\nenabled: true\n"
COPIES = """
plain: {{ .Values.password | quote }}
encoded: {{ .Values.password | b64enc | quote }}
base32: {{ .Values.password | b32enc | quote }}
hash: {{ .Values.password | sha256sum | quote }}
pin: {{ .Values.pin | quote }}
"""
ONLY_DATA = "--encrypted-regex=^(data|stringData)$"
DECRYPTION = {"secretRef": {"name": "keys"}}


class Printed(NamedTuple):
    code: int
    out: str
    err: str

    @property
    def objects(self) -> dict[str, dict]:
        return {obj["metadata"]["name"]: obj for obj in yaml.safe_load_all(self.out)}

    @property
    def gaps(self) -> list[str]:
        gaps = re.findall(r"(?m)^check: the output is incomplete: (.*)", self.err)
        assert gaps == re.findall(r"(?m)^# Warning: the output is incomplete: (.*)", self.out)
        return gaps


@pytest.fixture
def print_objects(run_check, capsys):
    """Writes files, and runs `check -o yaml`. Its exit code must be that of the other formats."""

    def print_objects(files: dict[str, str], *arguments: str) -> Printed:
        errors, _ = run_check(files, *arguments)
        printed = Printed(main(["check", *arguments, "-o", "yaml"]), *capsys.readouterr())
        assert printed.code == bool(errors)
        return printed

    return print_objects


def manifest(kind: str, name: str, api_version: str = "v1", **fields) -> str:
    return yaml.safe_dump({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields})


def component(name: str, path: str, **spec) -> str:
    spec = {"sourceRef": {"fluxGitRepository": {"name": "all"}}, "path": path} | spec
    return manifest("Component", name, "core.cs.sap.com/v1alpha1", spec=spec)


def config_map(name: str, data: str = "a: b", annotations: str = "{}") -> str:
    fields = "".join(f"  {line}\n" for line in data.strip().splitlines())
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\n  annotations: {annotations}\ndata:\n{fields}"


@pytest.mark.quick
def test_each_object_names_its_source_and_has_the_namespace_that_it_would_get(print_objects):
    role = manifest("ClusterRole", "reader", "rbac.authorization.k8s.io/v1")
    printed = print_objects(
        {
            "root.yaml": "---\n".join((component("parent", "apps"), role, manifest("Namespace", "shop"))),
            "apps/web.yaml": component("web", "chart", namespace="shop"),
            "chart/templates/a.yaml": config_map("b") + "---\n" + config_map("a"),
            **CHART,
        },
        "--namespace=team",
    )
    sources = re.findall(r"(?m)^# Source: (.*)", printed.out)
    namespaces = [(name, obj["metadata"].get("namespace")) for name, obj in printed.objects.items()]
    assert list(zip(sources, namespaces, strict=True)) == [
        ("root.yaml", ("shop", None)),
        ("root.yaml", ("parent", "team")),
        ("root.yaml", ("reader", None)),
        ("Component team/parent", ("web", "team")),
        ("Component team/web", ("a", "shop")),
        ("Component team/web", ("b", "shop")),
    ]
    assert (printed.code, printed.gaps) == (0, [])
    assert "status" not in printed.objects["web"]
    assert printed.err.splitlines()[-1].startswith("Objects: 6, Components: 2, errors: 0")


@pytest.mark.quick
def test_a_crd_says_that_its_kind_has_no_namespace(print_objects):
    crd = yaml.safe_load(crd_manifest("example.org"))
    crd["spec"]["scope"] = "Cluster"
    widget = manifest("Widget", "widget", "example.org/v1")
    printed = print_objects({"app.yaml": component("a", "a"), "a/a.yaml": widget, "crd.yaml": json.dumps(crd)})
    assert "namespace" not in printed.objects["widget"]["metadata"]


@pytest.mark.core
def test_two_runs_print_the_same_bytes_for_random_values_certificates_and_times(print_objects):
    data = """
password: {{ randAlphaNum 20 | quote }}
id: {{ uuidv4 | quote }}
certificate: {{ (genCA "ca" 30).Cert | quote }}
time: {{ now | date "2006-01-02T15:04:05.000000" | quote }}
"""
    files = CHART | {"app.yaml": component("web", "chart"), "chart/templates/a.yaml": config_map("random", data)}
    first = print_objects(files)
    assert "BEGIN CERTIFICATE" in first.objects["random"]["data"]["certificate"]
    assert first.objects["random"]["data"]["time"].startswith(("2000-01-01", "1999-12-31"))
    assert first == print_objects(files)


@pytest.mark.core
@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({}, {"pre-install", "pre-upgrade", "post-delete", "pre-rollback"}),
        ({"rollback": {"history": 0}}, {"pre-install", "pre-upgrade", "post-delete"}),
        ({"skipHooks": True}, set()),
    ],
)
def test_the_hooks_that_the_component_would_run_are_printed_once(print_objects, spec, expected):
    events = ("pre-install,post-upgrade", "pre-upgrade", "post-delete", "pre-rollback", "test")
    hooks = [config_map(event.split(",")[0], annotations=json.dumps({"helm.sh/hook": event})) for event in events]
    files = {"app.yaml": component("web", "chart", **spec), "chart/templates/a.yaml": "---\n".join(hooks)}
    printed = print_objects(CHART | files | {"chart/templates/b.yaml": config_map("plain")})
    assert set(printed.objects) - {"web", "plain"} == expected
    assert printed.out.count("# Source: ") == len(printed.objects)


@pytest.mark.core
def test_what_is_not_rendered_is_named_and_the_rest_is_printed(print_objects):
    remote = component("remote", "", sourceRef={"httpRepository": {"url": "https://example.org/a.tgz"}})
    files = {"good.yaml": component("good", "good"), "good/a.yaml": config_map("a"), "remote.yaml": remote}
    printed = print_objects(files)
    assert (printed.code, printed.gaps) == (0, ["Component default/remote is not rendered"])
    broken = {"bad.yaml": component("bad", "chart"), "chart/templates/a.yaml": "{{ fail `no` }}"}
    printed = print_objects(CHART | broken | {"typo.yaml": config_map("typo", "a: [")})
    assert printed.gaps == [
        "typo.yaml is not read completely",
        "Component default/bad is not rendered",
        "Component default/remote is not rendered",
    ]
    assert (printed.code, set(printed.objects)) == (1, {"good", "a", "bad", "remote"})
    assert ": error: " in printed.err


@pytest.mark.quick
def test_a_file_as_argument_selects_its_objects(print_objects):
    files = {f"{name}.yaml": component(name, name) for name in "ab"}
    files |= {f"{name}/settings.yaml": config_map(f"of-{name}") for name in "ab"}
    assert set(print_objects(files, "a.yaml").objects) == {"a", "of-a"}


@pytest.mark.core
def test_with_several_clusters_findings_and_objects_name_their_cluster(run_check, print_objects):
    post_build = {"syntax": "Flux", "substituteFrom": [{"kind": "ConfigMap", "name": "cluster"}]}
    files = {
        "base/kustomization.yaml": "resources: [web.yaml]",
        "base/web.yaml": component("web", "apps", postBuild=post_build),
        "apps/a.yaml": config_map("a", "host: ${HOST}"),
    }
    for cluster, variable in (("eu", "HOST"), ("us", "OTHER")):
        files[f"clusters/{cluster}/kustomization.yaml"] = "resources: [../../base, variables.yaml]"
        files[f"clusters/{cluster}/variables.yaml"] = config_map("cluster", f"{variable}: example.org")
    arguments = ("clusters/eu", "clusters/us", "--files=.")
    (error,), _ = run_check(files, *arguments)
    assert re.fullmatch(r"apps/a.yaml:7: .* the variable HOST, which is not set: .* \(in clusters/us\)", error)
    printed = print_objects({}, *arguments)
    assert "# Source: Component default/web (in clusters/eu)\n" in printed.out
    assert printed.gaps == ["Component default/web is not rendered (in clusters/us)"]
    (error,), _ = run_check({}, "clusters/us", "--files=.")
    assert "(in " not in error


def assert_no_secret(printed: Printed) -> None:
    for secret in (PASSWORD, b64encode(PASSWORD.encode()).decode(), str(PIN), "AGE-SECRET-KEY", "ENC["):
        assert secret not in printed.out + printed.err


@pytest.mark.core
def test_nothing_is_decrypted_even_with_the_key(print_objects, monkeypatch):
    key = age_key()
    monkeypatch.setenv("SOPS_AGE_KEY", key.private.decode())

    def encrypted_secret(name, **data):
        return encrypted("a.yaml", manifest("Secret", name, stringData=data), key, ONLY_DATA).decode()

    files = CHART | {
        "keys.txt": manifest("Secret", "keys", stringData={"a.agekey": key.private.decode()}),
        "root-secret.yaml": encrypted_secret("root-secret", password=PASSWORD),
        "root-settings.yaml": encrypted("a.yaml", config_map("root", f"a: {PASSWORD}"), key, ONLY_DATA).decode(),
        "web.yaml": component("web", "chart", decryption=DECRYPTION, valuesFiles=["secret.yaml"]),
        "chart/secret.yaml": encrypted("secret.yaml", VALUES, key).decode(),
        "chart/templates/a.yaml": config_map("copies", COPIES),
        "parent.yaml": component("parent", "apps", decryption=DECRYPTION),
        "apps/secret.yaml": encrypted_secret("variables", PASSWORD=PASSWORD),
        "apps/child.yaml": component("child", "child", postBuild={"substituteFrom": [{"name": "variables"}]}),
        "child/a.yaml": config_map("substituted", "a: ${PASSWORD}"),
    }
    printed = print_objects(files, "-f", "keys.txt")
    assert_no_secret(printed)
    assert (printed.code, printed.gaps) == (0, [])
    assert printed.objects["copies"]["data"]["plain"] == printed.objects["substituted"]["data"]["a"] == PLACEHOLDER
    assert printed.objects["root"]["data"] == {"a": PLACEHOLDER}
    assert "sops" not in printed.objects["root"]
    assert print_objects({}).out == printed.out  # without the key


@pytest.mark.quick
def test_a_component_with_an_encrypted_values_secret_is_printed_and_checked_only_with_a_stand_in(print_objects):
    secret = manifest("Secret", "values", stringData={"values.yaml": VALUES})
    files = CHART | {
        "parent.yaml": component("parent", "apps", decryption=DECRYPTION),
        "apps/secret.yaml": encrypted("a.yaml", secret, age_key(), ONLY_DATA).decode(),
        "apps/web.yaml": component("web", "chart", valuesFrom=[{"name": "values"}]),
        "chart/templates/a.yaml": config_map("a", "a: {{ .Values.password | default `none` }}"),
    }
    printed = print_objects(files)
    assert_no_secret(printed)
    assert (printed.code, printed.objects["a"]["data"]) == (0, {"a": "none"})
    assert "its objects are not checked, because Secret default/values is encrypted" in printed.err
    (gap,) = printed.gaps
    assert gap.startswith("Component default/web is rendered without the real values of its Secrets")
    printed = print_objects({"stand-in.txt": secret}, "-f", "stand-in.txt")
    assert (printed.gaps, printed.objects["a"]["data"]) == ([], {"a": PLACEHOLDER})


READERS = {
    "values": ({"valuesFrom": [{"name": "input"}]}, COPIES),
    "own key": ({"valuesFrom": [{"name": "input", "key": "other"}]}, COPIES),
    "target path": (
        {"valuesFrom": [{"name": "input", "key": key, "targetPath": key} for key in ("password", "pin")]},
        COPIES,
    ),
    "variables": ({"postBuild": {"substituteFrom": [{"name": "input"}]}}, "plain: ${password}\npin: x${pin}"),
    "lookup": (
        {"valuesFrom": [{"name": "input"}]},
        'plain: {{ (lookup "v1" "Secret" "default" "input").data.password | b64dec }}',
    ),
}


@pytest.mark.core
@pytest.mark.parametrize("is_given", [True, False], ids=["passed with -f", "in the repository"])
@pytest.mark.parametrize("reader", READERS)
def test_the_output_does_not_depend_on_the_values_of_a_secret(print_objects, reader, is_given):
    """So no template can have copied them, in whatever encoding."""
    spec, data = READERS[reader]
    texts = {"values.yaml": VALUES, "other": VALUES, "pin": str(PIN)}
    name, arguments = ("input.txt", ["-f", "input.txt"]) if is_given else ("input.yaml", [])

    def print_with(password: str, pin: int) -> Printed:
        plain = {key: text.replace(PASSWORD, password).replace(str(PIN), str(pin)) for key, text in texts.items()}
        secret = manifest("Secret", "input", stringData=plain, data={"password": b64encode(password.encode()).decode()})
        files = {"app.yaml": component("web", "chart", **spec), "chart/templates/a.yaml": config_map("copies", data)}
        return print_objects(CHART | files | {name: secret}, *arguments)

    printed = print_with(PASSWORD, PIN)
    assert_no_secret(printed)
    assert printed.objects["copies"]["data"]["plain"] == PLACEHOLDER
    assert printed == print_with("another-one", 52)


@pytest.mark.quick
def test_a_lookup_does_not_see_the_value_of_a_secret_that_only_it_reads(print_objects):
    template = config_map("copies", READERS["lookup"][1])
    files = {"app.yaml": component("web", "chart"), "chart/templates/a.yaml": template}
    secret = {"input.txt": manifest("Secret", "input", stringData={"password": PASSWORD})}
    assert print_objects(CHART | files | secret, "-f", "input.txt").objects["copies"]["data"]["plain"] == PLACEHOLDER


@pytest.mark.quick
def test_a_printed_secret_keeps_only_its_keys(print_objects):
    exported = yaml.safe_load(manifest("Secret", "exported", stringData={"a": PASSWORD}, stringdata={"b": PASSWORD}))
    exported["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": PASSWORD}
    generated = "{apiVersion: v1, kind: Secret, metadata: {name: generated}, stringData: {a: {{ randAlpha 9 }} }}"
    files = {"app.yaml": component("web", "chart"), "chart/templates/a.yaml": generated, "s.yaml": json.dumps(exported)}
    printed = print_objects(CHART | files)
    assert_no_secret(printed)
    assert printed.objects["exported"]["data"] == printed.objects["generated"]["data"] == {"a": PLACEHOLDER}


def with_values(template: str) -> dict[str, str]:
    return CHART | {
        "app.yaml": component("web", "chart", valuesFrom=[{"name": "input"}]),
        "input.yaml": manifest("Secret", "input", stringData={"values.yaml": VALUES}),
        "chart/templates/a.yaml": template,
    }


@pytest.mark.quick
def test_a_switch_in_a_secret_still_decides_which_objects_exist(print_objects):
    assert "a" in print_objects(with_values("{{ if .Values.enabled }}\n" + config_map("a") + "{{ end }}")).objects


@pytest.mark.quick
def test_a_finding_does_not_quote_the_value_of_a_secret(print_objects):
    printed = print_objects(with_values('{{ fail (printf "%s is too weak" .Values.password) }}'))
    assert "(hidden) is too weak" in printed.err
    assert_no_secret(printed)
    printed = print_objects(with_values(manifest("ConfigMap", "{{ .Values.password }}", dta={})))
    assert 'ConfigMap default/(hidden): unknown field "dta"' in printed.err
    assert_no_secret(printed)


@pytest.mark.quick
def test_a_chart_that_refuses_a_placeholder_passes_the_check_but_is_missing(print_objects):
    guard = '{{ if not (contains "-" .Values.password) }}{{ fail "no hyphen" }}{{ end }}\n'
    printed = print_objects(with_values(guard + config_map("a")))
    (gap,) = printed.gaps
    assert re.fullmatch(r"Component default/web cannot be rendered with .*placeholders.*no hyphen.*", gap)
    assert printed.code == 0

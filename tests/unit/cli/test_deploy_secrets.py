"""How `deploy` finds and reports files with secrets. For the operator, see tests/component/deploy."""

from __future__ import annotations

import json
from base64 import b64encode
from pathlib import Path

import pytest
import yaml
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

from hooks.__main__ import main
from hooks.cli.bundles.secret_scan import find_password_values, find_secrets
from tests.support.artifacts import pack
from tests.support.component.user import config_map

SECRET_HEAD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"
SECRET = f"{SECRET_HEAD}stringData:\n  password: made-up-123\n"
OBJECT = yaml.safe_load(SECRET)
KEY = ec.derive_private_key(12345678901234567890, ec.SECP256R1())
PEM = KEY.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()
PUBLIC_PEM = KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
CIPHER = "ENC[AES256_GCM,data:YWJj,iv:YWJj,tag:YWJj,type:str]"  # a value that SOPS has encrypted
SOPS_ENV = f"A={CIPHER}\nsops_lastmodified=2026-01-01T00:00:00Z\nsops_mac={CIPHER}\n"
KUBECONFIG = "kind: Config\nusers:\n- name: a\n  user:\n    %s\n"
CHART = {"Chart.yaml": "apiVersion: v2\nname: demo\nversion: 1.0.0\n", "templates/cm.yaml": config_map("demo")}
OVERLAY = {"kustomization.yaml": "secretGenerator: [{name: db, envs: [db.env]}]\n", "db.env": "PASSWORD=made-up-123\n"}
TEMPLATE = """{{- if .Values.on }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "name" . }}
  labels: {{- include "labels" . | nindent 4 }}
    own: label
data:
  {{- /* a comment
  over: lines */}}
  {{- range $key, $value := .Values.more }}
  {{ $key }}: {{ $value | b64enc }}
  {{- end }}
  {{- if .Values.old }}
  %s
  {{- else }}
  password: {{ .Values.password | default (randAlphaNum 9) | b64enc | quote }}
  {{- end }}
{{- end }}
"""
ADD_PASSWORD_PATCH = "- {op: add, path: /stringData/password, value: made-up}"

WITH_SECRET = {  # file contents, each named for the form in which it has a secret
    "manifest": SECRET,
    "second document": f"{config_map('a')}---\n{SECRET}",
    "list": yaml.safe_dump({"kind": "List", "items": [OBJECT]}),
    "typed list": "kind: SecretList\nitems: [{data: {a: Yg==}}]",
    "json with tabs": json.dumps(OBJECT, indent="\t"),
    "json with a comment": f"// the database\n{json.dumps(OBJECT)}",
    "no-break space": SECRET.replace(": ", ":\xa0"),
    "utf-16 with CRLF": SECRET.replace("\n", "\r\n").encode("utf-16"),
    "not utf-8": f"# caff\xe8\n{SECRET}".encode("latin-1"),
    "YAML alias": "x: &all {a: b}\nkind: Secret\nstringData: *all",
    "partly encrypted": f"{SECRET_HEAD}data: {{a: '{CIPHER}'}}\nstringData: {{b: made-up}}\nsops: {{mac: '{CIPHER}'}}",
    "text in values": yaml.safe_dump({"extraObjects": [SECRET]}),
    "literal in a branch": TEMPLATE % "password: bWFkZS11cA==",
    "constant in an action": TEMPLATE % 'password: {{ "made-up" | b64enc | quote }}',
    "password in a URL": TEMPLATE % "url: postgres://me:made-up@{{ .Values.host }}/db",
    "password in a file": TEMPLATE % "app.ini: |\n    host = {{ .Values.host }}\n    password = made-up",
    "secretGenerator literals": "secretGenerator:\n- name: a\n  literals: [password=made-up]",
    "kustomize generator plugin": "apiVersion: builtin\nkind: SecretGenerator\nliterals: [password=made-up]",
    "merge patch": yaml.safe_dump({"patches": [{"patch": SECRET}]}),
    "json patch": yaml.safe_dump({"patches": [{"target": {"kind": "Secret"}, "patch": ADD_PASSWORD_PATCH}]}),
    "pem": PEM,
    "pem in json": json.dumps({"private_key": PEM}),
    "pem in base64": f"key: {b64encode(PEM.encode()).decode()}",
    "der": KEY.private_bytes(Encoding.DER, PrivateFormat.PKCS8, NoEncryption()),
    "age private key": "# created: today\nAGE-SECRET-KEY-1MADEUPMADEUPMADEUP\n",
    "kubeconfig": KUBECONFIG % "token: made-up",
    "packed subchart": pack({"sub/Chart.yaml": "", "sub/templates/s.yaml": SECRET}),
}
HARMLESS = {
    "a.yaml": f"{SECRET_HEAD}data: {{a: '', b: null}}\nstringData: {{c: '${{PASSWORD}}'}}",
    "sops.yaml": f"{SECRET_HEAD}data: {{a: '{CIPHER}'}}\nsops: {{mac: '{CIPHER}'}}",
    "reference.yaml": "kind: ConfigMap\ndata: {a: b}\nspec: {ref: {kind: Secret, name: a}}",
    "templates/values.yaml": TEMPLATE % 'password: "{{ .Values.old }}"',
    "templates/binding.yaml": TEMPLATE % 'type: {{ print "postgresql" | b64enc }}\n  tls: "true"',
    "templates/config.yaml": TEMPLATE % "app.ini: |\n    mode = fast\n    password = {{ .Values.password }}",
    "values.yaml": "# key: |\n#   -----BEGIN " + "RSA PRIVATE KEY-----\n#   MIIE...\n#   -----END RSA PRIVATE KEY-----",
    "README.md": SECRET,
    "exec.kubeconfig": KUBECONFIG % "exec: {command: login}",
    "public.key": PUBLIC_PEM,
    ".env.example": "PASSWORD=change-me",
    "empty.env": "# PASSWORD=x\nPASSWORD=\n",
    "sops.env": SOPS_ENV,
    "params.env": "COLOUR=blue",
    "kustomization.yaml": "configMapGenerator: [{envs: [params.env]}]\nsecretGenerator: [{envs: [sops.env]}]\n"
    + yaml.safe_dump({"patches": [{"target": {"kind": "ConfigMap"}, "patch": ADD_PASSWORD_PATCH}]}),
}


def as_bytes(files):
    return {name: content.encode() if isinstance(content, str) else content for name, content in files.items()}


@pytest.mark.parametrize("case", WITH_SECRET)
def test_a_secret_is_found_by_the_content_of_the_file(case):
    assert list(find_secrets(as_bytes({"file": WITH_SECRET[case]}), templates=True)) == ["file"]  # may be Go templates


@pytest.mark.parametrize(
    ("kind", "call", "expected"),
    [
        ("Secret", '(.Files.Glob "files/*").AsSecrets', ["files/db.properties", "files/login.json"]),
        ("Secret", '.Files.Get "files/login.json" | b64enc', ["files/login.json"]),
        ("Secret", 'readFile "other.txt"', ["other.txt"]),
        ("Secret", ".Files.Get .Values.path", ["files/db.properties", "files/login.json", "other.txt"]),
        ("ConfigMap", '(.Files.Glob "files/*").AsConfig', []),
    ],
)
def test_the_files_that_the_template_of_a_secret_reads_are_found(kind, call, expected):
    files = dict.fromkeys(("files/db.properties", "files/login.json", "other.txt", "Chart.yaml"), "x")
    files["templates/a.yaml"] = f"kind: Secret\n---\nkind: {kind}\ndata:\n  {{{{ {call} }}}}\n"
    assert list(find_secrets(as_bytes(files), templates=True)) == expected


@pytest.mark.parametrize(
    ("path", "content", "is_found"),
    [
        ("values.yaml", "db: {adminPassword: made-up}", True),
        ("env/secrets.yml", "apiKey: made-up", True),
        ("values.yaml", 'password: ""\nexistingPassword: db\nusePassword: true\n# token: example', False),
        ("values.yaml", "password: ENC[AES256_GCM,data:x]", False),
        ("charts/db/values.yaml", "password: default", False),
    ],
)
def test_a_values_file_with_a_password_is_found(path, content, is_found):
    assert bool(dict(find_password_values(as_bytes({path: content})))) == is_found


def test_the_files_that_a_kustomization_names_for_a_secret_are_found():
    generator = "secretGenerator: [{name: a, files: [token=../token.txt, ca]}]\n"
    patch = "patchesJson6902: [{target: {kind: Secret}, path: add.yaml}]"
    files = {
        "app/kustomization.yaml": generator + patch,
        "token.txt": "x",
        "app/ca": "x",
        "app/add.yaml": ADD_PASSWORD_PATCH,
        "ca": "x",
    }
    assert list(find_secrets(as_bytes(files), templates=False)) == ["app/add.yaml", "app/ca", "token.txt"]


@pytest.mark.parametrize(
    ("kustomization", "name", "content"),
    [
        ("secretGenerator: [{env: login}]", "login", "A=made-up"),
        ("secretGenerator: [{envs: [login]}]", "login", "lastmodified=today"),
        ("configMapGenerator: [{envs: [app.env]}]", "app.env", "PASSWORD=made-up"),
        ("configMapGenerator: [{envs: [.env]}]", ".env", "A=made-up"),
        ("patches: [{target: {kind: Secret}, path: add.yaml}]", "add.yaml", "stringData: {a: made-up}"),
        ("resources: []", "app.env", "A=made-up"),
        ("resources: []", "cut-off.txt", PEM[:80]),
    ],
)
def test_a_file_that_resembles_a_harmless_one_is_found(kustomization, name, content):
    files = {"kustomization.yaml": kustomization, name: content}
    assert list(find_secrets(as_bytes(files), templates=False)) == [name]


def test_braces_in_a_plain_manifest_are_part_of_the_password():
    assert find_secrets(as_bytes({"a.yaml": f"{SECRET_HEAD}stringData: {{a: '{{{{ b }}}}'}}"}), templates=False)


def test_files_without_a_secret_raise_no_alarm():
    assert find_secrets(as_bytes(HARMLESS), templates=True) == {}


@pytest.fixture
def deploy(tmp_path, monkeypatch, capsys):
    """Returns a function that writes the files, runs `deploy -o yaml` on them, and returns stdout and stderr."""
    monkeypatch.chdir(tmp_path)

    def run(files, *words, code=0):
        for name, content in files.items():
            Path("app", name).parent.mkdir(parents=True, exist_ok=True)
            Path("app", name).write_text(content)
        assert main(["deploy", "web", "app", "-o", "yaml", *words]) == code
        return capsys.readouterr()

    return run


@pytest.mark.parametrize(
    ("files", "secret_files", "ignore_file"),
    [
        (OVERLAY, ["db.env"], ".component-ignore"),
        (CHART | {".env": "DB_PASSWORD=made-up\n", "tls.key": "made-up"}, [".env", "tls.key"], ".helmignore"),
    ],
)
def test_deploy_moves_sensitive_files_into_a_secret_without_changing_the_render(
    deploy, capsys, files, secret_files, ignore_file
):
    def rendered(output):
        Path("out.yaml").write_text(output)
        assert main(["render", "-f", "out.yaml"]) == 0
        return [
            (item["kind"], item["metadata"]["name"], item["data"])
            for item in yaml.safe_load_all(capsys.readouterr().out)
        ]

    plain, stderr = deploy(files, "--no-secret-files")
    *warnings, advice = stderr.splitlines()
    assert [line.split()[2] for line in warnings] == secret_files  # the file in each warning
    assert all(word in advice for word in ("--no-secret-files", "SOPS", ignore_file))
    assert next(yaml.safe_load_all(plain))["spec"]["files"] == files
    hidden, note = deploy(files)
    assert "made-up" not in stderr + note + hidden
    assert [item["kind"] for item in yaml.safe_load_all(hidden)] == ["Secret", "Blueprint", "Component"]
    assert rendered(hidden) == rendered(plain)


def test_files_without_secrets_need_no_secret(deploy):
    assert deploy(CHART, "--no-secret-files") == deploy(CHART)


def test_a_private_key_in_the_values_gets_a_warning(deploy):
    Path("key").write_text(PEM)
    assert "the values contain a private key" in deploy(CHART, "--set-file", "tls.key=key").err


def test_files_that_do_not_fit_into_a_secret_are_refused(deploy):
    assert "move the secrets of big.key" in deploy(CHART | {"big.key": "x" * 800_000}, code=2).err


@pytest.mark.parametrize(("path", "warns"), [("ci/secret-values.yaml", False), ("files/secret.yaml", True)])
def test_deploy_does_not_warn_about_the_examples_in_a_packaged_chart(tmp_path, capsys, path, warns) -> None:
    archive = tmp_path / "demo-1.0.0.tgz"
    archive.write_bytes(pack({f"demo/{name}": text for name, text in (CHART | {path: SECRET}).items()}))
    assert main(["deploy", "web", str(archive), "-o", "yaml"]) == 0
    assert ("warning" in capsys.readouterr().err) is warns

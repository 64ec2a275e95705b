"""No file of this repository contains something that looks like a secret, and no role may read Secrets."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from tests.supply.scanner import Finding, random_looking, scan

pytestmark = pytest.mark.field_case(87)
ROOT = Path(__file__).parents[2]
FROZEN = "tests/compat/frozen/data/"
"""These files have the random passwords and keys that each release has generated in a simulated cluster."""


def tracked_files() -> list[str]:
    words = ["git", "-C", str(ROOT), "ls-files", "-z"]
    listed = subprocess.run(words, capture_output=True, text=True, check=True).stdout.split("\0")
    return [name for name in listed if name and (ROOT / name).is_file()]


def findings(names: list[str]) -> Iterator[Finding]:
    for name in names:
        for finding in scan(name, (ROOT / name).read_text("utf-8", errors="replace")):
            if not (name.startswith(FROZEN) and finding.shape == "secret by its name"):
                yield finding


@pytest.mark.sweep
@pytest.mark.core
def test_no_file_contains_a_secret():
    names = tracked_files()
    assert {"README.md", "hooks/common/http/__init__.py", "requirements/runtime.txt"} <= set(names)
    found = [str(finding) for finding in findings(names)]
    assert found == [], "remove the value, or mark it as invented (MADE_UP in tests/supply/scanner.py)"


def reverse(text: str) -> str:
    """Reverses a text. The planted values are written backwards, since this file is checked too."""
    return text[::-1]


RANDOM_TEXT = reverse("6Yq9kLmX2vTf7RbN4wZs8GdJ")
UUID = reverse("e1a7c93f0b52-d84a-6f41-93c7-2b5e80d1")
HEX = reverse("9f3a70c1d85e4b26af91c0d37e5b8264")


@pytest.mark.parametrize(
    ("text", "shape"),  # `shape` is the type of secret that the scanner reports
    [
        ("-----BEGIN " + "RSA PRIVATE KEY-----\nMIIE", "private key"),
        ("  key: |\n    -----BEGIN " + "PRIVATE KEY-----", "private key"),
        ("-----BEGIN " + "OPENSSH PRIVATE KEY-----", "private key"),
        (
            "Authorization: Bearer " + "ey" + "JhbGciOiJSUzI1NiJ9.ey" + "JzdWIiOiJhcnViYSJ9.c2lnbmF0dXJl",
            "JSON web token",
        ),
        ("aws: " + "AKIA" + "Q7XJ2M4R8T5W9Z3B", "AWS access key"),
        ("export VAULT_TOKEN=" + "hvs" + ".CAESIJ7x2kQ9vLmTf4RbNwZs8GdJ6Yq1", "Vault token"),
        ("X-Vault-Token: " + "s" + ".5vK2xQ9LmTf4RbNwZs8GdJ6Y", "Vault token"),
        ("batch " + "hvb" + ".AAAAAQJ7x2kQ9vLmTf4RbNwZs8GdJ6Yq1", "Vault token"),
        ("git clone https://x:" + "gh" + "p_7x2kQ9vLmTf4RbNwZs8GdJ6Yq1vKxQ9LmTfA", "token of a code host"),
        ("proxy: http://operator:" + "hunter22@proxy.local:3128", "password in a URL"),
        (f"helm install x --set clientSecret={RANDOM_TEXT}", "secret by its name"),
        (f"    client-secret: {RANDOM_TEXT}", "secret by its name"),
        (f'{{"client_id": "{UUID}"}}', "secret by its name"),
        (f"Log in with client id `{UUID}` and the secret", "secret by its name"),
        (f"      - name: ARUBA_CLIENT_SECRET\n        value: {RANDOM_TEXT}", "secret by its name"),
        (f"{{name: ARUBA_CLIENT_SECRET, value: {RANDOM_TEXT}}}", "secret by its name"),
        (f"bao write auth/approle/login role_id={UUID}", "secret by its name"),
        (f"ARUBA_ROLE_SECRET={UUID}", "secret by its name"),
        (f"password = {HEX!r}", "secret by its name"),
        (f"aruba-tool --token {HEX}", "secret by its name"),
        (f"api_key: {RANDOM_TEXT}{RANDOM_TEXT}", "secret by its name"),
    ],
)
def test_a_planted_secret_is_found(text, shape):
    text = f"# Title\n\nSome words before.\n{text}\n"
    found = list(scan("docs/planted.md", text))
    assert shape in {finding.shape for finding in found}
    assert all(finding.line in {4, 5} for finding in found)  # the planted text starts in line 4


@pytest.mark.parametrize("name", ["README.md", "docs/start/get-started.md", "hooks/cli/commands/demo/__init__.py"])
def test_a_planted_secret_is_found_in_a_real_file(name):
    text = (ROOT / name).read_text("utf-8")
    assert list(scan(name, text)) == []
    middle = text.index("\n", len(text) // 2)
    [found] = scan(name, text[:middle] + f"\n  client-secret: {RANDOM_TEXT}" + text[middle:])
    assert found.line == text[:middle].count("\n") + 2  # lines count from 1, and the planted text starts a new one
    assert RANDOM_TEXT not in str(found), "a report of a secret must not tell it"


@pytest.mark.parametrize(
    "text",
    [
        "the token endpoint is https://login.example/auth/realms/some-realm",
        "client-secret: ${ARUBA_CLIENT_SECRET_FROM_THE_STORE}",
        "secret: canary-7x2kQ9vLmTf4RbNwZs8GdJ6Yq",
        "password=example-7x2kQ9vLmTf4RbNwZs8GdJ6Yq",
        "token = self._credentials_of_this_tenant(known)",
        "client_id: aruba-cloud-operator-hooks",
        "anyio==4.16.0 --hash=sha256:59bb03251907983d1603d27c3087ddb1e93299ea2163adcdba37899a4fb12ffb",
        "role-id: 00000000-0000-0000-0000-000000000000",
        "secretName: aruba-cloud-operator-credentials-2",
    ],
)
def test_ordinary_texts_and_invented_values_are_ignored(text):
    assert list(scan("docs/some.md", text)) == []


@pytest.mark.parametrize(
    ("value", "random"),
    [(RANDOM_TEXT, True), (UUID, True), (HEX, True), ("aruba-cloud-operator-hooks", False),
     ("ARU-000001-ITBG-2026", False), ("11111111-1111-1111-1111-111111111111", False),
     ("0000000000000000", False)],
)  # fmt: skip
def test_random_values_and_names_are_distinguished(value, random):
    assert random_looking(value) is random


UNBOUND_SECRETS_ROLE = "aruba-cloud-operator-secrets"
"""No installation binds this role. An administrator does so in each Namespace that wants it."""


def rules() -> Iterator[tuple[str, dict]]:
    """Yields every rule of every role that an installation applies."""
    for folder in ("metacontroller", "helm"):
        for path in sorted((ROOT / folder).rglob("*.yaml")):
            if {"templates", "overlays"} & set(path.parts):
                continue  # the chart's own tests check the rendered templates
            text = path.read_text("utf-8")
            if "rbac.authorization.k8s.io" not in text:
                continue  # it has no role, and the CRDs take seconds to parse
            for document in yaml.load_all(text, yaml.CSafeLoader):
                if document and document.get("kind") in {"Role", "ClusterRole"}:
                    for rule in document.get("rules") or ():
                        yield f"{path.name}: {document['metadata']['name']}", rule


def test_no_role_grants_secrets_or_wildcards():
    seen = set()
    for role, rule in rules():
        seen.add(role.partition(":")[0])
        core = {"", "*"} & set(rule.get("apiGroups", ()))  # the API group of Secrets
        granted = {name.partition("/")[0] for name in rule.get("resources", ())}
        forbidden = {"*"} if role == f"rbac.yaml: {UNBOUND_SECRETS_ROLE}" else {"secrets", "*"}
        assert not (core and granted & forbidden), f"{role} reaches Secrets: {rule}"
        assert "*" not in rule["verbs"], f"{role} grants every verb: {rule}"
        assert "*" not in rule.get("apiGroups", ()), f"{role} grants every group: {rule}"
    assert seen == {"access.yaml", "rbac-hooks.yaml", "rbac-metacontroller.yaml", "rbac.yaml"}


def test_role_bindings_refer_to_the_operators_own_roles():
    for path in sorted(path for path in (ROOT / "metacontroller").rglob("*.yaml") if "overlays" not in path.parts):
        for document in yaml.safe_load_all(path.read_text("utf-8")):
            if document and document.get("kind", "").endswith("RoleBinding"):
                assert document["roleRef"]["name"] != UNBOUND_SECRETS_ROLE, path.name
                assert document["roleRef"]["name"].startswith("aruba-cloud-operator-"), path.name

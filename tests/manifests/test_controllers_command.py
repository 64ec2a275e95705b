"""The command `controllers` prints CompositeControllers for webhooks that authenticate their callers."""

from __future__ import annotations

from pathlib import Path

import pytest
import trustme
import yaml

from hooks.__main__ import main
from hooks.cli.installation.webhooks import webhook_url
from tests.support import kinds

BASE_URL = "https://hooks.test:8443"


def run_controllers(capsys, *args):
    assert main(["controllers", *args]) == 0
    items = list(yaml.safe_load_all(capsys.readouterr().out))
    return tuple([item for item in items if item["kind"] == kind] for kind in ("CompositeController", "ClusterRole"))


@pytest.fixture
def ca(tmp_path) -> Path:
    trustme.CA().cert_pem.write_to_path(tmp_path / "ca.crt")
    return tmp_path / "ca.crt"


def test_without_arguments_the_output_is_the_committed_file(capsys):
    controllers, roles = run_controllers(capsys)
    committed = yaml.safe_load_all(Path("metacontroller/compositecontrollers.yaml").read_text())
    assert controllers == list(committed)
    assert roles == []


def test_every_hook_has_ca_token_and_client_certificate(capsys, ca):
    args = ["--base-url", f"{BASE_URL}/", "--ca-file", str(ca), "--bearer-secret", "aruba-system/hook-token"]
    # The edition is an arbitrary string, whose change makes Metacontroller reload the Secrets.
    controllers, _ = run_controllers(capsys, *args, "--client-secret", "aruba-system/hook-client", "--edition", "2 a")
    hooks = [(c, name, hook) for c in controllers for name, hook in c["spec"]["hooks"].items()]
    assert len(hooks) == 3 * len(kinds.CORE_KINDS)  # sync, finalize and customize
    for controller, name, hook in hooks:
        plural = controller["spec"]["parentResource"]["resource"]
        webhook = hook["webhook"]
        assert webhook["url"] == f"{BASE_URL}/v2/{plural}/{name}?edition=2%20a"
        assert webhook_url(hook) == f"{BASE_URL}/v2/{plural}/{name}"  # as `doctor` reads it, without the query
        assert webhook["caBundle"] == {"inline": ca.read_text()}
        secret = {"namespace": "aruba-system", "name": "hook-token", "key": "token"}
        assert webhook["authorization"] == {"type": "Bearer", "secretRef": secret}
        assert webhook["clientTLS"] == {"secretRef": {"namespace": "aruba-system", "name": "hook-client"}}


def test_metacontroller_can_read_secrets_only_if_a_controller_needs_one(capsys, ca):
    """Its cache would watch all Secrets, so the right is granted only if needed, and only for reading."""
    assert run_controllers(capsys, "--base-url", BASE_URL, "--ca-file", str(ca))[1] == []
    (role,) = run_controllers(capsys, "--bearer-secret", "a/b:c")[1]  # Namespace/name:key
    assert role["rules"] == [{"apiGroups": [""], "resources": ["secrets"], "verbs": ["get", "list", "watch"]}]
    assert role["metadata"]["labels"] == {"rbac.arubacloud.com/aggregate-to-metacontroller": "true"}


@pytest.mark.parametrize(
    ("args", "expected_text"),
    [
        (["--ca-file", "README.md", "--base-url", BASE_URL], "PEM"),
        (["--ca-file", "/nowhere", "--base-url", BASE_URL], "PEM"),
        (["--client-secret", "a/b"], "https"),
        (["--base-url", "hooks.test"], "--base-url"),
        (["--base-url", f"{BASE_URL}?x=1"], "--base-url"),
    ],
)
def test_invalid_combinations_are_rejected_with_one_line(capsys, args, expected_text):
    assert main(["controllers", *args]) == 2
    output = capsys.readouterr()
    assert output.out == ""
    assert output.err.count("\n") == 1
    assert expected_text in output.err


@pytest.mark.parametrize("args", [["--bearer-secret", "x"], ["--client-secret", "a/b/c"], ["--resync-period", "0"]])
def test_a_malformed_option_value_exits_with_code_2(capsys, args):
    with pytest.raises(SystemExit) as exited:
        main(["controllers", *args])
    assert exited.value.code == 2


def test_the_commands_in_the_documentation_work(capsys, ca, monkeypatch):
    """Runs each `aruba-hooks controllers` in the reference with files of the same names."""
    text = "".join(Path(f"docs/{page}.md").read_text() for page in ("reference/security", "operate/install"))
    text = text.replace("\\\n", " ")
    monkeypatch.chdir(ca.parent)
    lines = [line.strip(" `$").partition("|")[0] for line in text.splitlines()]
    found = [line.split()[1:] for line in lines if line.startswith("aruba-hooks controllers -")]
    assert len(found) == 2  # the examples on these pages
    for args in found:
        assert main(args) == 0
        assert "CompositeController" in capsys.readouterr().out

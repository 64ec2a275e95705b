"""`new-kind NAME` writes a first version of a kind that works without changes."""

from __future__ import annotations

import runpy
import subprocess
import sys
from pathlib import Path

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crd
from hooks.cli.commands import generate, new_kind
from tests.manifests.commands import add_kind, empty_checkout, run
from tests.manifests.objects import schema_of, validation_errors
from tests.manifests.structural import structural_errors

REPO_ROOT = Path(__file__).parents[2]


@pytest.fixture
def root(tmp_path):
    return empty_checkout(tmp_path)


@pytest.mark.sweep
def test_the_new_file_can_be_imported_and_generates_manifests(root, monkeypatch, capsys):
    assert run(new_kind, "LoadBalancer", "--root", str(root)) == 0
    path = root / "hooks" / "aruba" / "kinds" / "loadbalancer.py"
    assert f"Wrote {path}" in capsys.readouterr().out
    add_kind(monkeypatch, path.parent, "loadbalancer")

    kind = discover()["LoadBalancer"]
    assert kind.names == ("LoadBalancer", "loadbalancers", "lb", "arulb")  # kind, plural, and two short names
    assert kind.owner is not None
    assert kind.owner.name == "projectReference"
    created = crd(kind)
    assert structural_errors(schema_of(created)) == []  # Kubernetes requires a structural schema
    sample = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "LoadBalancer", "metadata": {"name": "x"}}
    assert validation_errors(created, {**sample, "spec": dict(kind.full_sample)}) == []
    assert run(generate, "--root", str(root)) == 0
    assert (root / "crds" / "loadbalancers.yaml").exists()


def test_the_generated_test_data_fits_the_new_kind_and_overwrites_no_existing_file(root, monkeypatch):
    folder = root / "tests" / "aruba" / "kinds" / "data"
    folder.mkdir(parents=True)
    (folder / "bus.py").write_text("mine")
    assert [run(new_kind, name, "--root", str(root)) for name in ("Bus", "Registry")] == [0, 0]
    assert (folder / "bus.py").read_text() == "mine"
    add_kind(monkeypatch, root / "hooks" / "aruba" / "kinds", "registry")
    kind, data = discover()["Registry"], runpy.run_path(str(folder / "registry.py"))["DATA"]
    assert (data.plural, set(data.edits)) == ("registries", kind.mutable)  # the data edits each mutable field
    assert {*data.edits, *data.immutable, "tenant"} == {field.name for field in kind.fields}
    kind.spec.model_validate(data.spec)


def test_the_new_file_passes_ruff(root):
    run(new_kind, "Registry", "--root", str(root))
    path = root / "hooks" / "aruba" / "kinds" / "registry.py"
    ruff = [Path(sys.executable).parent / "ruff"]
    config = ["--config", REPO_ROOT / "pyproject.toml", "--no-cache"]
    # pyproject.toml disables these rules for the real folder of the kinds
    for words in (["check", *config, "--ignore", "N815,INP001"], ["format", "--check", *config]):
        result = subprocess.run([*ruff, *words, path], capture_output=True, text=True, check=False, timeout=60)
        assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.parametrize(
    ("name", "plural_and_short_names"),
    [
        ("LoadBalancer", ("loadbalancers", "lb", "arulb")),
        ("Registry", ("registries", "reg", "arureg")),
        ("Bus", ("buses", "bus", "arubus")),
    ],
)
def test_default_names_are_like_those_of_kubernetes(name, plural_and_short_names):
    assert new_kind.derive_names(name)[1:] == plural_and_short_names


def test_the_plural_and_the_short_name_can_be_given():
    assert new_kind.derive_names("KaaS", "kaas", "kc") == ("KaaS", "kaas", "kc", "arukc")


@pytest.mark.parametrize(
    ("words", "expected_text"),
    [
        (("loadbalancer",), "use a name such as LoadBalancer"),
        (("../Evil",), "use a name such as LoadBalancer"),
        (("Registry", "--plural", "My Registries"), "use only lowercase letters and digits"),
        (("Sensor", "--short", "sn"), "'sn' is already a name of Subnet"),
        (("Vpc",), "'vpcs' is already a name of VPC"),
    ],
)
def test_invalid_names_and_those_in_use_are_rejected(root, capsys, words, expected_text):
    assert run(new_kind, *words, "--root", str(root)) == 1
    assert expected_text in capsys.readouterr().err
    assert list((root / "hooks" / "aruba" / "kinds").iterdir()) == []


def test_an_existing_file_is_not_overwritten(root, capsys):
    path = root / "hooks" / "aruba" / "kinds" / "registry.py"
    path.write_text("mine")
    assert run(new_kind, "Registry", "--root", str(root)) == 1
    assert "already exists" in capsys.readouterr().err
    assert path.read_text() == "mine"


def test_outside_of_a_checkout_nothing_is_written(tmp_path, capsys):
    assert run(new_kind, "Registry", "--root", str(tmp_path)) == 2
    assert list(tmp_path.iterdir()) == []

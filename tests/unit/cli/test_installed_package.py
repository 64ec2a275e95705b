"""Tests how commands find the cluster of local mode, the hint for a missing pip extra, and the packaged manifests."""

from __future__ import annotations

import json
from argparse import Namespace
from concurrent.futures import ThreadPoolExecutor

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.commands.local.running import _format_welcome
from hooks.cli.connection.local_cluster import default_state_dir, find_running, lock_state_dir, select_cluster
from hooks.cli.machine.package import install_command

LOCAL_ENVIRON = {"KUBECONFIG": "local"}


def selected_kubeconfig(environ, **options):
    """Returns the error of `select_cluster` for these command options, or else the resulting KUBECONFIG."""
    args = Namespace(**{"command": "tree", "local": False, "kubeconfig": None, "context": ""} | options)
    environ = dict(environ)
    return str(select_cluster(args, environ)) or environ.get("KUBECONFIG")


def test_the_local_cluster_is_selected_only_while_it_runs(tmp_path):
    home = {"HOME": str(tmp_path)}
    with ThreadPoolExecutor() as pool, lock_state_dir(default_state_dir(home)) as announce:
        early = pool.submit(find_running, default_state_dir(home))
        announce(LOCAL_ENVIRON)  # local mode publishes its variables, for which `find_running` waits
        assert early.result() == LOCAL_ENVIRON
        with pytest.raises(ValueError, match="already running"), lock_state_dir(default_state_dir(home)):
            pass
        assert selected_kubeconfig(home) == "local"
    assert selected_kubeconfig(home) is None
    assert "no local cluster is running" in selected_kubeconfig(home, local=True)


def test_the_local_cluster_never_replaces_what_the_user_has_configured(tmp_path, capsys):
    home, cloud = {"HOME": str(tmp_path)}, {"secret_dir": None, "config_dir": None}  # options of cloud commands
    with lock_state_dir(default_state_dir(home)) as announce:
        announce(LOCAL_ENVIRON)
        assert selected_kubeconfig(home | {"KUBECONFIG": "own"}) == "own"
        assert selected_kubeconfig(home | {"KUBECONFIG": "own"}, local=True) == "local"
        assert selected_kubeconfig(home, kubeconfig="own") is selected_kubeconfig(home, context="own") is None
        assert "cannot be combined" in selected_kubeconfig(home, context="own", local=True)
        assert selected_kubeconfig(home | {"KUBERNETES_SERVICE_HOST": "127.0.0.1"}) is None
        assert selected_kubeconfig(home | {"ARUBA_CLIENT_ID": "own"}, **cloud) is None
        assert selected_kubeconfig(home, secret_dir="own") is None
        (tmp_path / ".kube").mkdir()
        (tmp_path / ".kube/config").touch()
        capsys.readouterr()
        assert selected_kubeconfig(home) is None
        assert "add --local" in capsys.readouterr().err


GIT_DIRECT_URL = {"url": "file:///a.git", "vcs_info": {"vcs": "git", "commit_id": "abc"}}


@pytest.mark.parametrize(
    # The file that shows the installer, pip's direct_url.json, and the advice for the extra x. TOP is the virtualenv.
    ("marker", "direct_url", "command"),
    [
        ("", {"url": "file://TOP/my%20checkout"}, "TOP/bin/python -m pip install 'TOP/my checkout[x]'"),
        ("pyvenv.cfg", {"url": "file://TOP/gone.whl"}, "uv pip install --python TOP/bin/python 'needed>=1'"),
        ("uv-receipt.toml", {"url": "file://TOP/my%20checkout"}, "uv tool install --force 'TOP/my checkout[x]'"),
        (
            "pipx_metadata.json",
            GIT_DIRECT_URL,
            "pipx install --force 'aruba-cloud-operator[x] @ git+file://localhost/a.git@abc'",
        ),
        ("pipx_metadata.json", {}, "pipx runpip tool install 'needed>=1'"),
        ("", None, "TOP/bin/python -m pip install --requirement TOP/requirements/x.txt"),
    ],
)
def test_the_install_hint_fits_the_installer_and_avoids_a_package_index(marker, direct_url, command, tmp_path):
    top = tmp_path / "tool"
    (top / "my checkout").mkdir(parents=True)
    (top / (marker or "other")).write_text("uv = 1\n")  # in pyvenv.cfg, this line shows that uv made it
    if direct_url is not None:
        (info := top / "aruba_cloud_operator-1.dist-info").mkdir()
        (info / "METADATA").write_text("Requires-Dist: other\nRequires-Dist: needed>=1; extra == 'x'\n")
        (info / "direct_url.json").write_text(json.dumps(direct_url).replace("TOP", str(top)))
    assert install_command("x", top / "hooks", top) == command.replace("TOP", str(top))


@pytest.mark.parametrize(
    ("part", "kind"),
    [("crds", "CustomResourceDefinition"), ("controllers", "CompositeController"), ("examples", "Blueprint")],
)
def test_the_command_manifests_prints_the_objects_of_each_part_and_no_kustomization(part, kind, capsys):
    assert main(["manifests", part, "--operator", "component"]) == 0
    kinds = {item["kind"] for item in yaml.load_all(capsys.readouterr().out, yaml.CSafeLoader) if item}
    assert kind in kinds
    assert "Kustomization" not in kinds


def test_an_edited_file_is_overwritten_only_with_force(tmp_path, capsys):
    argv = ["manifests", "crds", "--to", str(tmp_path)]
    assert main(argv) == main(argv) == 0  # unchanged files need no --force
    (tmp_path / "crds/vpcs.yaml").write_text("mine")
    assert main(argv) == 1
    assert "crds/vpcs.yaml" in capsys.readouterr().err
    assert (tmp_path / "crds/vpcs.yaml").read_text() == "mine"
    assert main([*argv, "--force"]) == 0
    assert (tmp_path / "crds/vpcs.yaml").read_text() != "mine"


@pytest.mark.parametrize("page", [{}, {"dashboard": "http://127.0.0.1:1"}])
def test_local_mode_prints_the_live_page_or_how_to_get_it(page, tmp_path):
    text = _format_welcome("component", {"kubeconfig": "k", **page}, tmp_path, is_default_dir=False)
    assert ("--live" in text, "Live page: " in text, "Log: " in text) == (not page, bool(page), bool(page))

"""The kubeconfigs of people: several files, contexts and credential plugins."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from hooks.cli.shared.kubeconfigs import find_kubeconfigs, read_context
from hooks.kube.kubeconfig import KubeconfigError, parse_untrusted, read_kubeconfig


def written(folder, name, **user):
    folder.mkdir(exist_ok=True)
    whole = {
        "current-context": name,
        "contexts": [{"name": name, "context": {"cluster": "shared", "user": name, "namespace": f"team-{name}"}}],
        "clusters": [{"name": "shared", "cluster": {"server": f"https://{name}.test"}}],
        "users": [{"name": name, "user": user}],
    }
    (folder / "config").write_text(json.dumps(whole))
    return folder / "config"


def with_plugin(folder, script):
    (folder / "login").symlink_to("/bin/sh")
    plugin = {"command": "./login", "args": ["-c", script], "env": [{"name": "WHO", "value": "me"}]}
    return written(folder, "a", exec=plugin | {"provideClusterInfo": True, "installHint": "ask Anna"})


def test_the_files_are_found_like_kubectl_finds_them(tmp_path):
    home = {"HOME": str(tmp_path)}
    assert find_kubeconfigs(None, home) == []
    usual, other = written(tmp_path / ".kube", "a"), written(tmp_path, "b")
    assert find_kubeconfigs(None, home) == [usual]
    assert find_kubeconfigs(None, {**home, "KUBECONFIG": f"/missing:{other}::{usual}"}) == [other, usual]
    assert find_kubeconfigs(None, {**home, "KUBECONFIG": "/missing"}) == [Path("/missing")]
    assert find_kubeconfigs(other, {"KUBECONFIG": str(usual)}) == [other]


def test_the_first_file_wins_and_paths_are_relative_to_their_own_file(tmp_path):
    files = [written(tmp_path / name, name, tokenFile="token") for name in "ab"]
    assert read_context(files, "", {}).namespace == "team-a"
    access, namespace = read_context(files, "b", {})
    assert (access.server, access.token, namespace) == ("https://a.test", tmp_path / "b/token", "team-b")
    with pytest.raises(KubeconfigError, match="no entry named 'c'"):
        read_context(files, "c", {})


def test_only_commands_run_a_plugin(tmp_path):
    seen = tmp_path / "seen"
    script = f'echo "$KUBERNETES_EXEC_INFO" >{seen}; ' + """printf '{"status": {"token": "%s"}}' $WHO"""
    file = with_plugin(tmp_path, script)
    for read, given in ((parse_untrusted, file.read_text()), (read_kubeconfig, file)):
        with pytest.raises(KubeconfigError, match="'exec' is not supported"):
            read(given)
    assert not seen.exists()
    assert read_context([file], "", {}).access.token == "me"
    assert json.loads(seen.read_text())["spec"]["cluster"]["server"] == "https://a.test"
    (tmp_path / "login").unlink()
    with pytest.raises(KubeconfigError, match="ask Anna"):
        read_context([file], "", {})


@pytest.mark.parametrize(("code", "words"), [(3, "exit code 3"), (0, "printed no token")])
def test_the_output_of_a_failing_plugin_is_not_quoted(tmp_path, code, words):
    with pytest.raises(KubeconfigError, match=words) as refused:
        read_context([with_plugin(tmp_path, f"echo sesame; exit {code}")], "", {})
    assert "sesame" not in str(refused.value)


def test_an_unsupported_field_names_the_way_out(tmp_path):
    with pytest.raises(KubeconfigError, match="kubectl proxy"):
        read_context([written(tmp_path, "a", username="me")], "", {})

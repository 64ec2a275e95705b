"""The command `render`, with a real render worker."""

from __future__ import annotations

import io
import json
import os
import subprocess
import sys
from itertools import product
from pathlib import Path

import pytest

from hooks.__main__ import main
from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.commands.demo.component import CHART, MANIFESTS
from hooks.cli.machine.package import install_command
from hooks.cli.output.yaml_output import as_yaml
from hooks.component.render.documents import read_objects
from tests.support.offline import component, write_files
from tests.support.rendering import chart, config_map_template

SCRIPT_WITHOUT_EXTRA = """
import sys
sys.modules.update(dict.fromkeys(["helm_python", "pyrage", "pysequoia", "cryptography", "bcrypt"]))
from hooks.__main__ import main
from hooks.cli.commands import doctor, plan, serve
sys.exit(main(["render", "-f", "unused"]))
"""


def render(folder: Path, pipeline: str, *options: str) -> int:
    """Renders a chart whose only template prints this Go template pipeline. Returns the exit code."""
    write_files(folder, chart(a=config_map_template(pipeline)) | {"component.json": json.dumps(component())})
    return main(["render", "-f", str(folder / "component.json"), "--files", str(folder), *options])


@pytest.mark.sweep
def test_the_chart_of_the_demo_is_printed_by_wave(capsys, monkeypatch):
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(MANIFESTS.read_bytes())))
    assert main(["render", "-f", "-", "--files", str(CHART)]) == 0
    out, err = capsys.readouterr()
    first, *_, last = read_objects({"out": out})
    assert (first["kind"], last["kind"], last["metadata"]["namespace"], err) == ("Namespace", "Job", "shop", "")
    assert "risotto" in out  # from the demo's values


def test_a_misspelled_kind_gets_a_suggestion(tmp_path, capsys):
    (file := tmp_path / "component.json").write_text(json.dumps(component() | {"kind": "component"}))
    assert main(["render", "-f", str(file)]) == 2
    assert "did you mean Component?" in capsys.readouterr().err


@pytest.mark.sweep
@pytest.mark.core
def test_a_folder_without_manifests_is_an_error_that_names_its_files(tmp_path, capsys):
    write_files(tmp_path, {"app/main.cue": "a: 1", "component.json": json.dumps(component())})
    assert main(["render", "-f", str(tmp_path / "component.json"), "--files", str(tmp_path / "app")]) == 1
    assert "has no manifest, only main.cue" in capsys.readouterr().err


def test_the_options_reach_the_templates(tmp_path, capsys):
    has_calls = " ".join(f'(.Capabilities.APIVersions.Has "{name}")' for name in ("a.io/v1", "b.io/v1/B", "c.io/v1"))
    options = "--kube-version=1.31", "--api-versions=a.io/v1,b.io/v1/B", "--revision=3"
    assert render(tmp_path, f"list .Capabilities.KubeVersion.Version .Release.Revision {has_calls}", *options) == 0
    assert "[v1.31.0 3 true true false]" in capsys.readouterr().out


@pytest.mark.sweep
def test_a_random_value_differs_in_each_run_and_the_command_says_so(tmp_path, capsys):
    outputs = set()
    for _ in range(2):
        assert render(tmp_path, "randAlphaNum 32") == 0
        out, err = capsys.readouterr()
        assert "differ in each run" in err
        outputs.add(out)
    assert len(outputs) == 2


def test_a_template_error_prints_its_file_and_line_and_no_object(tmp_path, capsys):
    (tmp_path / "link").symlink_to(tmp_path)
    assert render(tmp_path, 'fail "no dishes"') == 1
    out, err = capsys.readouterr()
    assert not out
    assert err.endswith("left out: link\nrender: templates/a.yaml, line 5: no dishes\n")


@pytest.mark.sweep
@pytest.mark.core
def test_an_invalid_health_check_expression_is_refused_as_in_a_cluster(tmp_path, capsys):
    given = component(healthCheckExprs=[{"apiVersion": "v1", "kind": "ConfigMap", "current": "data.a =="}])
    write_files(tmp_path, chart() | {"component.json": json.dumps(given)})
    assert main(["render", "-f", str(tmp_path / "component.json"), "--files", str(tmp_path)]) == 1
    assert "healthCheckExprs[0].current is not valid CEL" in capsys.readouterr().err


@pytest.mark.parametrize("option", ["-f", "--files"])
def test_a_missing_path_is_named(option, tmp_path, capsys):
    assert render(tmp_path, "1", option, "absent") == 2
    assert capsys.readouterr().err == "render: cannot read absent: No such file or directory\n"


def test_a_url_is_not_reported_as_a_missing_file(tmp_path, capsys):
    assert render(tmp_path, "1", "-f", "https://charts.example/values.yaml") == 2
    assert "it is a URL, so download it first" in capsys.readouterr().err


@pytest.mark.parametrize("option", ["--kube-version=new", "--api-versions=Menu", "--revision=0"])
def test_an_invalid_option_is_refused(option, tmp_path):
    with pytest.raises(SystemExit, match="2"):
        render(tmp_path, "1", option)


def test_a_source_folder_omits_links_pipes_and_dot_git(tmp_path):
    write_files(tmp_path, {".git/config": "", "a/.git": "", "a/.env": "text"})
    (tmp_path / "link").symlink_to("a/.env")
    os.mkfifo(tmp_path / "pipe")
    folder = SourceFolder(tmp_path)
    assert (folder.skipped, list(folder), folder["a/.env"]) == (["link", "pipe"], ["a/.env"], b"text")


@pytest.mark.sweep
def test_the_printed_yaml_is_read_back_with_the_same_values():
    texts = ["".join(letters) for size in range(4) for letters in product("01eo.-_ \n\t#y", repeat=size)]
    texts += ["N", "0X1F", "1e-05", "12:30", "2026-1-2", "~", "=", "a\n---\nb", "a\x85b\n", "\u2028", "é😀\0", "a\n\n"]
    spec = {"numbers": [1e-05, 2**62 + 1, None, True], "texts": {text: text for text in texts}}
    objects = [{"apiVersion": "v1", "kind": "Any", "spec": spec}] * 2
    assert read_objects({"out": as_yaml(objects)}) == objects


@pytest.mark.sweep
def test_without_the_extra_the_command_says_what_to_install():  # the extra `component` of the package
    done = subprocess.run([sys.executable, "-c", SCRIPT_WITHOUT_EXTRA], capture_output=True, text=True, check=False)
    assert done.returncode == 2, done.stderr
    assert done.stderr.endswith(f"run `{install_command('component')}`\n")


@pytest.mark.sweep
@pytest.mark.core
def test_a_variable_that_is_not_set_is_named(tmp_path, capsys):
    manifest = component(postBuild={"substitute": {"OTHER": "x"}})
    write_files(tmp_path, chart(a=config_map_template('"${DOMAIN}"')) | {"component.json": json.dumps(manifest)})
    assert main(["render", "-f", str(tmp_path / "component.json"), "--files", str(tmp_path)]) == 1
    output = capsys.readouterr()
    assert "became an empty text: DOMAIN in templates/a.yaml:5" in output.err
    assert not output.out

"""What `deploy` makes of a folder and of values. tests/component/deploy/test_deploy.py sends it to an operator."""

from __future__ import annotations

import os
from base64 import b64decode
from hashlib import shake_128
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.charts.values import merge_values
from hooks.cli.connection.local_cluster import default_state_dir, lock_state_dir
from hooks.common.parsing.errors import InvalidFileError
from tests.support.artifacts import pack
from tests.support.component.user import config_map
from tests.support.helm_set import ERROR_BY_ARGUMENT, VALUES, VALUES_BY_ARGUMENT, VALUES_BY_SET_VARIANT

CHART = {"app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}", "app/templates/a.yaml": config_map("a")}
LARGE_SUBCHARTS = dict.fromkeys(["app/charts/a.tgz", "app/charts/b.tgz"], pack(CHART | {"app/big": bytes(17 << 20)}))
"""Two subcharts as gzipped tar archives, each 17 MiB when unpacked, which together exceed the limit of 32 MiB."""


class Deployed(NamedTuple):
    packed_files: dict[str, bytes]
    component_spec: dict
    stderr: str


@pytest.fixture
def deploy(tmp_path, monkeypatch, capsys):
    """Writes files (a Path is a symlink) and runs `deploy`. If the expected exit `code` is not 0, returns stderr."""
    monkeypatch.chdir(tmp_path)

    def run(files, *arguments, folder="app", code=0):
        for name, content in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            if isinstance(content, Path):
                Path(name).symlink_to(content)
            else:
                Path(name).write_bytes(content.encode() if isinstance(content, str) else content)
        exit_code = main(["deploy", "web", folder, "-o", "yaml", *arguments])
        out, err = capsys.readouterr()
        assert exit_code == code, err
        if code:
            assert out == ""
            return err
        blueprint, component = (item["spec"] for item in yaml.safe_load_all(out))
        packed = {name: text.encode() for name, text in blueprint.get("files", {}).items()}
        packed |= {name: b64decode(text) for name, text in blueprint.get("binaryFiles", {}).items()}
        return Deployed(packed, component, err)

    return run


def test_circular_aliases_are_refused_before_kustomize_runs(deploy):
    files = {"app/kustomization.yaml": "resources: [a.yaml]", "app/a.yaml": "a: &a [*a]"}
    assert "a.yaml: an alias is inside the value that it refers to" in deploy(files, code=2)


@pytest.mark.parametrize("line", [*VALUES_BY_ARGUMENT, *ERROR_BY_ARGUMENT], ids=lambda line: line[:20])
def test_the_option_set_is_parsed_as_helm_does(line, tmp_path):
    """The tables give for each --set argument the values that it adds to the YAML text `VALUES`, or its error."""
    (file := tmp_path / "values.yaml").write_text(VALUES)
    if line in VALUES_BY_ARGUMENT:
        # The arguments are the values of -f, --set, --set-string and --set-file.
        assert merge_values([str(file)], [line], [], []) == yaml.safe_load(VALUES) | VALUES_BY_ARGUMENT[line]
        return
    with pytest.raises(InvalidFileError) as refused:
        merge_values([str(file)], [line], [], [])
    assert ERROR_BY_ARGUMENT[line] in str(refused.value)


def test_values_are_merged_in_the_order_of_helm(deploy):
    files = {"1.yaml": "{a: 1, m: {x: 1}}", "2.yaml": "m: {z: 2}\nb: è\n".encode("utf-16"), "key": "one\ntwo\n"}
    arguments = "--set-string c=1 --set c=2,a=null --set-file d=key -f 1.yaml,2.yaml".split()
    _, component, _ = deploy(CHART | files, *arguments)
    assert component["values"] == {"a": None, "m": {"x": 1, "z": 2}, "b": "è", "c": "1", "d": "one\ntwo\n"}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("options", VALUES_BY_SET_VARIANT, ids=lambda options: options[0][:20])
def test_set_json_and_set_literal_are_parsed_as_helm_does(options, deploy):
    _, component, _ = deploy(CHART | {"v.yaml": VALUES}, "-f", "v.yaml", *options)
    assert component["values"] == yaml.safe_load(VALUES) | VALUES_BY_SET_VARIANT[options]


@pytest.mark.parametrize("line", ["a=example", "a=NaN", "a=1e999", r'a="\ud800"', '{"a": "example"},b=1'])
def test_invalid_set_json_is_refused_without_printing_the_value(line, deploy):
    output = deploy(CHART, "--set-json", line, code=2)  # "example" stands for a secret, which must not be printed
    assert ("--set-json: " in output, "example" in output) == (True, False)


def test_an_option_of_helm_is_accepted_or_names_its_equivalent(deploy, capsys):
    assert deploy(CHART, "-i", "--wait", "--wait=legacy", "--devel", "--create-namespace") == deploy(CHART)
    for arguments, equivalent in (("--atomic", "--auto-rollback"), ("--password example-word", "store the login")):
        with pytest.raises(SystemExit, match="2"):
            deploy(CHART, *arguments.split())
        output = capsys.readouterr().err
        assert (equivalent in output, "example-word" in output) == (True, False)


@pytest.mark.sweep
@pytest.mark.core
def test_objects_for_another_namespace_get_a_warning(deploy):
    files = {"app/kustomization.yaml": "{namespace: b, resources: [a.yaml]}", "app/a.yaml": config_map("a")}
    assert "into the namespace b. -n a applies only" in deploy(files, "-n", "a").stderr
    assert deploy(files, "-n", "b").stderr == deploy(files).stderr == ""


def test_the_component_names_the_integers_of_set(deploy, capsys):
    arguments = "--set", "port=80,image.tag=20260101,ids={a,1},name=x,on=true", "--set-json", "size=5"
    assert deploy(CHART, *arguments).stderr == ""
    main(["deploy", "web", "app", "-o", "yaml", *arguments])
    assert "integer-values: port,image.tag,ids\n" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("https://me:example-word@127.0.0.1:1/web.tgz", "must not contain a login"),
        ("web --repo https://me:example-word@127.0.0.1:1", "must not contain a login"),
        ("web --repo charts", "--repo needs a URL"),
        ("https://127.0.0.1:1/web.tgz --version 1", "use CHART --repo URL"),
        ("app --version 1", "do not apply to the local path app"),
        ("https://127.0.0.1:1/web.git", "needs --branch, --tag or --commit"),
        ("https://example-word@127.0.0.1:1/web.git --tag v1", "pass --git-secret"),
        ("ssh://git:example-word@127.0.0.1:1/web --tag v1", "pass --git-secret"),
        ("git@127.0.0.1:web.git --tag v1", "ssh://git@HOST/PATH"),
        ("app --branch main", "need the URL of a Git repository"),
        ("https://127.0.0.1:1/web --tag v1 --path ../a", "outside the repository"),
        ("https://127.0.0.1:1/web --tag v1 --no-secret-files", "do not apply to a Git repository"),
        ("app --history 0 --auto-rollback", "needs a history"),
    ],
)
def test_options_that_do_not_fit_the_source_are_refused_before_any_download(deploy, arguments, expected):
    source, *options = arguments.split()
    error = deploy(CHART, *options, folder=source, code=2)
    assert (expected in error, "example-word" in error) == (True, False)


def test_manifests_beside_a_kustomization_in_a_subfolder_are_packed_together(deploy):
    files = {
        "app/top.yaml": config_map("top"),
        "app/sub/kustomization.yaml": "{resources: [../../base], configMapGenerator: [{name: c, envs: [c.env]}]}",
        "app/sub/c.env": "a=b",
        "base/kustomization.yaml": "resources: [a.yaml]",
        "base/a.yaml": config_map("a"),
    }
    packed, component, output = deploy(files | {"app/sub/unused.yaml": config_map("unused")})
    assert (set(packed), component["path"], "sub/unused.yaml" in output) == (set(files), "app", True)
    Path("app/top.yaml").unlink()
    assert "deploy app/sub" in deploy({}, code=2)


@pytest.mark.parametrize("folder", ["app/absent", "absent", "absent/web.yaml"])
def test_a_missing_local_path_is_not_taken_for_a_remote_chart(deploy, folder):
    assert f"cannot read {folder}" in deploy(CHART, folder=folder, code=2)


def test_printing_the_manifests_does_not_look_for_a_cluster(deploy, monkeypatch, tmp_path):
    monkeypatch.setattr(os, "environ", {"HOME": str(tmp_path)})
    with lock_state_dir(default_state_dir(os.environ)) as announce:
        announce({"KUBECONFIG": "local"})  # as if local mode were running
        assert deploy(CHART).stderr == ""


def test_the_files_of_a_chart_are_packed_byte_for_byte(deploy):
    odd = {"charts/sub.tgz": b"{\0\xff", "è": "è".encode("latin-1"), "crlf": b"\xef\xbb\xbfa \r\n", "empty": b""}
    packed, component, _ = deploy(CHART | {f"app/{name}": content for name, content in odd.items()})
    assert odd.items() <= packed.items()
    assert set(component) == {"sourceRef", "digest"}


def test_ignored_files_are_reported_and_not_read(deploy):
    ignored = {"app/.helmignore": "old/\n", "app/.component-ignore": "*.env\n", "app/a.env": "", "app/old/b": Path("x")}
    git = {"app/.git/config": "", "app/sub/.git": "", "app/link": Path(".git")}
    packed, _, output = deploy(CHART | ignored | git)
    assert set(packed) == {"Chart.yaml", "templates/a.yaml", ".helmignore", ".component-ignore"}
    assert "left out by .component-ignore: a.env\n" in output
    assert "left out by .helmignore: old/\n" in output


def test_links_are_followed_with_a_note(deploy):
    packed, _, output = deploy(CHART | {"shared/b.yaml": "b", "app/templates/more": Path("../../shared")})
    assert packed["templates/more/b.yaml"] == b"b"
    assert "from outside the folder: shared/b.yaml" in output


@pytest.mark.parametrize("files", [CHART, {"app/a.yaml": config_map("a")}], ids=["chart", "plain"])
def test_an_unreadable_file_is_an_error_instead_of_being_left_out(deploy, files):
    Path("app").mkdir()
    os.mkfifo("app/pipe.yaml")
    output = deploy(files | {"app/gone.yaml": Path("nowhere"), "app/loop": Path()}, code=2)
    # The path in each message.
    assert [line.split()[3] for line in output.splitlines()] == ["app/gone.yaml:", "app/loop:", "app/pipe.yaml:"]


def test_the_helmignore_inside_a_chart_archive_excludes_no_file(deploy):
    packed, _, _ = deploy({"app.tgz": pack(CHART | {"app/.helmignore": "a.yaml"})}, folder="app.tgz")
    assert set(packed) == {"Chart.yaml", "templates/a.yaml"}


def test_plain_files_are_no_templates_unless_the_user_asks(deploy):
    files = {"app/a.yaml": config_map("a", text="{{ .x }}"), "app/README.md": "", "app/package.json": "{}"}
    packed, component, output = deploy(files)
    assert (list(packed), component["skipTemplates"]) == (["a.yaml"], True)
    assert "they are not manifests: README.md, package.json" in output
    assert "add --templates" in deploy({}, "--set", "x=1", code=2)
    packed, component, _ = deploy({"app/v.yaml": "x: 1"}, "--templates", "-f", "app/v.yaml")
    assert "v.yaml" not in packed
    assert (component["values"], "skipTemplates" in component) == ({"x": 1}, False)


def test_files_that_templates_include_or_read_are_packed_too(deploy):
    files = {
        "app/.component-config.yaml": "{includedFiles: [../logo], includedKustomizations: [../base]}",
        "app/.component-ignore": "*.txt",
        "app/a.yaml": '{{ readFile "read.txt" }}',
        **dict.fromkeys(("app/read.txt", "app/private.txt", "logo", "base/b.yaml"), ""),
    }
    packed, component, _ = deploy(files | {"unrelated": ""})
    assert (set(packed), component["path"]) == (set(files) - {"app/private.txt"}, "app")


def test_a_kustomization_is_packed_with_its_bases_and_nothing_else(deploy):
    files = {
        "overlays/app/kustomization.yaml": "{resources: [../../base], configMapGenerator: [{name: c, envs: [c.env]}]}",
        "overlays/app/c.env": "a=b",
        "base/kustomization.yaml": "resources: [a.yaml]",
        "base/a.yaml": config_map("a"),
    }
    packed, component, output = deploy(files | {"overlays/app/key": "", "base/key": ""}, folder="overlays/app")
    assert (set(packed), component["path"], component["skipTemplates"]) == (set(files), "overlays/app", True)
    assert "no kustomization refers to them: key\n" in output
    assert "outside the folder: base/kustomization.yaml, base/a.yaml\n" in output
    assert '"../../base" in resources is an absolute path, or outside the git repository' in deploy(
        {"overlays/.git": ""}, folder="overlays/app", code=2
    )


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("files", "folder", "expected"),
    [
        ({}, "app", "cannot read app: No such file"),
        ({"app/notes.txt": ""}, "app", "no Kubernetes objects, only notes.txt"),
        (CHART, ".", "app has a Chart.yaml: deploy"),
        (CHART, "app/Chart.yaml", "its folder, app"),
        ({"a.tgz": pack({"a.yaml": ""})}, "a.tgz", "is not a chart archive"),
        ({"a.tgz": pack(CHART)[:-9]}, "a.tgz", "the archive is damaged"),  # truncated
        ({"a.tgz": pack(CHART | {"db/Chart.yaml": ""})}, "a.tgz", "is not a chart archive"),
        (CHART | LARGE_SUBCHARTS, "app", "app: charts/b.tgz: together with its packed subcharts"),
        ({"a.tgz": pack(CHART | LARGE_SUBCHARTS)}, "a.tgz", "the chart has more than 32 MiB"),
        ({"app/a.yaml": "name: {{ .x }}"}, "app", "add --templates"),
        ({"app/kustomization.yaml": "resources: [/a.yaml]"}, "app", '"/a.yaml" in resources is an absolute path'),
        ({"app/kustomization.yaml": "resources: [../b]"}, "app", "is neither a file nor a folder"),
        ({"app/kustomization.yaml": "resources: [../.git/a]", ".git/a": ""}, "app", "is neither a file nor a folder"),
        # These bytes cannot be compressed, so the Blueprint would be too large to store.
        (CHART | {"app/big": shake_128().digest(1_110_000)}, "app", "1.42 MiB compressed, in base64, but"),
        (CHART | {"app/big": bytes(33 << 20)}, "app", "with big (33792 KiB)"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_wrong_folder_is_refused_with_its_cause(deploy, files, folder, expected):
    assert expected in deploy(files, folder=folder, code=2)


def test_deploying_the_templates_folder_of_a_chart_is_refused_with_the_path_of_the_chart(deploy, tmp_path):
    output = deploy(CHART | {"app/templates/b.yaml": "{{- if .a }}\n{{- end }}"}, folder="app/templates", code=2)
    assert output == f"deploy: app/templates is part of a chart: deploy {tmp_path / 'app'}\n"


def test_rollback_and_timeout_are_set_only_on_request(deploy):  # the default history has five revisions
    assert not {"rollback", "timeout"} & deploy(CHART).component_spec.keys()
    spec = deploy({}, "--history", "3", "--ready-within", "90s").component_spec
    assert (spec["rollback"], spec["timeout"]) == ({"history": 3, "automatic": False}, "1m30s")
    assert deploy({}, "--history", "0").component_spec["rollback"] == {"history": 0}
    assert deploy({}, "--auto-rollback").component_spec["rollback"] == {"history": 5, "automatic": True}
    assert deploy({}, "--no-auto-rollback").component_spec["rollback"] == {"history": 5, "automatic": False}

"""`check` and `plan` see what a commit would contain, read no oversized file, and name the file that has a mistake."""

import os
import subprocess
from pathlib import Path

import pytest
import yaml

from hooks.cli.checkout.folder import open_commit
from hooks.cli.previews.checkout import replace_source
from tests.support.component.user import config_map

COMPONENT = """apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: web}
spec: {sourceRef: {fluxGitRepository: {name: repo}}, path: %s}
"""
APP = {"web.yaml": COMPONENT % "app", "app/web.yaml": config_map("web")}
DEPLOYMENT = """apiVersion: apps/v1
kind: Deployment
metadata: {name: %s}
spec:
  replicas: 1
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: main, image: "shop:1", %s: Always}]}
"""
PATCH = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: %s}\nspec:\n  %s\n"


@pytest.fixture(autouse=True)
def without_git_configuration(monkeypatch):
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", os.devnull)
    monkeypatch.setenv("GIT_CONFIG_NOSYSTEM", "1")


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def git(folder, *arguments):
    subprocess.run(["git", *arguments], cwd=folder, check=True, capture_output=True)


@pytest.mark.parametrize("is_repository", [True, False])
@pytest.mark.parametrize("ignore_file", [".gitignore", "app/.gitignore", ".sourceignore", "app/.sourceignore"])
def test_an_ignored_file_is_not_rendered(run_check, tmp_path, ignore_file, is_repository):
    if is_repository:
        git(tmp_path, "init")
    assert run_check(APP | {ignore_file: "*.local.yaml", "app/web.local.yaml": config_map("web")})[0] == []


def test_an_ignored_values_file_is_missing_until_it_is_tracked(run_check, tmp_path):
    git(tmp_path, "init")
    files = {"web.yaml": COMPONENT % "app, valuesFiles: [/prod.yaml]", "prod.yaml": "a: 1", ".gitignore": "prod.yaml"}
    [error], _ = run_check(APP | files)
    assert '"prod.yaml", which is not a file in the source' in error
    git(tmp_path, "add", "--force", "prod.yaml")
    assert run_check({})[0] == []


def test_git_decides_in_a_subfolder_and_in_a_nested_repository(tmp_path):
    files = dict.fromkeys(("top/a.yaml", "top/private.yaml", "top/é.sql", "top/inner/b.tmp", "top/inner/b.sql"), "")
    write(tmp_path, files | {".gitignore": "*.sql\nbuild/", "top/inner/.gitignore": "*.tmp", "build/out/c.yaml": ""})
    git(tmp_path, "init")
    git(tmp_path / "top/inner", "init")
    write(tmp_path, {".git/info/exclude": "private.yaml"})
    assert set(open_commit(tmp_path / "top")) == {"a.yaml", "inner/.gitignore", "inner/b.sql"}
    assert set(open_commit(tmp_path / "build/out")) == {"c.yaml"}, "the user has chosen an ignored folder"


def test_without_an_answer_of_git_the_patterns_decide_and_the_report_says_so(run_check, tmp_path, monkeypatch):
    git(tmp_path, "init")
    monkeypatch.setenv("PATH", str(tmp_path / "empty"))
    errors, unchecked = run_check(APP | {".gitignore": "copy.yaml", "app/copy.yaml": config_map("web")})
    assert errors == []
    assert any(line.endswith("all that .gitignore lists is left out: app/copy.yaml") for line in unchecked)


@pytest.mark.parametrize("ignore_file", [".gitignore", ".sourceignore", "notes.txt"])
def test_only_an_ignored_folder_may_be_unreadable(tmp_path, monkeypatch, ignore_file):
    def list_folder(folder, iterdir=Path.iterdir):  # root can read every folder
        if folder.name == "pgdata":
            raise PermissionError(13, "Permission denied", str(folder))
        return iterdir(folder)

    write(tmp_path, {ignore_file: "pgdata/", "pgdata/a": ""})
    monkeypatch.setattr(Path, "iterdir", list_folder)
    if ignore_file == "notes.txt":
        with pytest.raises(PermissionError):
            open_commit(tmp_path)
    else:
        assert list(open_commit(tmp_path)) == [ignore_file]


def test_sourceignore_can_include_a_file_of_an_ignored_folder_again(tmp_path):
    write(tmp_path, {".sourceignore": "/*\n!/envs/prod", "envs/prod/a.yaml": "", "envs/dev/a.yaml": ""})
    assert list(open_commit(tmp_path)) == ["envs/prod/a.yaml"]


@pytest.mark.parametrize(("source", "is_seen"), [("fluxGitRepository", False), ("fluxHelmChart", True)])
def test_the_option_files_is_a_commit_only_for_a_git_source(tmp_path, source, is_seen):
    write(tmp_path, {".gitignore": "*.tgz", "app/charts/a.tgz": ""})
    component = yaml.safe_load((COMPONENT % "app").replace("fluxGitRepository", source))
    assert ("app/charts/a.tgz" in replace_source([("web.yaml", component)], tmp_path, "default").files) == is_seen


@pytest.mark.parametrize(
    ("spec", "name", "expected"),
    [
        ("app", "app/dump.sql", "leave out large files, such as app/dump.sql"),
        ("app, decryption: {secretRef: {name: key}}", "app/dump.sql", "leave out large files, such as app/dump.sql"),
        ("app, valuesFiles: [/dump.txt]", "dump.txt", "spec.valuesFiles have more than 64 MiB"),
        ("app", "backup/dump.json", "backup/dump.json:1: it is not read, because it has more than 64 MiB"),
    ],
)
def test_an_oversized_file_is_not_read(run_check, tmp_path, monkeypatch, spec, name, expected):
    def read_small(path, read_bytes=Path.read_bytes):
        assert path.stat().st_size < 2**26
        return read_bytes(path)

    write(tmp_path, {name: ""})
    os.truncate(tmp_path / name, 2**26 + 1)
    monkeypatch.setattr(Path, "read_bytes", read_small)
    errors, unchecked = run_check(APP | {"web.yaml": COMPONENT % spec})
    assert expected in "\n".join(errors + unchecked)


@pytest.mark.parametrize(
    ("field", "patch", "prefix", "expected"),
    [
        ("imagePullpolicy", PATCH % ("web", "replicas: 3"), "", "base/worker.yaml:9:"),
        ("imagePullpolicy", PATCH % ("worker", "replicas: 3"), "prod-", "base/worker.yaml:9:"),
        ("imagePullPolicy", PATCH % ("worker", "replica: 3"), "", "prod/patch.yaml:5:"),
        ("imagePullPolicy", PATCH % ("worker", "replicas: many"), "", "prod/patch.yaml:5:"),
    ],
)
def test_a_mistake_is_named_in_the_base_or_the_patch_that_has_it(run_check, field, patch, prefix, expected):
    files = {
        "web.yaml": COMPONENT % "prod",
        "another/kustomization.yaml": "resources: [worker.yaml]",
        "another/worker.yaml": (DEPLOYMENT % ("worker", "imagePullPolicy")).replace("worker", "worker, namespace: b"),
        "base/kustomization.yaml": "resources: [web.yaml, worker.yaml]",
        "base/web.yaml": DEPLOYMENT % ("web", "imagePullPolicy"),
        "base/worker.yaml": DEPLOYMENT % ("worker", field),
        "prod/kustomization.yaml": f"{{resources: [../base], patches: [{{path: patch.yaml}}], namePrefix: '{prefix}'}}",
        "prod/patch.yaml": patch,
    }
    [error], _ = run_check(files)
    assert error.startswith(expected)


def test_advice_is_not_cut_off_before_its_command(run_check):
    hook = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {argocd.argoproj.io/hook: PreSync}}}"
    [error], _ = run_check(APP | {"app/hook.yaml": hook})
    assert "with spec.argoOrder, run `kubectl patch" in error


@pytest.mark.quick
def test_the_files_that_a_sparse_checkout_omits_are_named(tmp_path):
    write(tmp_path, {"dev.yaml": "{}", "prod.yaml": "{}"})
    git(tmp_path, "init")
    git(tmp_path, "add", ".")
    assert not list(open_commit(tmp_path).describe_doubts())
    git(tmp_path, "update-index", "--skip-worktree", "dev.yaml")
    (tmp_path / "dev.yaml").unlink()
    (doubt,) = open_commit(tmp_path).describe_doubts()
    assert "--skip-worktree: dev.yaml. " in doubt

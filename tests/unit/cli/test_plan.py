"""The input and output of `plan`. The planning itself is tested in tests/properties/test_plan.py."""

from __future__ import annotations

import io
from contextlib import nullcontext
from pathlib import Path

import pytest

from hooks.__main__ import main
from hooks.aruba.kinds import discover
from hooks.aruba.planning import ShadowObjects
from hooks.cli.checkout.inputs import read_named_files
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.previews.manifests import CannotPlan, validate_manifests
from hooks.common.clock import SystemClock
from hooks.common.parsing.documents import read_objects
from tests.unit.cli.stored_cluster import StoredCluster, record

CATALOG = discover()
PROJECT = "apiVersion: arubacloud.com/v1alpha1\nkind: Project\nmetadata: {name: shop}\nspec: {tenant: t}\n"


def objects_in(names):
    return read_objects(read_named_files(names, print))  # `print` receives the notes for the user


def write_file(folder: Path, name: str, text: str) -> str:
    (folder / name).write_text(text)
    return str(folder / name)


def test_objects_of_other_api_groups_are_skipped_and_the_namespace_is_added(tmp_path: Path) -> None:
    file = write_file(
        tmp_path, "a.yaml", f"apiVersion: v1\nkind: Namespace\nmetadata: {{name: a}}\n---\n{PROJECT}---\n"
    )
    (found,), _ = validate_manifests(CATALOG, objects_in([file]), "team-a")
    assert (found["kind"], found["metadata"]) == ("Project", {"name": "shop", "namespace": "team-a"})


def test_a_folder_is_read_like_kubectl_reads_it(tmp_path: Path) -> None:
    for name in ("b.yml", "a.yaml", "c.json", "notes.txt"):
        write_file(tmp_path, name, PROJECT if name != "notes.txt" else "{")
    assert len(validate_manifests(CATALOG, objects_in([str(tmp_path)]), "default")[0]) == 3


def test_manifests_can_come_from_standard_input(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(PROJECT.encode("utf-16"))))
    assert [item["kind"] for item in validate_manifests(CATALOG, objects_in(["-"]), "default")[0]] == ["Project"]


@pytest.mark.parametrize(
    ("text", "expected_text"),
    [
        (PROJECT.replace("Project", "Vpc"), "Write the kind as VPC"),
        (PROJECT.replace("Project", "component"), "use core.cs.sap.com/v1alpha1"),
        (PROJECT.replace("shop", "../x"), "is not a valid name"),
        (PROJECT.replace("Project", "Planet"), "arubacloud.com/v1alpha1 Planet is not a kind of this operator"),
        (PROJECT.replace("v1alpha1", "v1"), "arubacloud.com/v1 Project is not a kind of this operator"),
        (PROJECT.replace("{name: shop}", "{}"), "a Project has no metadata.name"),
    ],
)
def test_invalid_manifests_are_rejected_with_one_line(tmp_path: Path, text: str, expected_text: str) -> None:
    with pytest.raises(CannotPlan) as refused:
        list(validate_manifests(CATALOG, objects_in([write_file(tmp_path, "a.yaml", text)]), "default"))
    assert expected_text in str(refused.value)
    assert "\n" not in str(refused.value)


@pytest.mark.parametrize(
    ("spec", "expected_text"),
    [("tag: [abcd]", 'unknown field "spec.tag": did you mean tags?'), ("tenant: 7", "spec.tenant: ")],
)
def test_an_invalid_spec_refuses_only_its_object(tmp_path: Path, spec: str, expected_text: str) -> None:
    file = write_file(tmp_path, "a.yaml", f"{PROJECT.replace('tenant: t', spec)}---\n{PROJECT}")
    (_,), (refusal,) = validate_manifests(CATALOG, objects_in([file]), "default")  # one valid, and one refused
    assert expected_text in refusal.message


def test_a_missing_file_gives_exit_code_1_and_one_line(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("ARUBA_CLIENT_ID", "a")
    monkeypatch.setenv("ARUBA_CLIENT_SECRET", "b")
    assert main(["plan", "-f", "/nowhere/at-all.yaml"]) == 1
    output = capsys.readouterr()
    assert output.out == ""
    assert output.err.startswith("plan: cannot read /nowhere/at-all.yaml: ")
    assert output.err.count("\n") == 1


def test_a_wrong_option_does_not_look_like_a_plan_with_changes() -> None:
    with pytest.raises(SystemExit, match="1"):  # argparse's usual 2 would mean changes
        main(["plan", "-f", "a.yaml", "--detailed-exitcode", "--no-such"])


def test_files_without_an_operators_object_are_an_error(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["plan", "-f", write_file(tmp_path, "a.yaml", PROJECT.replace(".com", ".it"))]) == 1
    assert "check -f and apiVersion" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("applied", "list_code", "expected_text"),
    [
        ("settings", None, "planned with Components"),
        ("other", None, "pass its manifest with `-f FILE --files FOLDER`"),
        ("settings", 403, "the plan does not show what it would prune"),
    ],
)
def test_a_checkout_without_components_is_planned_if_a_component_in_the_cluster_has_applied_it(
    tmp_path, monkeypatch, capsys, applied, list_code, expected_text
):
    async def plan_components(*_):
        raise CannotPlan("planned with Components")

    cluster = StoredCluster()
    spec = {"sourceRef": {"fluxGitRepository": {"name": "repo"}}, "path": "app"}
    cluster.add("Component", "app", {"generation": 1}, spec=spec, status={"inventory": [record("ConfigMap", applied)]})
    if list_code:
        cluster.respond("components", list_code)
    monkeypatch.setattr(
        "hooks.cli.commands.plan._connect", lambda *_: nullcontext(CommandClient(cluster.http, SystemClock()))
    )
    monkeypatch.setattr("hooks.cli.previews.components.plan_components", plan_components)
    (tmp_path / "app").mkdir()
    write_file(tmp_path / "app", "settings.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n")
    assert main(["plan", str(tmp_path), "-n", "default"]) == 1
    assert expected_text in " ".join(capsys.readouterr().err.split())


def test_apply_merges_the_manifest_and_removes_fields_applied_before() -> None:
    last_applied = '{"metadata": {"labels": {"old": "1"}}, "spec": {"tags": ["a"], "description": "b"}}'
    annotations = {"kubectl.kubernetes.io/last-applied-configuration": last_applied, "by": "somebody"}
    meta = {"name": "shop", "namespace": "a", "uid": "u", "generation": 3}
    existing = {
        "kind": "Project",
        "metadata": {**meta, "annotations": annotations, "labels": {"old": "1", "kept": "2"}},
        "spec": {"tenant": "t", "tags": ["a"], "description": "b"},
    }
    objects = ShadowObjects(CATALOG, [existing], {})  # the plan's in-memory Kubernetes objects; no Namespaces
    head = {"kind": "Project", "metadata": {"name": "shop", "namespace": "a"}}
    key = objects.apply(head | {"spec": {"tenant": "t", "tags": ["c"]}}, now="")
    found = objects.get(key) or {}
    assert found["spec"] == {"tenant": "t", "tags": ["c"]}
    assert found["metadata"]["labels"] == {"kept": "2"}
    assert found["metadata"]["annotations"]["by"] == "somebody"
    assert (found["metadata"]["uid"], found["metadata"]["generation"]) == ("u", 4)
    reapplied = objects.apply(head | {"spec": found["spec"]}, now="")
    assert (objects.get(reapplied) or {})["metadata"]["generation"] == 4


def test_a_yaml_error_does_not_show_the_content(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file = write_file(tmp_path, "a.yaml", "kind: Secret\nstringData: {word: *sesame}")
    assert main(["plan", "-f", file]) == 1
    assert " ".join(capsys.readouterr().err.split()).endswith(
        "near line 2: an alias has no anchor; a value that begins with * needs quotes"
    )

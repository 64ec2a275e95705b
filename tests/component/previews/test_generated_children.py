"""`plan` and `check` give a folder to the child that renders it, also if only a template names that child."""

import json

import pytest

from tests.component.previews.checkouts import source
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.user import config_map

pytestmark = [pytest.mark.core, pytest.mark.prune_automatic]

SETTINGS = config_map("settings")
CHILD = child("NAME", "PATH").replace("  path: PATH", "  path: PATH\n  namespace: NAME")
TEMPLATES = {
    "plain": folder("shop", SETTINGS),
    "template": {"shop/map.yaml": SETTINGS.replace("hello", "{{ namespace }}") + "{{ if false }}a{{ end }}"},
    "kustomization": {"shop/kustomization.yaml": 'resources: [{{ "all.yaml" }}]'} | folder("shop", SETTINGS),
    "secret": folder(
        "shop", "{apiVersion: v1, kind: Secret, metadata: {name: settings}, data: {a: '{{ b64enc name }}'}}"
    ),
}


def children_for(items, name, path):
    template = CHILD.replace("NAME", f'"{{{{ {name} }}}}"').replace("PATH", path)
    return folder("apps", config_map("parent"), f"{{{{ range {items} }}}}\n---\n{template}{{{{ end }}}}")


def for_folders(*names):
    parent = children_for('listFiles "../shops/*/all.yaml"', "base (dir .)", "shops/{{ base (dir .) }}")
    folders = {f"shops/{name}/all.yaml": SETTINGS for name in names}
    return parent | folders | {"apps/.component-config.yaml": "includedFiles: [../shops]", "shops/README.md": ""}


def for_tenants(*names, shop="plain"):
    values = {"apps/.component-config.yaml": json.dumps({"values": {"tenants": names}})}
    return children_for(".tenants", ".", "shop") | values | TEMPLATES[shop]


def namespace(name):
    return json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": {"shop": "a"}}})


FOR_NAMESPACES = children_for('lookupList "v1" "Namespace" "" "shop"', ".metadata.name", "shop") | TEMPLATES["plain"]


def changes(output):
    """Returns the planned actions by Component. Fails if anything is planned outside of Components, or left out."""
    plan = json.loads(output.json)["component"]
    assert not plan.get("objects"), output.text
    assert "not planned" not in output.text
    return {
        entry["name"].removeprefix("default/"): [f"{item['action']} {item['name']}" for item in found]
        for entry in plan["components"]
        if (found := [item for item in entry["changes"] if item["kind"] != "Namespace"])
    }


@pytest.mark.parametrize("repository", [for_folders, for_tenants])
async def test_children_are_added_and_removed_with_their_objects(tmp_path, repository):
    async with git_team(tmp_path, repository()) as team:
        assert changes(await team.commit(repository("one"))) == {"root": ["create one"], "one": ["create settings"]}
        both = repository("one", "two")
        assert changes(await team.commit(both)) == {"root": ["create two"], "two": ["create settings"]}
        assert (await team.plan(both)).code == 0
        removed = {name: ["delete settings"] for name in ("one", "two")}
        assert changes(await team.commit(repository())) == {"root": ["delete one", "delete two"], **removed}


@pytest.mark.parametrize("shop", ["template", "kustomization", "secret"])
async def test_the_files_of_a_new_child_need_not_be_valid_without_a_render(tmp_path, shop):
    async with git_team(tmp_path, folder("apps", config_map("parent"))) as team:
        planned = changes(await team.plan(for_tenants("one", shop=shop)))
        assert planned == {"root": ["create one"], "one": ["create settings"]}


@pytest.mark.quick
@pytest.mark.parametrize(("shop", "error"), [("kustomization", "shop"), ("secret", "not base64")])
async def test_invalid_files_that_no_child_renders_prevent_a_plan(tmp_path, shop, error):
    async with git_team(tmp_path, folder("apps", config_map("parent"))) as team:
        output = await team.plan(for_tenants(shop=shop))
        assert (output.code, output.json) == (1, "")
        assert error in output.text


async def test_a_namespace_that_only_the_cluster_has_gets_a_child(tmp_path):
    async with git_team(tmp_path, folder("apps", config_map("parent"))) as team:
        await team.user.apply(namespace("one"))
        assert changes(await team.commit(FOR_NAMESPACES)) == {"root": ["create one"], "one": ["create settings"]}
        await team.user.patch("Namespace", "one", {"metadata": {"labels": {"shop": None}}})
        assert changes(await team.commit(FOR_NAMESPACES)) == {"root": ["delete one"], "one": ["delete settings"]}


@pytest.mark.parametrize("place", ["apps", "spaces"])
async def test_a_namespace_that_the_same_commit_creates_gets_a_child(tmp_path, place):
    files = FOR_NAMESPACES | {"apps/spaces.yaml": child("spaces")} | folder("spaces", config_map("other"))
    async with git_team(tmp_path, files) as team:
        planned = changes(await team.commit(files | {f"{place}/one.yaml": namespace("one")}))
        assert planned == {"root": ["create one"], "one": ["create settings"]}


async def test_a_folder_of_a_child_with_another_source_is_still_loose(tmp_path):
    other = child("other", "shop", sourceRef={"blueprint": {"name": "other"}})
    async with git_team(tmp_path, folder("apps", config_map("parent"))) as team:
        output = await team.plan(folder("apps", config_map("parent"), other) | TEMPLATES["plain"])
        assert [item["name"] for item in json.loads(output.json)["component"]["objects"]] == ["settings"]


async def test_the_root_is_planned_although_its_child_renders_its_manifest(tmp_path):
    files = children_for('list "default"', ".", "boot") | folder("boot", child("new", "apps"))
    async with git_team(tmp_path, folder("first", SETTINGS) | folder("apps", config_map("first"))) as team:
        team.root = {}
        plan = json.loads((await team.plan(files)).json)["component"]
        assert [item["name"] for item in plan["objects"]] == ["new"]


ROOT = {"cluster.yaml": child("root", "apps")}
SOURCE = source("GitRepository", "repo", url="https://git.example/repo", interval="1m")


@pytest.mark.parametrize(
    "files",
    [
        ROOT | for_folders("default", "two"),
        *(ROOT | for_tenants("default", "two", shop=shop) for shop in TEMPLATES),
        {"apps/kustomization.yaml": "resources: [all.yaml]"}
        | folder("apps", child("shop"))
        | folder("shop", SETTINGS)
        | ROOT,
    ],
    ids=["folders", *TEMPLATES, "child of a kustomization"],
)
def test_check_reads_the_folder_of_a_generated_child_only_through_it(run_check, files):
    assert run_check(files | {"source.yaml": SOURCE}) == ([], [])


@pytest.mark.quick
def test_check_finds_a_mistake_in_the_folder_of_a_generated_child_once(run_check):
    files = ROOT | for_folders("one") | {"shops/one/all.yaml": SETTINGS.replace("kind:", "date: {}\nkind:")}
    errors, _ = run_check(files | {"source.yaml": SOURCE})
    assert [error.partition(":")[0] for error in errors] == ["shops/one/all.yaml"]


@pytest.mark.quick
@pytest.mark.parametrize(
    "files",
    [
        folder("apps", SOURCE, child("root", "apps")),
        folder("boot", SOURCE, child("root", "apps")) | folder("apps", child("boot")),
        folder("boot", SOURCE, child("root", "apps")) | children_for('list "default"', ".", "boot"),
    ],
    ids=["directly", "through a child", "through a generated child"],
)
def test_check_accepts_a_root_that_applies_its_own_file(run_check, files):
    assert run_check(files) == ([], [])


async def test_a_new_folder_may_have_objects_of_any_kind(tmp_path):
    async with git_team(tmp_path, for_folders()) as team:
        files = for_folders("default") | {"shops/default/all.yaml": claim("data")}
        assert changes(await team.commit(files)) == {"root": ["create default"], "default": ["create data"]}

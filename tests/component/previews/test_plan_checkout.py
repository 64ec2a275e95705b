"""`plan FOLDER`, and how every form of `plan` follows a change to the Components that it reaches."""

from __future__ import annotations

import json
from collections import Counter
from itertools import pairwise

import pytest
import yaml

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.tool_keys import FLUX_KUSTOMIZATION
from hooks.component.model.flux import KUSTOMIZATION
from hooks.component.model.gitops_annotations import FLUX_PRUNE
from hooks.component.planning.run import ComponentRun
from hooks.kube.transport import MERGE_PATCH
from tests.component.previews.checkouts import SETTINGS, SHOP, VENDOR, source
from tests.support.artifacts import Repository, pack
from tests.support.component.app import WIDGET_GROUP, deployment, widget
from tests.support.component.git_team import REPOSITORY, child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.runs import hook_job, with_helm_annotations
from tests.support.component.user import config_map, crd_manifest, operator_annotations, secret

TEMPLATE = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shown}\ndata: {text: '{{ .text }}'}"


@pytest.mark.core
async def test_each_level_of_children_is_continued_only_once(tmp_path, monkeypatch):
    names = ["apps", *(f"level-{number}" for number in range(5))]
    files = folder(names[-1], SETTINGS)
    for parent, name in pairwise(names):
        files |= folder(parent, child(name))
    runs, advance = Counter(), ComponentRun.advance
    monkeypatch.setattr(ComponentRun, "advance", lambda run: runs.update([run.name]) or advance(run))
    async with git_team(tmp_path, files) as team:
        assert (await team.plan(files)).text.endswith("no changes; 6 of 6 Components would be Ready")
    assert max(runs.values()) == 2 * 2  # `team.plan` makes one plan for the text, and one for the JSON


@pytest.mark.core
@pytest.mark.parametrize("only", ["", "cluster.yaml"])
@pytest.mark.prune_automatic
async def test_a_plan_follows_unchanged_children_at_any_depth_and_begins_with_the_data(tmp_path, only):
    nested = folder("apps", child("team")) | folder("team", child("shop"))
    async with git_team(tmp_path, SHOP | nested) as team:
        unchanged = await team.plan(SHOP | nested | {"README.md": "new"}, only)
        assert unchanged.code == 0
        assert unchanged.text.endswith("no changes; 3 of 3 Components would be Ready")
        output = await team.plan(nested | folder("shop", SETTINGS), only)
        assert (output.code, output.verbs) == (2, {"data": "delete"})
        assert output.text.startswith("Deletes data:\n  PersistentVolumeClaim default/data\n")
        assert "the Component is new" not in output.text


@pytest.mark.prune_automatic
async def test_the_removal_of_a_child_shows_what_is_deleted_with_it(tmp_path):
    other, kept = folder("other", config_map("other")), with_helm_annotations(claim("kept"), resource_policy="keep")
    templates = "\n---\n".join((SETTINGS, claim("data"), kept, hook_job("wipe", "pre-delete")))
    shop = {"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}", "shop/templates/all.yaml": templates}
    async with git_team(tmp_path, folder("apps", child("shop"), child("other")) | shop | other) as team:
        output = await team.commit(folder("apps", child("other")) | other)
        deleted = dict.fromkeys(("shop", "settings", "data"), "delete")
        assert output.verbs == deleted | {"kept": "orphan", "wipe": "create"}
        assert output.text.endswith("2 of 2 Components would be Ready")


async def test_a_broken_child_fails_the_plan_and_its_repair_does_not(tmp_path):
    async with git_team(tmp_path, SHOP) as team:
        output = await team.commit(SHOP | folder("shop", SETTINGS, claim("data"), "kind: [broken"))
        assert output.code == 1
        assert output.says("Would stop in the state Error")
        assert (await team.commit(SHOP)).code == 0


async def test_a_secret_value_that_is_also_a_name_does_not_hide_the_name(tmp_path):
    login = yaml.safe_dump(secret("login", user="shop"))
    async with git_team(tmp_path, SHOP | folder("shop", SETTINGS, login)) as team:
        output = await team.plan(SHOP | folder("shop", SETTINGS, login, "kind: [broken"))
        assert output.says("shop/all.yaml")
        for text, shown in (("shop:2", "shop:2"), ("shop", "(hidden)")):
            output = await team.plan(SHOP | folder("shop", config_map("settings", text=text), login))
            assert next(line for line in output.text.splitlines() if "data.text" in line).rstrip('"').endswith(shown)


async def test_values_reach_a_sibling_through_a_config_map(tmp_path):
    def files(text):
        values = yaml.safe_load(config_map("values")) | {"data": {"values": f"text: {text}"}}
        apps = folder("apps", child("vendor", sourceRef=blueprint, path="/", valuesFrom=reference), child("values"))
        return apps | folder("values", yaml.safe_dump(values))

    blueprint, reference = {"blueprint": {"name": "app"}}, [{"kind": "ConfigMap", "name": "values"}]
    async with git_team(tmp_path, SHOP) as team:
        await team.user.set_manifests(TEMPLATE)
        await team.merge(files("old"))
        output = await team.plan(files("new"))
        assert output.verbs == {"values": "change", "shown": "change"}


@pytest.mark.parametrize("only", ["", "cluster.yaml", "apps/all.yaml"])
async def test_a_new_version_of_another_source_is_unknown_and_counts_as_a_change(tmp_path, only):
    def files(version, interval="1m"):
        spec = {"chart": "app", "sourceRef": {"kind": "Bucket", "name": "app"}, "interval": interval}
        chart = source("HelmChart", "vendor", version=version, **spec)
        return SHOP | folder("apps", child("shop"), chart, child("vendor", "/", sourceRef=VENDOR.ref))

    async with git_team(tmp_path, SHOP) as team:
        await team.flux.publish("vendor", pack({"a.yaml": config_map("vendor")}), kind="HelmChart")
        await team.merge(files("*"))
        assert "Cannot be predicted" not in (await team.plan(files("*", interval="5m"), only)).text
        output = await team.plan(files("2.0.0"), only)
        assert output.code == 2
        assert json.loads(output.json)["risks"] == {"unknown": ["Component default/vendor"]}
        assert output.says("Unknown: HelmChart default/vendor changes in spec.version")


@pytest.mark.prune_automatic
async def test_the_checkout_stands_for_each_source_of_its_branch_but_not_for_a_tag(tmp_path):
    same, tagged = Repository("same"), Repository("tagged")
    shown = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: '{{ name }}'}\ndata: {text: %s}"
    apps = folder("apps", child("same", "shop", sourceRef=same.ref), child("tagged", "shop", sourceRef=tagged.ref))
    async with git_team(tmp_path, SHOP) as team:
        for repository, tag in ((same, None), (tagged, "v1")):
            await team.flux.release(repository, "v1", pack(folder("shop", shown % "old")))
            await team.flux.select(repository, tag)
        await team.merge(apps)
        assert (await team.plan(apps | folder("shop", shown % "new"))).verbs == {"same": "change"}


@pytest.mark.prune_automatic
async def test_components_that_are_not_in_the_checkout_are_planned_if_they_follow_it(tmp_path):
    other = folder("other", config_map("other"))
    async with git_team(tmp_path, SHOP | other | folder("apps", child("shop"), child("other"))) as team:
        team.root = {}  # somebody has applied the root by hand
        output = await team.plan(SHOP | other | folder("apps", child("other")))
        assert output.verbs == dict.fromkeys(("shop", "settings", "data"), "delete")


@pytest.mark.prune_automatic
async def test_a_checkout_without_components_is_planned_with_the_component_that_has_applied_it(tmp_path):
    async with git_team(tmp_path, folder("apps", SETTINGS, claim("data"))) as team:
        team.root = {}  # somebody has applied the only Component by hand
        assert (await team.plan(folder("apps", SETTINGS))).verbs == {"data": "delete"}
        assert (await team.plan(folder("apps", config_map("of-another-repository")))).says("and no Component")


async def test_a_root_that_flux_would_prune_is_not_overlooked(tmp_path):
    async with git_team(tmp_path, SHOP | folder("other", config_map("other"))) as team:
        await team.user.apply(child("other"))
        for name in ("root", "other"):
            await team.user.patch("Component", name, {"metadata": {"labels": dict.fromkeys(FLUX_KUSTOMIZATION, "x")}})
        output = await team.plan(SHOP)
        assert output.code == 2
        assert output.says("Component default/other Unknown: the checkout does not have it")


async def apply_as_flux(team, name, *manifests, components=(), exists=True, **spec):
    """Marks objects as applied by the Flux Kustomization default/NAME, which has them in its inventory if it exists."""
    objects = [await team.user.apply(manifest) for manifest in manifests]
    objects += [await team.user.live("Component", component) for component in components]
    keys = list(map(Key.of, objects))
    labels = dict(zip(FLUX_KUSTOMIZATION, ("default", name), strict=True))
    for key in keys:
        await team.user.patch(key.kind, key.name, {"metadata": {"labels": labels}})
    if exists:
        await team.user.apply(crd_manifest(KUSTOMIZATION.group, KUSTOMIZATION.kind))
        await team.user.until_served(KUSTOMIZATION.kind)
        spec = {"prune": True, "sourceRef": {"kind": "GitRepository", "name": REPOSITORY.name}} | spec
        raw = {"apiVersion": f"{KUSTOMIZATION.group}/v1", "kind": KUSTOMIZATION.kind, "metadata": {"name": name}}
        await team.user.apply(raw | {"spec": spec})
        entries = [{"id": f"{key.namespace}_{key.name}_{key.group}_{key.kind}"} for key in keys]
        path = f"/apis/{KUSTOMIZATION.group}/v1/namespaces/default/{KUSTOMIZATION.plural}/{name}/status"
        status = {"status": {"inventory": {"entries": entries}}}
        response = await team.user.client.patch(path, json=status, headers={"Content-Type": MERGE_PATCH})
        assert response.is_success, response.text


@pytest.mark.parametrize(
    ("options", "risk"),
    [
        pytest.param({}, "deletesData", id="in the inventory", marks=pytest.mark.quick),
        pytest.param({"exists": False}, "mayDeleteData", id="only marked"),
        pytest.param({"prune": False}, None, id="no pruning"),
    ],
)
async def test_a_pvc_that_flux_applies_beside_the_components_is_not_overlooked(tmp_path, options, risk):
    async with git_team(tmp_path, SHOP) as team:
        exempt = yaml.safe_load(claim("exempt"))
        exempt["metadata"]["annotations"] = {FLUX_PRUNE: "disabled"}
        await apply_as_flux(team, "cluster", claim("media"), exempt, components=["root"], **options)
        await team.user.apply(claim("by-hand"))
        assert json.loads((await team.plan(SHOP | {"media.yaml": claim("media")})).json)["risks"] == {}
        output = await team.plan(SHOP)
        assert json.loads(output.json)["risks"] == ({risk: ["PersistentVolumeClaim default/media"]} if risk else {})
        assert output.code == (2 if risk else 0)


async def test_the_owner_of_a_pvc_that_flux_would_prune_is_not_overlooked(tmp_path):
    async with git_team(tmp_path, SHOP) as team:
        await team.user.install_crd(crd_manifest(WIDGET_GROUP))
        await apply_as_flux(team, "databases", widget("db"), widget("stateless"))
        owner = await team.user.live("Widget", "db")
        reference = {"apiVersion": owner["apiVersion"], "kind": "Widget", "name": "db", "uid": owner["metadata"]["uid"]}
        await team.user.apply(claim("db-1"))
        await team.user.patch("PersistentVolumeClaim", "db-1", {"metadata": {"ownerReferences": [reference]}})
        risks = json.loads((await team.plan(SHOP)).json)["risks"]
        assert risks == {"deletesData": ["PersistentVolumeClaim default/db-1", "Widget default/db"]}


@pytest.mark.parametrize(
    ("options", "code"),
    [({}, 2), ({"exists": False}, 0), ({"sourceRef": {"kind": "GitRepository", "name": "another"}}, 0)],
    ids=["same source", "unknown source", "another source"],
)
async def test_the_only_component_of_a_kustomization_is_not_overlooked(tmp_path, options, code):
    files = SHOP | folder("other", config_map("other"))
    async with git_team(tmp_path, files) as team:
        await team.user.apply(child("other"))
        await team.user.until_state("Ready", "other")
        await apply_as_flux(team, "team", components=["other"], **options)
        assert not (await team.plan(files | {"other.yaml": child("other")})).says("WITH ITS DATA")
        output = await team.plan(files)
        assert output.code == code
        assert output.says("the Flux Kustomization default/team may")


async def test_a_plan_without_changes_says_that_it_has_not_read_the_cloud(tmp_path):
    vpc = yaml.safe_dump({"apiVersion": "arubacloud.com/v1", "kind": "VPC", "metadata": {"name": "main"}})
    files = SHOP | folder("shop", crd_manifest("arubacloud.com", "VPC"), vpc)
    async with git_team(tmp_path, files) as team:
        assert (await team.plan(files)).says("has not compared them")
        assert not (await team.plan(files | {"shop/more.yaml": SETTINGS})).says("has not compared them")


async def test_a_larger_volume_is_marked_as_a_change_that_cannot_be_undone(tmp_path):
    async with git_team(tmp_path, SHOP) as team:
        await team.user.apply(claim("media"))
        labelled = claim("data", apply_order=1)
        assert json.loads((await team.plan(SHOP | folder("shop", SETTINGS, labelled))).json)["risks"] == {}
        output = await team.plan(
            SHOP | folder("shop", SETTINGS, claim("data", "2Gi")) | {"a.yaml": claim("media", "2Gi")}
        )
        volumes = [f"PersistentVolumeClaim default/{name}" for name in ("data", "media")]
        assert json.loads(output.json)["risks"] == {"irreversible": volumes}
        assert output.says("the change of spec.resources.requests.storage cannot be undone")


async def test_objects_that_no_component_applies_count_as_changes(tmp_path):
    spec = {"url": "https://example.org/app.git", "interval": "1m"}
    async with git_team(tmp_path, SHOP) as team:
        repository = {"source.yaml": source("GitRepository", REPOSITORY.name, ref={"branch": "main"}, **spec)}
        assert (await team.plan(SHOP | repository)).code == 0
        output = await team.plan(SHOP | repository | {"extra.yaml": config_map("extra")})
        assert output.code == 2
        assert output.says("create ConfigMap default/extra")
        repository = {"source.yaml": source("GitRepository", REPOSITORY.name, ref={"branch": "next"}, **spec)}
        output = await team.plan(SHOP | repository)
        assert output.says("~ spec.ref.branch: main → next")
        assert output.says("unknown: 2; 0 of 2 Components would be Ready")


async def test_a_suspended_child_is_named_and_a_broken_root_file_ends_the_plan(tmp_path):
    async with git_team(tmp_path, SHOP) as team:
        await team.user.patch("Component", "shop", {"spec": {"suspend": True}})
        assert (await team.plan(SHOP)).says("Note: it is suspended")
        broken = await team.plan(SHOP | {"extra.yaml": f"{SETTINGS}\n  broken: ["})
        assert (broken.code, broken.json) == (1, "")
        assert broken.says("plan: extra.yaml, document 1")


@pytest.mark.core
@pytest.mark.prune_automatic
@pytest.mark.parametrize("policy", ["delete", "orphan"])
async def test_a_namespace_is_planned_after_the_child_that_is_removed_with_it(tmp_path, policy):
    tenant = yaml.safe_load(child("shop"))
    tenant["spec"]["namespace"] = "red"
    namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: red}}"
    shop = folder("shop", config_map("settings", delete_policy=policy))
    async with git_team(tmp_path, folder("apps", config_map("own"), namespace, json.dumps(tenant)) | shop) as team:
        output = await team.commit(folder("apps", config_map("own")))
        assert output.verbs == {"shop": "delete", "settings": policy, "red": policy}
        assert (await team.user.get("Namespace", "red") is None) == (policy == "delete")


@pytest.mark.core
async def test_a_child_is_not_planned_with_a_spec_that_a_later_wave_replaces(tmp_path):
    def repository(*settings, **spec):
        late = yaml.safe_load(child("late", **spec))
        late["metadata"]["annotations"] = operator_annotations({"apply_order": 1})
        apps = folder("apps", child("early"), json.dumps(late))
        return apps | folder("early", config_map("early")) | folder("late", config_map("late"), *settings)

    async with git_team(tmp_path, repository()) as team:
        files = repository(config_map("added"), valuesFrom=[{"name": "missing"}])
        output = await team.plan(files)
        await team.merge(files)
        assert output.verbs == {"late": "change"}
        assert await team.user.get("ConfigMap", "added") is None


@pytest.mark.core
async def test_a_root_takes_its_own_manifest_over_from_a_child(tmp_path):
    root, shop = child("root", "apps"), config_map("shop")
    async with git_team(tmp_path, folder("apps", child("shop")) | folder("shop", shop, root)) as team:
        team.root = {}
        edited = child("root", "apps", timeout="7m")
        output = await team.commit(folder("apps", child("shop"), edited) | folder("shop", shop))
        assert output.text.endswith("2 of 2 Components would be Ready")


@pytest.mark.core
async def test_a_removed_admission_rule_does_not_wait_for_a_stuck_workload(tmp_path):
    rule = "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: rule}}"
    stuck = deployment("web")
    async with git_team(tmp_path, folder("apps", rule, config_map("old"))) as team:
        await team.merge(folder("apps", rule, config_map("old"), stuck))
        plan = json.loads((await team.plan(folder("apps", stuck))).json)
        remarks = {change["name"]: change["remarks"] for change in plan["component"]["components"][0]["changes"]}
        assert remarks == {"rule": [], "old": ["waits until Deployment default/web is ready"]}


@pytest.mark.core
@pytest.mark.parametrize(("change", "waits"), [("nothing", False), ("files", True), ("spec", True), ("mend", False)])
async def test_a_removal_waits_for_a_stuck_child_only_if_the_commit_changes_that_child(tmp_path, change, waits):
    own, stuck = config_map("own"), deployment("web")
    apps = folder("apps", child("shop"), config_map("old"))
    async with git_team(tmp_path, apps | folder("shop", own)) as team:
        await team.merge(apps | folder("shop", own, stuck))
        files = folder("apps", child("shop", timeout="9m") if change == "spec" else child("shop"))
        files |= folder("shop", *{"files": [stuck], "mend": [own]}.get(change, [own, stuck]))
        plan = json.loads((await team.plan(files)).json)
        changes = (found for entry in plan["component"]["components"] for found in entry["changes"])
        remarks = next(found["remarks"] for found in changes if found["name"] == "old")
        assert remarks == (["waits until Component default/shop is ready"] if waits else [])
        await team.merge(files)
        assert bool(await team.user.get("ConfigMap", "old")) == waits


@pytest.mark.core
async def test_a_removal_does_not_wait_for_the_root_that_applies_its_own_manifest(tmp_path):
    kept = child("root", "apps"), deployment("web", ready_after="0s")
    async with git_team(tmp_path, folder("apps", *kept, config_map("old"))) as team:
        team.root = {}
        crash = {"metadata": {"annotations": {"simulated/ready-after": "never"}}, "spec": {"minReadySeconds": 1}}
        await team.user.patch("Deployment", "web", crash)
        await team.merge(folder("apps", *kept, config_map("old"), config_map("new")))
        output = await team.plan(folder("apps", *kept, config_map("new")))
        assert output.verbs == {"old": "delete"}
        assert "waits until" not in output.text

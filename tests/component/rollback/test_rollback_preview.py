"""The preview of `rollback` if the user has fewer permissions than the operator, or cannot reach what it needs."""

import pytest
import yaml

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.component.model.names import SHARED_WITH_PREFIX
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from tests.support.component.app import AppUser, deployment
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands, fake_host
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, secret
from tests.support.faults import inject, matching, respond_with_status
from tests.support.rbac import binding, role, rule

HISTORY = {"rollback": {"history": 3, "automatic": False}}
READ_COMPONENTS = rule("components blueprints blueprintversions", "get list", "core.cs.sap.com")
EDIT_COMPONENTS = rule("components blueprints blueprintversions", group="core.cs.sap.com")
READ_SECRETS = rule("secrets", "get")
CHANGES = (
    "change ConfigMap default/a",
    "~ data.text: new → old",
    "create PersistentVolumeClaim default/old (comes back EMPTY, without its earlier data",
    "delete ConfigMap default/added",
    "orphan ConfigMap default/kept",
    "hold PersistentVolumeClaim default/new (is kept until you confirm its deletion WITH ITS DATA)",
)
"""What a rollback does after `upgrade`."""


def role_text(name: str, verb: str) -> str:
    return yaml.safe_dump(role(name, "default", rule("configmaps", verb)))


def read_secrets_except(name: str, secrets):
    names = {item["metadata"]["name"] for item in secrets} - {name}
    return READ_SECRETS | {"resourceNames": sorted(names)}


async def upgrade(user: AppUser, old: tuple[str, ...] = (), new: tuple[str, ...] = (), **spec: object) -> None:
    await user.install(config_map("a", text="old"), claim("old"), *old, **HISTORY, **spec)
    added = config_map("added"), config_map("kept", delete_policy="orphan"), claim("new")
    await user.set_manifests(config_map("a", text="new"), *added, *new)
    await user.until_ready(2)


async def commands_of(cluster, cluster_role: str, *rules, may_impersonate: bool = False) -> Commands:
    """Returns the commands of a person who has a built-in role and these rules in the Namespace `default`."""
    user = cluster.user()
    await user.apply(binding("anna", "default", cluster_role, kind="User"))
    own = binding("more", "default") | {"subjects": [{"kind": "User", "name": "anna"}]}
    await user.apply(role("more", "default", *rules), own)
    refuse = respond_with_status(403, "Forbidden", message='User "anna" cannot impersonate resource "serviceaccounts"')

    async def log_in(scope, receive, send) -> None:
        """The small API lets every caller impersonate, so this refuses it where a real API server would."""
        headers = dict(scope["headers"])
        if b"impersonate-user" in headers and not may_impersonate:
            return await refuse(cluster.api.app, scope, receive, send)
        headers.setdefault(b"impersonate-user", b"anna")
        return await cluster.api.app(scope | {"headers": list(headers.items())}, receive, send)

    cluster.net.hosts["anna.test"] = log_in
    client = AsyncClient(transport=cluster.net, base_url="http://anna.test")
    return Commands(User(client, user.clock), fake_host())


async def preview(kubectl: Commands, code: int = 0) -> str:
    return " ".join((await kubectl("component rollback app --dry-run", code)).split())


@pytest.mark.quick
async def test_without_the_permission_to_read_secrets_nothing_is_shown(cluster, user) -> None:
    await upgrade(user)
    assert "cannot be shown" in await preview(await commands_of(cluster, "view", READ_COMPONENTS), code=1)


@pytest.mark.core
@pytest.mark.parametrize("spec", [{}, {"serviceAccountName": "deployer"}])
@pytest.mark.prune_automatic
async def test_a_read_only_user_sees_all_changes(cluster, user, spec) -> None:
    await user.apply(binding("deployer", "default", "admin"))
    web = deployment("web", ready_after="0s")
    await upgrade(user, (web,), (web.replace("app:1", "app:2"),), **spec)
    text = await preview(await commands_of(cluster, "view", READ_COMPONENTS, READ_SECRETS))
    assert [change for change in CHANGES if change not in text] == []
    assert "change Deployment default/web (not checked: you have no permission for a dry run" in text
    assert "Component default/app, previewed with your login" in text
    assert "the rollback would finish" in text


@pytest.mark.quick
@pytest.mark.prune_automatic
async def test_a_team_member_previews_as_the_service_account(cluster, user) -> None:
    await user.apply(binding("deployer", "default", "admin"))
    await upgrade(user, (role_text("reader", "get"),), (role_text("reader", "list"),), serviceAccountName="deployer")
    text = await preview(await commands_of(cluster, "edit", EDIT_COMPONENTS, may_impersonate=True))
    assert [change for change in CHANGES if change not in text] == []
    assert "Component default/app, as ServiceAccount deployer" in text
    assert "change Role default/reader" in text
    assert "not checked" not in text


@pytest.mark.core
async def test_a_missing_permission_of_the_service_account_stops_the_rollback(cluster, user) -> None:
    await user.apply(binding("deployer", "default", "admin"))
    await upgrade(user, serviceAccountName="deployer")
    await user.delete("RoleBinding", "deployer")
    text = await preview(Commands(user, fake_host()))
    assert "Would stop in the state Error" in text
    assert "the rollback would not finish" in text


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_objects_that_the_user_may_not_read_are_unknown_and_do_not_prevent_the_rollback(cluster, user) -> None:
    same = role_text("same", "get")
    old = same, role_text("changed", "get"), role_text("dropped", "get")
    await upgrade(user, old, (same, role_text("changed", "list"), role_text("added", "get")))
    kubectl = await commands_of(cluster, "edit", EDIT_COMPONENTS)
    text = await preview(kubectl)
    assert [change for change in CHANGES if change not in text] == []
    assert "Cannot be predicted: Component default/app" in text
    assert "you cannot read: Role default/added, Role default/changed, Role default/dropped " in text
    assert "Role default/same" not in text
    assert "create Role" not in text
    assert "the rollback cannot be fully predicted" in text
    await kubectl("component rollback app")
    assert await config_map_text(user) == "old"


@pytest.mark.core
async def test_a_child_whose_objects_the_user_may_not_read_is_unknown(cluster, user) -> None:
    def child(verb: str) -> tuple[str, ...]:
        return yaml.safe_dump(blueprint("child", role_text("reader", verb))), yaml.safe_dump(component("child"))

    await upgrade(user, child("get"), child("list"))
    text = await preview(await commands_of(cluster, "edit", EDIT_COMPONENTS))
    assert "Cannot be predicted: Component default/child" in text
    assert "Would stop" not in text


@pytest.mark.quick
@pytest.mark.prune_automatic
async def test_without_access_to_the_other_cluster_the_preview_still_warns_of_an_empty_volume(cluster, user) -> None:
    cluster.net.hosts["far.test"] = KubernetesApi(cluster.clock, seeded_random(2)).app
    await user.apply(secret("far", value=kubeconfig("http://far.test")))
    await upgrade(user, kubeConfig={"secretRef": {"name": "far"}})
    kubectl = await commands_of(cluster, "view", READ_COMPONENTS, read_secrets_except("far", await user.list_secrets()))
    text = await preview(kubectl)
    assert "Comes back without its data: PersistentVolumeClaim default/old Cannot be predicted: Component" in text
    assert "also has PersistentVolumeClaim default/old: if it is created again, it comes back EMPTY" in text


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_the_preview_needs_neither_the_source_nor_a_dependency_nor_the_end_of_a_suspension(cluster, user) -> None:
    await user.apply(blueprint("base", config_map("base")), component("base"))
    await upgrade(user, dependencies=[{"name": "base"}])
    await user.patch("Component", "base", {"spec": {"sourceRef": {"blueprint": {"name": "absent"}}}})
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.until_status("Pending/Suspended")
    kubectl = await commands_of(cluster, "edit", rule("components", "get", "core.cs.sap.com"))
    text = await preview(kubectl)
    assert [change for change in CHANGES if change not in text] == []
    assert "the rollback would finish" in text


@pytest.mark.quick
@pytest.mark.parametrize("ready_after", ["0s", "never"])
async def test_the_preview_hides_the_secret_values_of_both_versions(user, ready_after) -> None:
    await user.apply(secret("values", values="word: the-first-word"))
    page = config_map("a", text="{{ .word }}")
    await user.install(page, valuesFrom=[{"name": "values"}], **HISTORY)
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.apply(secret("values", values="word: the-second-word"))
    await user.set_manifests(page, deployment("web", ready_after=ready_after))
    await user.patch("Component", "app", {"spec": {"suspend": None}})
    await user.until_live("ConfigMap", "a", lambda live: "second" in live["data"]["text"])
    await user.clock.sleep(5)
    text = await preview(Commands(user, fake_host()))
    assert "change ConfigMap default/a" in text
    assert "-word" not in text


@pytest.mark.core
async def test_a_read_only_user_sees_that_a_shared_crd_is_kept(cluster, user) -> None:
    await upgrade(user, new=(crd_manifest("example.org", "Gadget"),))
    await user.annotate("CustomResourceDefinition", "gadgets.example.org", {f"{SHARED_WITH_PREFIX}x": "c/default/x"})
    await user.apply(role("anna", "", rule("*", "get list", "*")), binding("anna", "", "anna", kind="User"))
    text = await preview(await commands_of(cluster, "view", READ_COMPONENTS))
    assert "orphan CustomResourceDefinition gadgets.example.org (is kept for another Component)" in text
    assert "the rollback would finish" in text


@pytest.mark.quick
async def test_a_refusal_that_is_not_about_permissions_stops_the_rollback(cluster, user) -> None:
    await upgrade(user)
    kubectl = await commands_of(cluster, "edit", EDIT_COMPONENTS)
    inject(cluster.net, "anna.test", respond_with_status(422, "Invalid"), matching("PATCH", "/configmaps/a"))
    text = await preview(kubectl)
    assert "Would stop in the state Error: Cannot update ConfigMap default/a" in text
    assert "the manifests no longer have" in text


@pytest.mark.core
async def test_a_rollback_is_requested_although_this_machine_cannot_make_a_plan(user) -> None:
    await upgrade(user)
    kubectl = Commands(user, fake_host(environ={"COMPONENT_PRUNE": "wrong"}))
    assert "makes changes that cannot be shown" in await preview(kubectl)
    await kubectl("component rollback app")
    assert await config_map_text(user) == "old"


@pytest.mark.core
@pytest.mark.parametrize(
    ("method", "path"), [("DELETE", "/configmaps/added"), ("PATCH", "/customresourcedefinitions/gadgets")]
)
async def test_a_removal_that_admission_refuses_is_not_shown_as_done(cluster, user, method, path) -> None:
    await upgrade(user, new=(crd_manifest("example.org", "Gadget"),))
    await user.annotate("CustomResourceDefinition", "gadgets.example.org", {f"{SHARED_WITH_PREFIX}x": "c/default/x"})
    inject(cluster.net, KUBE, respond_with_status(422, "Invalid"), matching(method, path))
    assert "the rollback would not finish" in await preview(Commands(user, fake_host()))


@pytest.mark.quick
async def test_a_revision_in_the_place_where_helm_takes_it_gets_a_pointer_to_the_option(user) -> None:
    output = await Commands(user).run("component rollback app 2 --dry-run")
    assert "--to-revision 2" in output.stderr

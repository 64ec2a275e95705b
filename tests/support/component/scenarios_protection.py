"""Scenarios in which nothing may be lost, on any API server. Each gets a name for all its objects."""

from __future__ import annotations

import yaml

from hooks.component.model.names import API_VERSION, CONFIRM, DELETE_POLICY, OWNER_ID
from tests.support.component.app import manifest
from tests.support.component.registry import Scenarios
from tests.support.component.user import (
    User,
    blueprint,
    component,
    config_map,
    crd_manifest,
    custom_object,
    operator_annotations,
)
from tests.support.types import MERGE_PATCH_HEADERS, Object

KEEP = {"helm.sh/resource-policy": "keep"}
SCENARIOS = Scenarios()


async def deploy(user: User, name: str, *manifests: str, annotations: Object | None = None, **spec) -> None:
    """Applies a Blueprint and a Component, and waits until it is Ready. `annotations` lack the operator's prefix."""
    item = component(name, **spec)
    item["metadata"]["annotations"] = operator_annotations(annotations or {})
    await user.apply(blueprint(name, *manifests), item)
    await user.until_state("Ready", name)


async def change_manifests(user: User, name: str, *manifests: str, state: str = "Ready", text: str = "") -> str:
    """Replaces the manifests, and waits until the Component shows this state for them."""
    before = (await user.live("Component", name))["status"]["revision"]
    await user.apply(blueprint(name, *manifests))
    return await until_next_revision(user, name, before, state, text)


async def until_next_revision(user: User, name: str, before: int, state: str = "Ready", text: str = "") -> str:
    async def newer() -> bool:
        return (await user.live("Component", name))["status"]["revision"] > before

    await user.until(newer)
    return await user.until_state(state, name, text)


async def delete_with_blueprint(user: User, name: str) -> None:
    for kind in ("Component", "Blueprint"):
        await user.delete_and_wait(kind, name)


async def live_uid(user: User, kind: str, name: str, namespace: str = "default") -> str | None:
    """Returns the UID, or None for an object that is gone or being deleted."""
    meta = (await user.get(kind, name, namespace) or {}).get("metadata", {})
    return None if meta.get("deletionTimestamp") else meta.get("uid")


async def apply_annotations(user: User, kind: str, name: str, annotations: Object) -> None:
    await user.apply(
        {
            "apiVersion": (await user.live(kind, name))["apiVersion"],
            "kind": kind,
            "metadata": {"name": name, "annotations": annotations},
        }
    )


async def patch_component(user: User, name: str, patch: Object) -> None:
    path = f"/apis/{API_VERSION}/namespaces/default/components/{name}"
    assert (await user.client.patch(path, json=patch, headers=MERGE_PATCH_HEADERS)).is_success


def namespace(name: str, label: str = "a", **annotations) -> str:
    body = yaml.safe_load(manifest("Namespace", name, **annotations))
    body["metadata"]["labels"] = {"version": label}
    return yaml.safe_dump(body)


@SCENARIOS.add
async def orphan_while_suspended(user: User, name: str) -> None:
    """`deletePolicy: Orphan` counts although the Component is suspended. An object's own policy overrides it."""
    await deploy(user, name, config_map(name), config_map(f"{name}-own", delete_policy="delete"))
    await patch_component(user, name, {"spec": {"deletePolicy": "Orphan", "suspend": True}})
    await delete_with_blueprint(user, name)
    assert await live_uid(user, "ConfigMap", name)
    assert not await live_uid(user, "ConfigMap", f"{name}-own")


@SCENARIOS.add
async def orphan_with_another_path(user: User, name: str) -> None:
    """`deletePolicy: Orphan` also keeps the objects that the same edit drops."""
    files = {"a/x.yaml": config_map(f"{name}-a"), "b/x.yaml": config_map(f"{name}-b")}
    await user.apply(blueprint(name) | {"spec": {"files": files}}, component(name, path="a"))
    await user.until_state("Ready", name)
    await user.apply(component(name, path="b", deletePolicy="Orphan"))
    await user.until_state("Ready", name)
    await delete_with_blueprint(user, name)
    assert await live_uid(user, "ConfigMap", f"{name}-a")


@SCENARIOS.add
async def live_annotations(user: User, name: str) -> None:
    """An annotation that was set on the live object keeps it, even if the policy is misspelt."""
    annotations_by_suffix = {
        "helm": KEEP,
        "ours": {DELETE_POLICY: "orphan"},
        "typo": {DELETE_POLICY: "orphn"},
        "none": {},
    }
    await deploy(user, name, config_map(name), *(config_map(f"{name}-{suffix}") for suffix in annotations_by_suffix))
    for suffix, given in annotations_by_suffix.items():
        await apply_annotations(user, "ConfigMap", f"{name}-{suffix}", given)
    await change_manifests(user, name, config_map(name))
    deleted = [suffix for suffix in annotations_by_suffix if not await live_uid(user, "ConfigMap", f"{name}-{suffix}")]
    assert deleted == ["none"]
    await apply_annotations(user, "ConfigMap", name, KEEP)
    await delete_with_blueprint(user, name)
    assert await live_uid(user, "ConfigMap", name)


@SCENARIOS.add
async def live_annotation_outlasts_updates(user: User, name: str) -> None:
    """A keep annotation set with kubectl stays, although these update policies remove kubectl's other fields."""
    policies = ("ssa-override", "replace")
    await deploy(user, name, *(config_map(f"{name}-{item}", update_policy=item) for item in policies))
    for policy in policies:
        path = f"/api/v1/namespaces/default/configmaps/{name}-{policy}?fieldManager=kubectl-annotate"
        body, headers = {"metadata": {"annotations": KEEP}}, MERGE_PATCH_HEADERS
        assert (await user.client.patch(path, json=body, headers=headers)).is_success
    for text in "ab":
        await change_manifests(
            user, name, *(config_map(f"{name}-{item}", text=text, update_policy=item) for item in policies)
        )
    await delete_with_blueprint(user, name)
    assert [(await user.live("ConfigMap", f"{name}-{item}"))["data"] for item in policies] == [{"text": "b"}] * 2


@SCENARIOS.add
async def kept_is_not_purged(user: User, name: str) -> None:
    await deploy(
        user, name, config_map(name, purge_order=0, delete_policy="orphan"), config_map(f"{name}-b", purge_order=0)
    )
    assert await live_uid(user, "ConfigMap", name)
    assert not await live_uid(user, "ConfigMap", f"{name}-b")
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def cascade_orphan(user: User, name: str) -> None:
    """`kubectl delete --cascade=orphan` keeps even an object whose own policy is `delete`."""
    await deploy(user, name, config_map(name, delete_policy="delete"))
    lease = f"component-{await live_uid(user, 'Component', name)}"
    path = f"/apis/{API_VERSION}/namespaces/default/components/{name}"
    assert (await user.client.request("DELETE", path, json={"propagationPolicy": "Orphan"})).is_success
    await user.until_gone("Component", name, within=120)
    assert await live_uid(user, "ConfigMap", name)
    assert await user.get("Lease", lease) is None
    await user.delete("Blueprint", name)


@SCENARIOS.add
async def namespace_with_others(user: User, name: str) -> None:
    """A Namespace is kept while it contains an object of another Component."""
    await deploy(user, name, namespace(name))
    await deploy(user, f"{name}-guest", config_map("data", name))
    await delete_with_blueprint(user, name)
    assert await live_uid(user, "Namespace", name)
    assert await live_uid(user, "ConfigMap", "data", name)

    async def has_kept_event() -> bool:
        events = await user.events()
        why = f"Namespace {name} is kept, because it contains ConfigMap {name}/data, which belongs to "
        return any(event["reason"] == "Kept" and why in event["message"] for event in events)

    await user.until(has_kept_event)
    await delete_with_blueprint(user, f"{name}-guest")


@SCENARIOS.add
async def namespace_with_kept(user: User, name: str) -> None:
    """A Namespace is kept for an object in it that was orphaned earlier, or that has a keep annotation."""
    spaces = namespace(name), namespace(f"{name}-b")
    await deploy(user, name, *spaces, config_map("data", f"{name}-b"), deletePolicy="Orphan")
    await change_manifests(user, name, *spaces)
    await user.apply(component(name))
    await user.until_state("Ready", name)
    await user.apply(
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "data", "namespace": name, "annotations": KEEP}}
    )
    await delete_with_blueprint(user, name)
    assert await live_uid(user, "Namespace", name)
    assert await live_uid(user, "Namespace", f"{name}-b")


@SCENARIOS.add
async def namespace_from_before(user: User, name: str) -> None:
    """A Namespace that existed before its manifest is kept, unless the manifest has the policy `delete`."""
    await deploy(user, name, config_map(name))
    await user.apply(namespace(name), namespace(f"{name}-given"))
    await change_manifests(
        user, name, namespace(name), namespace(f"{name}-given", delete_policy="delete"), namespace(f"{name}-new")
    )
    await delete_with_blueprint(user, name)
    assert [end for end in ("", "-given", "-new") if await live_uid(user, "Namespace", name + end)] == [""]


@SCENARIOS.add
async def unserved_definition(user: User, name: str) -> None:
    """A CRD that serves no version is not deleted, because its instances cannot be listed."""
    group, kind = f"{name}.example", "Relic"
    await deploy(user, name, crd_manifest(group, kind))
    await user.until_served(kind)
    await user.apply(custom_object(group, "theirs", kind))
    await change_manifests(user, name, crd_manifest(group, kind).replace("served: true", "served: false"))

    async def hidden() -> bool:
        return (await user.client.get(f"/apis/{group}/v1")).status_code == 404

    await user.until(hidden)
    await user.delete("Component", name)
    await user.until_state("Deleting", name, "does not serve its kind")
    assert await live_uid(user, "CustomResourceDefinition", f"relics.{group}")
    await apply_annotations(user, "CustomResourceDefinition", f"relics.{group}", {DELETE_POLICY: "orphan"})
    await user.until_gone("Component", name)
    assert await live_uid(user, "CustomResourceDefinition", f"relics.{group}")
    await user.delete("Blueprint", name)


@SCENARIOS.add
async def recreate_spares(user: User, name: str) -> None:
    """`updatePolicy: Recreate` updates a Namespace and kept objects in place, also if the same edit makes one kept."""

    def manifests(version: str, **later_annotations) -> list[str]:
        return [
            namespace(name, version),
            config_map("kept", name, version, delete_policy="orphan-on-delete"),
            config_map("later", name, version, **later_annotations),
            config_map("hook", name, version, update_policy="recreate", delete_policy="orphan"),
            config_map("plain", name, version),
        ]

    async def uids() -> Object:
        found = {item: await live_uid(user, "ConfigMap", item, name) for item in ("kept", "later", "hook", "plain")}
        return found | {"namespace": await live_uid(user, "Namespace", name)}

    await deploy(user, name, *manifests("a"), updatePolicy="Recreate")
    before = await uids()
    await change_manifests(user, name, *manifests("b", delete_policy="orphan"))
    assert [key for key, now in (await uids()).items() if now != before[key]] == ["plain"]
    assert (await user.live("ConfigMap", "kept", name))["data"] == {"text": "b"}
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def recreate_a_namespace(user: User, name: str) -> None:
    """A Namespace with objects in it is not re-created, even if its own annotation asks for that."""
    await deploy(user, name, namespace(name, update_policy="recreate"), config_map("data", name))
    before = await live_uid(user, "ConfigMap", "data", name)
    changed = namespace(name, "b", update_policy="recreate")
    await change_manifests(
        user, name, changed, config_map("data", name), state="Error", text=f"Namespace {name} is kept"
    )
    assert await live_uid(user, "ConfigMap", "data", name) == before
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def misspelt_field(user: User, name: str) -> None:
    """Neither a replacement nor a re-creation empties the object."""
    for policy in ("replace", "recreate"):
        await deploy(user, name, config_map(name, update_policy=policy))
        before = await user.live("ConfigMap", name)
        await change_manifests(
            user, name, config_map(name, update_policy=policy).replace("\ndata:", "\ndta:"), state="Error", text="dta"
        )
        assert await user.live("ConfigMap", name) == before
        await delete_with_blueprint(user, name)


async def _move(user: User, name: str, old_owner_first: bool) -> None:
    """Moves a ConfigMap to another Component. `old_owner_first` says which of the two is edited first."""
    old_owner, new_owner = f"{name}-from", f"{name}-to"
    await deploy(user, old_owner, config_map(name), config_map(old_owner))
    await deploy(user, new_owner, config_map(new_owner))
    before = await live_uid(user, "ConfigMap", name)
    moved_placeholder = manifest("ConfigMap", name, moved="true")
    if old_owner_first:
        await change_manifests(user, old_owner, moved_placeholder, config_map(old_owner))
        assert (await user.live("ConfigMap", name))["data"] == {"text": "hello"}
        await change_manifests(user, new_owner, config_map(name), config_map(new_owner))
    else:
        await change_manifests(user, new_owner, config_map(name), config_map(new_owner), state="Error", text="/moved")
        await change_manifests(user, old_owner, moved_placeholder, config_map(old_owner))
        await user.until_state("Ready", new_owner)
    await change_manifests(user, old_owner, config_map(old_owner))
    await delete_with_blueprint(user, old_owner)
    meta = (await user.live("ConfigMap", name))["metadata"]
    assert (meta["uid"], meta["annotations"][OWNER_ID].rpartition("/")[2]) == (before, new_owner)
    await delete_with_blueprint(user, new_owner)
    assert await user.get("ConfigMap", name) is None


@SCENARIOS.add
async def move_old_first(user: User, name: str) -> None:
    await _move(user, name, old_owner_first=True)


@SCENARIOS.add
async def move_new_first(user: User, name: str) -> None:
    await _move(user, name, old_owner_first=False)


@SCENARIOS.add
async def owner_is_gone(user: User, name: str) -> None:
    """The message about an orphaned object says that its owner no longer exists."""
    await deploy(user, f"{name}-old", config_map(name), deletePolicy="Orphan")
    await delete_with_blueprint(user, f"{name}-old")
    await user.apply(blueprint(name, config_map(name)), component(name))
    await user.until_state("Error", name, f"Component default/{name}-old no longer exists")
    await delete_with_blueprint(user, name)


async def _list_vaults(user: User, group: str) -> set[str]:
    return {item["metadata"]["name"] for item in (await user.client.get(f"/apis/{group}/v1/vaults")).json()["items"]}


@SCENARIOS.add
async def consent(user: User, name: str) -> None:
    """Data waits for a confirmation, while other objects are pruned, also a Namespace and a CRD without data."""
    group, vaults = f"{name}.example", [f"{name}-a", f"{name}-b"]
    await user.install_crd(crd_manifest(group, "Vault", kind_description='{"data": true}'))
    without_data = [config_map("plain", name), namespace(name), crd_manifest(group, "Treasure")]
    await deploy(user, name, config_map(name), *without_data, *(custom_object(group, each, "Vault") for each in vaults))
    message = await change_manifests(user, name, config_map(name, text="new"), text="need your confirmation")
    assert await user.get("ConfigMap", "plain", name) is None
    assert (await user.live("ConfigMap", name))["data"] == {"text": "new"}
    tokens = sorted((await user.live("Component", name))["status"]["unconfirmed"])  # each is KIND/NAME@END_OF_UID
    assert all(token in message for token in tokens)
    assert [token.partition("@")[0] for token in tokens] == [f"Vault/default/{each}" for each in vaults]

    async def confirm(*given: str) -> str:
        before = (await user.live("Component", name))["status"]["revision"]
        await patch_component(user, name, {"metadata": {"annotations": {CONFIRM: ",".join(given)}}})
        return await until_next_revision(user, name, before)

    # The first token has a wrong UID, so only the second object is confirmed.
    assert f"{tokens[0]}`" in await confirm(tokens[1], tokens[0].partition("@")[0] + "@12345678")
    assert await _list_vaults(user, group) >= {vaults[0]}
    assert await confirm(*tokens) == "All objects are ready (1)"
    assert not await _list_vaults(user, group)
    assert not await live_uid(user, "Namespace", name)
    assert not await live_uid(user, "CustomResourceDefinition", f"treasures.{group}")
    await delete_with_blueprint(user, name)

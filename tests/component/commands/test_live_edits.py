"""`why`, `tree`, `plan`, `reconcile` and the Events show what somebody has edited in a Component's objects."""

from __future__ import annotations

import asyncio
import json
import re
from base64 import b64encode

import pytest
import yaml

from hooks.component.model.names import DRIFT
from tests.component.commands.edits import HISTORY, in_one_line
from tests.support.component.app import AppUser, deployment
from tests.support.component.commands import Commands
from tests.support.component.faults import refuse
from tests.support.component.plans import plan
from tests.support.component.rollbacks import config_map_text, deploy_versions, until_rolled_back, version_manifests
from tests.support.component.upgrades import autoscaler, changed_database, database_stateful_set
from tests.support.component.user import User, blueprint, config_map, secret
from tests.support.types import Object

WEB_PATH = "/apis/apps/v1/namespaces/default/deployments/web"
IMAGE_FIELD = "spec.template.spec.containers[main].image"


def as_manager(user: AppUser, manager: str) -> User:  # a client that writes as this field manager
    return User(user.client, user.clock, manager=manager)


async def set_image(user: AppUser, image: str = "example.org/hotfix") -> None:
    change = [{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": image}]
    headers = {"Content-Type": "application/json-patch+json"}
    response = await user.client.patch(WEB_PATH, json=change, headers=headers, params={"fieldManager": "kubectl-set"})
    response.raise_for_status()
    await asyncio.sleep(15)


async def live_edits(kubectl: Commands) -> Object:
    return json.loads(await kubectl("component why app -o json"))["objects"][0]["liveEdits"]


async def will_be_reverted(kubectl: Commands) -> dict[str, bool | None]:
    """Returns for each edited field, as `OBJECT FIELD`, whether the operator will revert it."""
    edits = (await live_edits(kubectl))["edits"]
    return {f"{edit['name']} {field['field']}": edit["reverted"] for edit in edits for field in edit["fields"]}


async def repair_events(user: AppUser) -> list[str]:
    await asyncio.sleep(2)
    return sorted(await user.event_messages(reason="EditReverted") + await user.event_messages(reason="Recreated"))


@pytest.mark.core
async def test_every_command_shows_the_edited_fields_but_not_their_values(user) -> None:
    kubectl, login = Commands(user), yaml.safe_dump(secret("login", password="first-password", user="someone"))
    await user.install(deployment("web", ready_after="1s"), login, **HISTORY)
    assert await live_edits(kubectl) == {"edits": [], "unknown": [], "advice": [], "remedies": []}
    await set_image(user)
    edited_password = b64encode(b"typed-password").decode()
    await as_manager(user, "kubectl-edit").patch(
        "Secret", "login", {"data": {"password": edited_password, "user": None}}
    )
    planned = await plan(user, await user.live("Component", "app"))
    assert json.loads(planned.json)["hasChanges"]
    why, tree = await kubectl("component why app"), await kubectl("component tree")
    outputs = [planned.text, why, tree]
    for text in map(in_one_line, outputs):
        assert (
            f"Deployment default/web was edited: kubectl-set changed {IMAGE_FIELD}. It will be reverted in 60 m" in text
        )
        assert "kubectl-edit changed data.password; somebody removed data.user." in text
        assert re.search("To revert now, run:? `?kubectl component reconcile app -n default", text)
        assert "No action is needed" not in text
    assert "Deployment/web Ready True Edited" in in_one_line(tree)
    reconciled, events = await kubectl("component reconcile app"), await repair_events(user)
    outputs += [planned.json, reconciled, *events]
    assert f"Reverted in Deployment default/web: kubectl-set changed {IMAGE_FIELD}" in reconciled
    assert [text.removeprefix("Applied the manifest of ") for text in events] == [
        f"Deployment default/web over these edits: kubectl-set changed {IMAGE_FIELD}",
        "Secret default/login over these edits: kubectl-edit changed data.password; somebody removed data.user",
    ]
    assert not [word for word in ("-password", edited_password, "hotfix") if word in "".join(outputs)]
    assert "No action is needed" in await kubectl("component why app")


@pytest.mark.core
async def test_an_event_explains_why_a_rollout_undo_has_not_lasted(user) -> None:
    def version(takes: str) -> tuple[str, str]:  # in an upgrade, `web` has to wait for its wave
        return deployment("db", ready_after=takes), deployment("web", ready_after=takes, apply_order=1)

    await user.install(*version("1s"), **HISTORY)
    earlier = (await user.live("Deployment", "web"))["metadata"]["annotations"]
    await user.set_manifests(*version("2s"))
    await user.until_ready(revision=2)
    assert await repair_events(user) == []
    # kubectl copies the annotations of the earlier ReplicaSet, which include the operator's digest.
    await as_manager(user, "kubectl").patch("Deployment", "web", {"metadata": {"annotations": earlier}})
    await asyncio.sleep(15)
    [event] = await repair_events(user)
    assert "Deployment default/web over an earlier version" in event


@pytest.mark.core
async def test_the_advised_reconcile_reverts_an_edit_in_spite_of_a_template_error(user) -> None:
    await user.install(deployment("web", ready_after="1s"))
    await user.set_manifests("{{ broken")
    await user.until_status("Error")
    await set_image(user)
    kubectl = Commands(user)
    found = await live_edits(kubectl)
    assert ("It will be reverted in" in found["edits"][0]["message"], "reconcile" in str(found["advice"])) == (
        True,
        True,
    )
    await kubectl.run("component reconcile app --no-wait")
    await asyncio.sleep(5)
    assert (await live_edits(kubectl))["edits"] == []


@pytest.mark.core
async def test_why_does_not_advise_a_reconcile_if_the_running_revision_is_not_stored(cluster, user) -> None:
    refuse(cluster, "POST", "/default/secrets$")
    await user.install(deployment("web", ready_after="1s"))
    await user.set_manifests("{{ broken")
    await user.until_status("Error")
    await set_image(user)
    found = await live_edits(Commands(user))
    assert found["edits"][0]["message"].endswith("reverted when the Component can apply its source again.")
    assert "reconcile" not in str(found["advice"])


@pytest.mark.parametrize("policy", ["SsaOverride", "SsaMerge", "Replace"])
async def test_why_predicts_which_edits_the_next_reapply_reverts(user, policy) -> None:
    kubectl, names = Commands(user), ("changed", "added", "other-tool", "ignored", "controlled", "same")
    ignored = [{"name": "ignored", "paths": ["/data/*"]}]
    manifests = (*map(config_map, names), config_map("once", reconcile_policy="once"))
    await user.install(*manifests, ignoreFields=ignored, updatePolicy=policy, **HISTORY)
    added_by = {"added": "kubectl-edit", "other-tool": "lens"}  # these get a new key, the others a changed text
    for name in ("changed", "added", "other-tool", "ignored", "once", "same"):
        change = {"data": {"more" if name in added_by else "text": "edited"}}
        await as_manager(user, added_by.get(name, "kubectl-patch")).patch("ConfigMap", name, change)
    await as_manager(user, "kubectl-patch").patch("ConfigMap", "same", {"data": {"text": "hello"}})  # as it was
    # The name of this field manager marks it as a controller, so its change is not reported as an edit.
    await as_manager(user, "ca-injector").patch("ConfigMap", "controlled", {"data": {"text": "filled in"}})
    predicted = await will_be_reverted(kubectl)
    assert sorted(name.split()[0] for name in predicted) == ["added", "changed", "ignored", "once", "other-tool"]
    await asyncio.sleep(3500)  # just under the reapply interval of one hour
    assert await config_map_text(user, "changed") == "edited"
    await asyncio.sleep(800)  # until the next reapply has happened
    for field, reverted in predicted.items():
        data = (await user.live("ConfigMap", field.split()[0]))["data"]
        assert reverted == ("edited" not in data.values()), field


async def test_a_suspended_component_keeps_edits_and_deletions_until_it_is_resumed(user) -> None:
    kubectl = Commands(user)
    await user.install(config_map("a"), config_map("b"))
    await kubectl("component suspend app")
    await as_manager(user, "kubectl-edit").patch("ConfigMap", "a", {"data": {"text": "edited"}})
    await user.delete("ConfigMap", "b")
    text = in_one_line(await kubectl("component why app"))
    assert "kubectl-edit changed data.text. It is not reverted while the Component is suspended." in text
    assert "ConfigMap default/b was deleted. It is not created again while" in text
    assert (text.count("kubectl component resume"), "reconcile" in text) == (1, False)
    await kubectl("component resume app")
    _reverted_edit, recreation = await repair_events(user)
    assert recreation == "ConfigMap default/b had been deleted, and was created again"


async def test_edits_are_reported_as_unknown_without_permission_to_read(user) -> None:
    kubectl = Commands(user)
    await user.install(config_map("a"), yaml.safe_dump(secret("login", password="first")), **HISTORY)
    await as_manager(user, "kubectl-edit").patch("ConfigMap", "a", {"data": {"text": "edited"}})
    kubectl.forbidden = ("/secrets",)  # requests whose path contains this text get a 403
    assert await will_be_reverted(kubectl) == {"a data.text": True}
    assert (await live_edits(kubectl))["unknown"] == [
        "Live edits are unknown (no permission to read): Secret default/login.",
        "Whether somebody removed a field is unknown, because revision 1 cannot be read from its Secret.",
    ]
    kubectl.forbidden = ("/configmaps",)
    assert "No action is needed" not in await kubectl("component why app")
    assert "unknown for objects of these Components: default/app" in await kubectl("component tree")


async def test_an_edit_that_a_program_repeats_causes_one_event(user) -> None:
    await user.deploy(config_map("a"))
    await user.annotate("Component", "app", {DRIFT: "correct"})  # reverts edits without waiting for a reapply
    await user.until_status("Ready")
    for _ in range(3):
        await as_manager(user, "script").patch("ConfigMap", "a", {"data": {"text": "edited"}})
        await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "hello")
    assert len(await repair_events(user)) == 1


async def test_after_an_automatic_rollback_the_advice_for_an_edit_does_not_deploy_the_failed_version(user) -> None:
    await deploy_versions(user, count=1)  # the ConfigMap `a` and the Deployment `web`, among others
    await user.set_manifests(*version_manifests("2", takes="never"))
    await until_rolled_back(user)
    assert await repair_events(user) == []
    await set_image(user)
    text = await Commands(user)("component why app")
    assert (f"changed {IMAGE_FIELD}" in in_one_line(text), text.count("reconcile")) == (True, 1)
    assert "To try the same version again" in in_one_line(text)


async def test_scaling_by_hand_is_reverted_unless_an_autoscaler_decides(user) -> None:
    kubectl = Commands(user)
    await user.install(deployment("web", ready_after="1s"), **HISTORY)
    for replicas, reverted in ((3, True), (4, False)):
        await user.patch("Deployment", "web", {"spec": {"replicas": replicas}})
        assert await will_be_reverted(kubectl) == {"web spec.replicas": reverted}
        await kubectl("component reconcile app")
        assert (await user.live("Deployment", "web"))["spec"]["replicas"] == (1 if reverted else replicas)
        await user.apply(autoscaler("web"))


async def test_replicas_that_are_kept_for_their_volumes_are_not_called_reverted(user) -> None:
    kubectl = Commands(user)
    await user.install(
        database_stateful_set(replicas=1, persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"}), **HISTORY
    )
    await as_manager(user, "kubectl").patch("StatefulSet", "db", {"spec": {"replicas": 5}})
    predicted, text = await will_be_reverted(kubectl), await kubectl("component reconcile app")
    assert ("keeps its 5 replicas" in in_one_line(text), "Reverted" in text) == (True, False)
    assert (predicted, await repair_events(user)) == ({"db spec.replicas": False}, [])


@pytest.mark.parametrize("cause", ["refused", "too small", "paused"])
async def test_a_proposed_change_that_would_not_be_applied_is_not_reported_as_an_edit(user, cause) -> None:
    await user.install(database_stateful_set())
    if cause == "paused":
        pause = {"metadata": {"annotations": {"kustomize.toolkit.fluxcd.io/reconcile": "disabled"}}}
        await as_manager(user, "flux-controller").patch("StatefulSet", "db", pause)
    # The proposal adds a label to the immutable selector. "too small" also shrinks the volume.
    proposed = changed_database(database_stateful_set("1Mi" if cause == "too small" else "1Gi"), {"tier": "data"})
    output = await plan(user, blueprint("app", proposed))  # `code` is the command's exit code
    assert (output.code, output.says("was edited")) == (int(cause != "paused"), False), output.text


@pytest.mark.core
async def test_a_request_of_the_command_flux_is_no_edit(user) -> None:
    kubectl, flux = Commands(user), as_manager(user, "flux")
    await user.install(config_map("a"), **HISTORY)
    await asyncio.sleep(5)
    await flux.annotate("ConfigMap", "a", {"reconcile.fluxcd.io/requestedAt": "2026-07-01T08:00:00Z"})
    assert await will_be_reverted(kubectl) == {}
    await flux.annotate("ConfigMap", "a", {"note": "by hand"})
    assert list(await will_be_reverted(kubectl)) == ["a metadata.annotations.note"]

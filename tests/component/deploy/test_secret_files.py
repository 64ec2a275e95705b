"""Tests that `deploy` stores sensitive files in a Secret instead of the Blueprint."""

from __future__ import annotations

import asyncio
from base64 import b64decode

import pytest
import yaml

from hooks.cli.bundles.bundle import PackedFiles, build_bundle
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.names import API_VERSION, ROLLBACK
from hooks.component.sources.blueprints import decode_files
from tests.support.component.deploying import deploy
from tests.support.component.plans import plan
from tests.support.component.user import component, config_map, secret

FILES_SECRET = "blueprint-files-app"
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def files_with(password, **more):
    """Returns the files to deploy: a ConfigMap, and the Secret `db` with this password."""
    manifest = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"password": password}}
    texts = {"a.yaml": config_map("a"), "db.yaml": yaml.safe_dump(manifest), **more}
    return PackedFiles("files", {name: text.encode() for name, text in texts.items()})


async def live_password(user):
    return b64decode((await user.live("Secret", "db"))["data"]["password"]).decode()


async def text_readable_by_viewers(user):
    """Returns all that the ClusterRole `view` can read of the source and the Component."""
    kinds = ("blueprints", "blueprintversions", "components")
    return "".join([(await user.client.get(f"/apis/{API_VERSION}/{kind}")).text for kind in kinds])


@pytest.mark.core
async def test_files_move_into_the_secret_stay_there_and_move_back_only_on_request(user, capsys):
    assert await deploy(user, files_with("first-made-up"), "--history", "3", "--no-secret-files") == 0  # the exit code
    assert "warning: db.yaml contains a Secret with unencrypted data" in capsys.readouterr().err
    await user.annotate("Blueprint", "app", {LAST_APPLIED: "first-made-up"})  # as `kubectl apply` leaves it
    before = (await user.live("Secret", "db"))["metadata"]["resourceVersion"]
    assert await deploy(user, files_with("first-made-up")) == 0
    assert (await user.live("Secret", "db"))["metadata"]["resourceVersion"] == before
    assert await deploy(user, files_with("second-made-up")) == 0
    assert (await live_password(user), "warning" in capsys.readouterr().err) == ("second-made-up", False)
    await asyncio.sleep(130)  # unused BlueprintVersions are deleted after a grace period of a minute
    assert "made-up" not in await text_readable_by_viewers(user)
    await user.annotate("Component", "app", {ROLLBACK: "1"})  # requests a rollback to revision 1
    await user.until_status("Pending/RolledBack")
    assert await live_password(user) == "first-made-up"
    assert await deploy(user, files_with("third-made-up"), "--no-secret-files") == 0
    assert (await live_password(user), await user.get("Secret", FILES_SECRET)) == ("third-made-up", None)


@pytest.mark.core
async def test_nothing_is_pruned_if_the_secret_with_the_files_is_missing_or_does_not_match(user):
    await deploy(user, files_with("made-up"))
    await user.patch("Component", "app", {"spec": {"digest": None, "requeueInterval": "5s"}})  # unpins the files
    kept = await user.live("Secret", FILES_SECRET)
    await user.patch("Secret", FILES_SECRET, {"data": {"files": "e30="}})  # `{}` in base64
    await user.until_status("Pending", "does not match spec.secretFilesDigest")
    await user.delete("Secret", FILES_SECRET)
    await user.until_status(
        "Pending", f"Secret default/{FILES_SECRET} with files of Blueprint default/app does not exist"
    )
    await user.apply(secret(FILES_SECRET) | {"data": kept["data"]})
    await user.until_status("Error", "does not have the type")
    assert await deploy(user, files_with("another")) == 1, "it replaces no foreign Secret"
    # An older CRD or operator does not know secretFilesDigest. An invalid path in spec.files then prevents a prune.
    assert "not a valid path" in decode_files(
        BlueprintSpec(files=(await user.live("Blueprint", "app"))["spec"]["files"])
    )
    await user.patch("Blueprint", "app", {"spec": {"secretFilesDigest": None}})
    await user.until_status("Error", "needs an operator that knows spec.secretFilesDigest")
    assert await live_password(user) == "made-up"


async def test_another_namespace_cannot_use_the_secret_and_it_is_deleted_with_the_blueprint(user):
    await deploy(user, files_with("made-up"))
    other = component("other", sourceRef={"blueprint": {"name": "app", "namespace": "default"}})
    other["metadata"]["namespace"] = "blue"
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "blue"}}, other)
    await asyncio.sleep(5)
    status = (await user.live("Component", "other", namespace="blue"))["status"]
    assert "only Components in its Namespace may use" in status["conditions"][0]["message"]
    assert await user.get("Secret", "db", namespace="blue") is None
    await user.delete("Component", "other", namespace="blue")
    await user.remove()
    await user.until_gone("Secret", FILES_SECRET)


async def test_neither_a_plan_nor_a_message_shows_the_content_of_secret_files(user):
    bundle = build_bundle("app", files_with("made-up"), values={}, secret_paths=["db.yaml"])
    output = await plan(user, bundle.secret(namespace=None), *bundle.objects(namespace=None))
    assert (output.verbs, "made-up" in output.text) == ({"a": "create", "db": "create"}, False)  # planned actions
    failing = {".env": "TOKEN=made-up-token", "b.yaml": '{{ fail (readFile ".env" | toString) }}'}
    assert await deploy(user, files_with("made-up", **failing)) == 1
    assert "(hidden)" in await user.message()
    assert "made-up" not in await text_readable_by_viewers(user)


@pytest.mark.core
async def test_a_plan_shows_the_other_settings_of_a_kustomization_with_literals(user):
    def packed(color):
        generator = "secretGenerator:\n- name: db\n  literals:\n  - password=made-up\n"
        text = f"resources: [a.yaml]\ncommonAnnotations: {{color: {color}}}\n{generator}"
        return PackedFiles("files", {"a.yaml": config_map("a").encode(), "kustomization.yaml": text.encode()})

    await deploy(user, packed("blue"))
    assert "made-up" not in await text_readable_by_viewers(user)
    bundle = build_bundle("app", packed("green"), values={}, secret_paths=["kustomization.yaml"])
    assert (await plan(user, bundle.secret(namespace=None), *bundle.objects(namespace=None))).says("blue → green")

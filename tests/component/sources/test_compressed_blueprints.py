"""Tests Blueprints whose files fit into etcd only as a compressed archive.

Beside an archive, `spec.files` has the invalid path `GUARD_PATH`, so that an older operator refuses the Blueprint.
"""

from __future__ import annotations

import asyncio
from base64 import b64encode
from datetime import timedelta

import pytest
import yaml

from hooks.cli.bundles.apply import apply_bundle, read_live
from hooks.cli.bundles.bundle import PackedFiles, build_bundle
from hooks.cli.commands.deploy.waiting import wait_for_component
from hooks.cli.connection.cluster import CommandClient
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.sources import blueprints
from hooks.component.sources.blueprint_archive import GUARD_PATH, STILL_UNPACKING  # the latter asks for a retry
from hooks.component.sources.unpacker import Unpacker
from tests.support.artifacts import pack
from tests.support.component.commands import Commands
from tests.support.component.rollbacks import config_map_text
from tests.support.component.running import running_user
from tests.support.component.user import config_map
from tests.support.failures import raised_failure
from tests.support.time import LoopClock

LARGE_FILE = {"large.txt": b"<" * 250_000}
"""A file that takes six times its size in etcd, because JSON escapes each `<`."""


def bundle(text, extra_files=LARGE_FILE, secret_paths=()):
    """Returns what `deploy` would apply for the ConfigMap `a` with this text, and for the files in `extra_files`.

    With `literal`, the files are used as they are, and not as templates.
    """
    files = {"a.yaml": config_map("a", text=text).encode(), **extra_files}
    return build_bundle(
        "app", PackedFiles("files", files, literal=True), {}, {"rollback": {"history": 3}}, secret_paths
    )


async def deploy(user, built):
    """Applies a bundle as the command `deploy` does, and returns the text of the ConfigMap `a`."""
    cluster = CommandClient(user.client, user.clock)
    sent = await apply_bundle(
        built, await read_live(built, "default", cluster, templates_chosen=False, notify=print), cluster, print
    )
    exit_code, _ = await wait_for_component(sent, cluster, timedelta(seconds=30))
    assert exit_code == 0
    return await config_map_text(user, "a")


async def read_files(spec):
    """Reads a Blueprint without secret files, which needs no client."""
    return await blueprints.read_all_files("default", "app", spec, "default", None, Unpacker(LoopClock()))


@pytest.mark.core
async def test_a_blueprint_changes_between_plain_files_and_an_archive_and_can_be_rolled_back(user):
    assert await deploy(user, bundle("small", extra_files={})) == "small"
    large = bundle("large")
    assert await deploy(user, large) == "large"
    version = await user.live("BlueprintVersion", f"app--{large.component['digest']}")
    assert version["spec"]["archive"] == large.blueprint["archive"]
    assert await deploy(user, bundle("small again", extra_files={})) == "small again"
    assert list((await user.live("Blueprint", "app"))["spec"]) == ["files"]
    await Commands(user)("component rollback app")
    assert await config_map_text(user, "a") == "large"


async def test_an_archive_is_unpacked_once_for_all_passes_and_components(monkeypatch):
    """The unpacking outlasts the first passes, which neither wait for it nor cancel it."""
    unpacked, run_steps = [], Unpacker._run_steps

    async def unpack_slowly(self, data, *arguments):
        unpacked.append(data)
        await asyncio.sleep(10)
        return await run_steps(self, data, *arguments)

    monkeypatch.setattr(Unpacker, "_run_steps", unpack_slowly)
    files = {"a.yaml": b"{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ name }} } }", **LARGE_FILE}
    built = build_bundle("app", PackedFiles("templates", files), {})
    assert await raised_failure(read_files(BlueprintSpec(**built.blueprint))) is STILL_UNPACKING
    unpacked.clear()
    async with running_user() as user:
        blueprint, component = built.objects("default")
        components = [component | {"metadata": {"name": name}} for name in "abc"]
        await user.apply(yaml.safe_dump_all([blueprint, *components]))
        await asyncio.sleep(700)  # longer than the default requeue interval
        for name in "abc":
            assert await user.get("ConfigMap", name)
    assert len(unpacked) == 1


async def test_a_secret_file_is_not_in_the_archive(user):
    built = bundle("from the Secret", secret_paths=["a.yaml"])
    public = BlueprintSpec(archive=built.blueprint["archive"], files={GUARD_PATH: ""})
    assert (await read_files(public)).files == LARGE_FILE
    assert await deploy(user, built) == "from the Secret"


async def test_nothing_is_pruned_if_an_older_crd_has_dropped_the_archive(user):
    await deploy(user, bundle("large"))
    await user.patch("Component", "app", {"spec": {"digest": None}})  # `deploy` has pinned the files' digest
    await user.patch("Blueprint", "app", {"spec": {"archive": None}})
    await user.until_status("Error", "spec.archive is missing")
    assert await user.get("ConfigMap", "a")


def test_an_operator_that_knows_no_archives_refuses_the_guard_path():
    visible_files = dict.fromkeys(bundle("large").blueprint["files"], "spec.files")
    assert "is not a valid path" in blueprints._check_paths(visible_files)


def test_the_digest_depends_only_on_the_files():  # and not on their order
    assert bundle("a", {"b": b"", **LARGE_FILE}).component == bundle("a", {**LARGE_FILE, "b": b""}).component


@pytest.mark.parametrize(
    ("archive", "files", "message"),
    [
        (pack({"a": ""}), {}, "needs the empty entry"),
        (pack({"a": ""}), {GUARD_PATH: "", "a": ""}, "'a' is in spec.files and in spec.archive"),
        (pack({"a/b": ""}), {GUARD_PATH: "", "a": ""}, "is a file and the folder of"),
        (pack({"a": ""})[:-9], {GUARD_PATH: ""}, "spec.archive: the archive is damaged"),  # truncated
        (pack({"a": bytes(33 * 2**20)}), {GUARD_PATH: ""}, "larger than 32 MiB when it is unpacked"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
async def test_a_wrong_archive_is_refused(archive, files, message):
    assert message in (await read_files(BlueprintSpec(files=files, archive=b64encode(archive).decode()))).text

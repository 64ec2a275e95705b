"""A Component applies its own manifest or that of its root, but never waits for it or deletes it."""

import json

import pytest

from tests.support.component.git_team import child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.upgrades import PVC
from tests.support.component.user import config_map

pytestmark = [pytest.mark.core, pytest.mark.prune_automatic]


def repository(holder, *own):
    """`holder` is the folder with the manifest of the root."""
    manifests = {"apps": [child("db")], "db": [claim("data")]}
    manifests[holder] += own
    return folder("apps", *manifests["apps"]) | folder("db", *manifests["db"])


@pytest.mark.parametrize("holder", ["apps", "db"])
async def test_a_root_follows_its_own_manifest_and_survives_its_removal(tmp_path, holder):
    async with git_team(tmp_path, repository(holder, child("root", "apps"))) as team:
        uids, team.root = await team.uids(), {}
        edited = repository(holder, child("root", "apps", timeout="7m"))
        output = await team.commit(edited)
        assert "+ spec.timeout: 7m" in output.text
        assert (output.verbs, json.loads(output.json)["component"].get("objects", [])) == ({"root": "change"}, [])
        assert (await team.user.live("Component", "root"))["spec"]["timeout"] == "7m"
        await team.merge(repository(holder))
        assert (await team.states(), await team.uids()) == ({"root": "Ready", "db": "Ready"}, uids)


async def test_a_root_survives_the_removal_of_the_child_that_has_its_manifest(tmp_path):
    async with git_team(tmp_path, repository("db", child("root", "apps"))) as team:
        team.root = {}
        await team.merge(folder("apps", config_map("a")))
        assert await team.states() == {"root": "Ready"}
        await team.merge(folder("apps", config_map("a"), child("root", "apps")))
        assert await team.states() == {"root": "Ready"}


@pytest.mark.parametrize("holder", ["apps", "db"])
async def test_a_root_with_its_own_manifest_can_be_deleted(tmp_path, holder):
    async with git_team(tmp_path, repository(holder, child("root", "apps"))) as team:
        await team.user.delete_and_wait("Component", "root")
        assert await team.user.get(PVC, "data") is None


async def test_a_commit_repairs_a_root_whose_manifest_a_child_applies(tmp_path):
    correct = repository("db", child("root", "apps"))
    async with git_team(tmp_path, correct) as team:
        team.root = {}
        await team.merge(repository("db", child("root", "aps")))
        assert (await team.status("root"))["state"] == "Error"
        await team.merge(correct)
        assert await team.states() == {"root": "Ready", "db": "Ready"}

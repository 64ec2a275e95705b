"""A Component applies its own manifest, but never waits for it or deletes it."""

import pytest

from tests.support.component.git_team import child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.upgrades import PVC

pytestmark = [pytest.mark.core, pytest.mark.quick, pytest.mark.prune_automatic]


def repository(*own):
    return folder("apps", *own, child("db")) | folder("db", claim("data"))


async def test_a_root_follows_its_own_manifest_and_survives_its_removal(tmp_path):
    async with git_team(tmp_path, repository(child("root", "apps"))) as team:
        uids, team.root = await team.uids(), {}
        edited = repository(child("root", "apps", timeout="7m"))
        assert "+ spec.timeout: 7m" in (await team.plan(edited)).text
        await team.merge(edited)
        assert (await team.user.live("Component", "root"))["spec"]["timeout"] == "7m"
        await team.merge(repository())
        assert (await team.states(), await team.uids()) == ({"root": "Ready", "db": "Ready"}, uids)


async def test_a_root_with_its_own_manifest_can_be_deleted(tmp_path):
    async with git_team(tmp_path, repository(child("root", "apps"))) as team:
        await team.user.delete_and_wait("Component", "root")
        assert await team.user.get(PVC, "data") is None

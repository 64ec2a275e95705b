"""`tree`, `why`, `reconcile`, `suspend` and `resume` with a running operator."""

from __future__ import annotations

import asyncio

import pytest

from hooks.cli.shared.objects import CommandError
from tests.support import kinds
from tests.support.daily import annotate, command
from tests.support.house import HOOKS, running_house
from tests.support.manifests import project, ref, vpc


@pytest.fixture
def said(capsys, monkeypatch):
    monkeypatch.setenv("COLUMNS", "120")

    async def run(house, line, code=0):
        assert await command(house, line) == code
        text = capsys.readouterr().out
        assert max(map(len, text.splitlines())) <= 120
        return text

    return run


async def test_why_names_a_shared_root_cause_once(said):
    async with running_house() as house:
        await house.apply(*(one for one in kinds.needs("CloudServer") if one["kind"] != "VPC"))
        await house.apply(kinds.subject("CloudServer"), kinds.subject("VPC", tenant="ARU-000009"))
        await asyncio.sleep(20)
        text = await said(house, "why cs shop")
        assert text.startswith("CloudServer default/shop is Pending")
        assert text.count("because VPC default/shop is Failed (TenantMismatch)") == text.count("spec.tenant is") == 1
        assert "KeyPair" not in text
        assert "No action is needed" in await said(house, "why projects.arubacloud.com/shop")
        assert "\n└─ Subnet/shop " in await said(house, "tree vpc/shop")
        with pytest.raises(CommandError, match="Choose one: project/shop -n default"):
            await command(house, "suspend shop")


async def test_namespaces_and_wrong_names(said):
    async with running_house() as house:
        await house.apply(project(), vpc(namespace="app"), vpc("net-b", "app", projectReference=ref("prj-a", "app")))
        await asyncio.sleep(10)
        assert "VPC" not in await said(house, "tree")
        assert "\napp        └─ VPC/net-a " in await said(house, "tree -A")
        assert await said(house, "tree -n other") == "No objects in namespace other.\n"
        assert "Did you mean Project default/prj-a?" in await said(house, "why net-b -n app")
        for words, text in (("net-a", "in namespace default"), ("prj-b", "mean prj-a"), ("app/net-a", "not a kind")):
            with pytest.raises(CommandError, match=text):
                await command(house, f"why {words}")


async def test_why_follows_a_deletion(said):
    async with running_house() as house:
        await house.apply(project(), vpc())
        await house.until(house.all_active)
        await annotate(house, "VPC", "net-a", "suspend", "true")
        await house.delete("Project", "prj-a")
        await asyncio.sleep(10)
        text = await said(house, "why prj-a")
        assert "because VPC default/net-a is Deleting (Suspended)" in text
        assert text.endswith("kubectl aruba resume vpc/net-a -n default\n")


async def test_the_commands_wait_for_the_operator(said):
    async with running_house() as house:
        await house.apply(project())
        await house.until(house.all_active)
        calls = await house.calls()
        assert await said(house, "suspend prj-a") == "Project default/prj-a is Active (Suspended)\n"
        assert "is suspended" in await said(house, "reconcile prj-a", 1)
        for line in ("resume prj-a", "reconcile --all -A"):
            assert await said(house, line) == "Project default/prj-a is Active (Available)\n"
            assert calls != (calls := await house.calls())
        house.net.cut(HOOKS)
        assert "annotated" in await said(house, "reconcile prj-a --no-wait")
        with pytest.raises(CommandError, match=r"within 5s\. Run: kubectl aruba doctor"):
            await command(house, "reconcile prj-a --timeout 5s")

"""The data of the live page (the dashboard) for Components. tests/e2e/test_dashboard.py opens it in a browser."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from contextlib import asynccontextmanager

import pytest
import yaml

from hooks.cli.live_page.board import Board
from hooks.cli.live_page.details import GONE as NOT_FOUND_NOTE
from hooks.cli.live_page.server import create_app, run_in_background
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes.kinds.readiness import FAILED
from hooks.fakes.loopback import Loopback
from tests.support.component.app import deployment
from tests.support.component.rollbacks import deploy_versions
from tests.support.component.running import running_components, running_user
from tests.support.component.user import User, blueprint, component, config_map, secret


@asynccontextmanager
async def live_page(user, namespace=""):
    """Serves the page, and yields a function that reads one of its JSON endpoints."""
    board = Board(user.client, user.clock, namespace)  # watches the objects and Events that the page shows
    browser = AsyncClient(transport=Loopback({"localhost": create_app(board, calls=None)}), base_url="http://localhost")

    async def read(path, name="", **query):
        await asyncio.sleep(1)
        return (await browser.get(path, params={"component": name, **query})).raise_for_status().json()

    async with run_in_background(board.run()):
        yield read


async def test_failures_come_first_and_a_component_has_only_its_own_objects_and_events() -> None:
    async with running_user() as user, live_page(user) as read:
        await user.apply(blueprint("app", config_map("a")), component("app"))
        await user.apply(
            blueprint("web", config_map("b"), deployment("web", ready_after=FAILED)), component("web", timeout="10s")
        )
        await asyncio.sleep(60)
        rows = [(row["depth"], row["kind"], row["name"]) for row in (await read("state"))["objects"]]
        assert rows == [
            (0, "Component", "web"),
            (1, "Deployment", "web"),
            (1, "ConfigMap", "b"),
            (0, "Component", "app"),
            (1, "ConfigMap", "a"),
        ]
        for name, count in (("web", 3), ("app", 2)):  # the Component and its objects
            state = await read("state", f"default/{name}")
            assert (state["found"], {event["name"] for event in state["events"]}) == (count, {name})
        assert state["objects"][0]["revision"]
        history = (await read("details", "default/app"))["history"]
        assert [(item["revision"], item["inUse"]) for item in history["items"]] == [(1, True)]


async def test_the_details_show_the_revisions_and_the_manual_edits_but_no_secret_values() -> None:
    async with running_user() as user, live_page(user) as read:
        await deploy_versions(user, count=1)  # deploys revision 1 and waits until it is Ready
        await user.deploy(
            config_map("a"), yaml.safe_dump(secret("login", password="example-1")), rollback={"history": 3}
        )
        await user.until_ready(revision=2)
        details = await read("details", "default/app")
        assert [(item["revision"], item["inUse"]) for item in details["history"]["items"]] == [(2, True), (1, False)]
        assert details["edits"] == {"items": [], "note": "No edits were found.", "advice": []}

        person = User(user.client, user.clock, manager="kubectl-edit")
        await person.patch("Secret", "login", {"data": {"password": b64encode(b"example-2").decode()}})
        details = await read("details", "default/app")
        (edit,) = details["edits"]["items"]
        assert (edit["object"], edit["change"]) == ("Secret default/login", "kubectl-edit changed data.password")
        assert "will be reverted" in edit["fate"]  # what the operator will do about the edit
        assert "No action is needed" not in str(details["why"])
        details["secret"] = await read("details", object="Secret/default/login")
        assert details["secret"]["title"] == "Secret default/login"
        assert "data.password" in str(details["secret"]["why"])
        assert "example-" not in str(details)
        assert "ZXhhbXBsZS0" not in str(details)  # "example-" in base64

        # The page reads nothing outside its namespace, whatever its address says.
        async with live_page(user, "other") as read_other:
            for name in ("default/app", "", "a/b/c", "../secrets"):
                assert (await read_other("details", name))["edits"] == {"items": [], "note": NOT_FOUND_NOTE}
            for name in ("Secret/default/login", "Component.core.cs.sap.com/default/app"):
                assert (await read_other("details", object=name))["why"] == {"items": [], "note": NOT_FOUND_NOTE}


@pytest.mark.quick
async def test_a_volume_whose_deletion_waits_needs_attention_and_its_component_offers_only_the_review() -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": spec}
    async with running_user() as user, live_page(user) as read:
        await user.deploy(config_map("a"), yaml.safe_dump(claim))
        await user.until_ready(revision=1)
        assert (await read("state", attention="only"))["objects"] == []
        await user.deploy(config_map("a"))
        await asyncio.sleep(60)
        app, volume = (await read("state", attention="only"))["objects"]
        assert (app["words"], volume["words"]) == ("waits for confirmation", "deletion waits for confirmation")
        confirm = "kubectl component confirm app -n default"
        assert {advice["command"] for advice in app["advice"]} == {confirm, f"{confirm} --keep"}
        assert confirm in str((await read("details", object=volume["id"]))["why"])
        gone = await read("details", object="BlockStorage.arubacloud.com/default/gone")
        assert gone["title"] == "BlockStorage default/gone"


@pytest.mark.core
async def test_the_advice_for_a_refused_manifest_is_to_correct_it() -> None:
    invalid = deployment("web").replace("replicas: 1", "replicas: two")
    async with running_user() as user, live_page(user) as read:
        await user.deploy(invalid)
        await user.until_state("Error", "app")
        assert "the files or the values, correct them" in str((await read("details", "default/app"))["why"])


async def test_a_workload_is_explained_through_its_component() -> None:
    async with running_user() as user, live_page(user) as read:
        await user.apply(blueprint("web", deployment("web", ready_after=FAILED)), component("web", timeout="10s"))
        await asyncio.sleep(60)
        _, row = (await read("state"))["objects"]
        headline, *_ = (await read("details", object=row["id"]))["why"]["items"]
        assert headline["text"].startswith("Deployment default/web is Failed")


async def test_the_steps_of_a_rollout_are_routine_events_but_its_release_and_its_failure_are_not() -> None:
    async with running_components(events="all") as cluster, live_page(user := cluster.user()) as read:
        await user.apply(blueprint("app", config_map("a")), component("app"))
        await user.apply(blueprint("web", deployment("web", ready_after=FAILED)), component("web", timeout="10s"))
        await asyncio.sleep(60)
        events = (await read("state"))["events"]
        assert {event["type"] for event in events if event["routine"]} == {"Normal"}
        assert "Processing" in {event["reason"] for event in events if event["routine"]}
        others = {(event["name"], event["type"], event["message"][:8]) for event in events if not event["routine"]}
        assert {other for other in others if other[1] == "Normal"} == {("app", "Normal", "Released")}
        assert ("web", "Warning") in {other[:2] for other in others}

"""The live page and the terminal view of `dashboard`: what they show, and how they follow the cluster."""

from __future__ import annotations

import asyncio
import io

import pytest
from rich.console import Console
from starlette.responses import JSONResponse, PlainTextResponse

from hooks.__main__ import main
from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.model.keys import cloud_key
from hooks.cli.live_page.call_log import CallLogReader
from hooks.cli.live_page.events import MAX_EVENTS
from hooks.cli.live_page.informer import RETRY_DELAY, WATCH_TIMEOUT, Informer
from hooks.cli.live_page.mirror import NO_CRDS_MESSAGE
from hooks.cli.live_page.rows import BoardRow, build_rows
from hooks.cli.live_page.server import create_app, run_in_background
from hooks.cli.live_page.terminal import show_phases
from hooks.cli.objects.object_tree import ObjectTree
from hooks.cli.objects.views import parse_cloud_object, parse_component
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import kubeconfig
from hooks.fakes.loopback import Loopback
from tests.fakes.kubernetes.widgets import CRDS
from tests.support.live_page import PROJECTS, install_project_crd, running_board
from tests.support.manifests import project
from tests.support.time import LoopClock
from tests.support.types import MERGE_PATCH_HEADERS


@pytest.mark.sweep
@pytest.mark.core
async def test_the_board_shows_new_crds_and_objects_but_not_their_whole_spec():
    async with running_board() as (board, _, user):
        assert board.build_state()["problems"] == [NO_CRDS_MESSAGE]
        await install_project_crd(user)
        await user.post(PROJECTS, json=project("shop") | {"spec": {"tenant": "t-100", "description": "private\u0085"}})
        await asyncio.sleep(0.1)
        (row,) = board.rows()
        assert (str(row.key), row.phase, row.facts.line) == ("Project default/shop", "Pending", "tenant t-100")
        assert "private" not in str(board.build_state())


@pytest.mark.sweep
@pytest.mark.core
async def test_a_large_cluster_is_listed_once_in_pages_and_the_page_gets_only_what_it_shows(monkeypatch):
    monkeypatch.setattr("hooks.cli.live_page.informer.PAGE", 2)
    monkeypatch.setattr("hooks.cli.live_page.board.MAX_ROWS", 3)
    requests = []
    async with running_board(requests=requests) as (board, _, user):
        await user.post(CRDS, json=next(crd for crd in crds(discover()) if crd["spec"]["names"]["kind"] == "Project"))
        for number in range(5):
            await user.post(PROJECTS, json=project(f"shop-{number}"))
        requests.clear()
        await asyncio.sleep(3 * WATCH_TIMEOUT)
        browser = AsyncClient(transport=Loopback({"localhost": create_app(board, None)}), base_url="http://localhost")

        async def page_state(wanted):
            """Returns the shown names, the number of matches, and the number of all rows in each style."""
            state = (await browser.get("/state", params={"filter": wanted})).json()
            return [obj["name"] for obj in state["objects"]], state["found"], state["tones"]  # a tone is a style

        assert await page_state("") == (["shop-0", "shop-1", "shop-2"], 5, {"idle": 5})  # idle is the style of Pending
        assert await page_state("PENDING -4") == (["shop-4"], 1, {"idle": 5})  # two search words: phase and name
        await user.delete(f"{PROJECTS}/shop-4")
        await asyncio.sleep(5)
        assert await page_state("PENDING -4") == ([], 0, {"idle": 4})
        watches = [b"watch" in query for path, query in requests if path.endswith("/projects")]
        # Three pages of one list, and then only watches.
        assert (watches.count(False), watches.count(True) > 1) == (3, True)


async def test_frequent_events_do_not_displace_a_warning_and_only_normal_ones_are_routine(monkeypatch):
    monkeypatch.setattr("hooks.cli.live_page.events.MAX_EVENTS", 2)
    involved = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "VPC", "namespace": "default", "name": "main"}
    recorded = [("Warning", "InUse"), *[("Normal", "Created")] * 3, *[("Normal", "InUse")] * 3]
    async with running_board() as (board, _, user):
        for number, (severity, reason) in enumerate(recorded):
            event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": f"e{number}"}}
            event |= {"involvedObject": involved, "type": severity, "reason": reason}
            (await user.post("/api/v1/namespaces/default/events", json=event)).raise_for_status()
        await asyncio.sleep(1)
        shown = [(event["type"], event["reason"], event["routine"]) for event in board.build_state()["events"]]
        assert shown == [
            *[("Normal", "InUse", True)] * 2,
            *[("Normal", "Created", False)] * 2,
            ("Warning", "InUse", False),
        ]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("forbidden", "of_missing"), [("nothing", "now deleted"), ("/projects", None)])
async def test_a_warning_is_marked_as_past_if_its_object_is_ready_or_known_to_be_deleted(forbidden, of_missing):
    async with running_board(forbidden) as (board, _, user):
        await install_project_crd(user)
        for name, ready in (("solved", "True"), ("failing", "False")):
            await user.post(PROJECTS, json=project(name))
            condition = {"type": "Ready", "status": ready, "reason": "Some", "message": "", "observedGeneration": 1}
            condition["lastTransitionTime"] = "2026-01-01T00:00:00Z"
            status = {"phase": "Active", "observedGeneration": 1, "conditions": [condition]}
            path = f"{PROJECTS}/{name}/status"
            (await user.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)).raise_for_status()
        for name in ("solved", "failing", "missing"):
            involved = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "Project", "namespace": "default"}
            event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": name}, "type": "Warning"}
            event["involvedObject"] = involved | {"name": name}
            (await user.post("/api/v1/namespaces/default/events", json=event)).raise_for_status()
        await asyncio.sleep(1)
        since = {event["name"]: event.get("since") for event in board.build_state()["events"]}
        assert since == {"solved": of_missing and "now ready", "failing": None, "missing": of_missing}


def deleting(kind: str, reason: str, message: str, **status) -> dict:
    """Returns an object that is being deleted, with this reason and message in its condition Ready."""
    metadata = {"name": "shop", "namespace": "default", "deletionTimestamp": "2026-01-01T00:00:00Z"}
    ready = {"type": "Ready", "status": "False", "reason": reason, "message": message}
    return {"kind": kind, "metadata": metadata, "status": {"conditions": [ready], "message": message, **status}}


def test_a_refused_deletion_is_shown_before_the_objects_that_wait_for_it():
    volume, server = (
        {"group": "arubacloud.com", "kind": kind, "namespace": "default", "name": "shop"}
        for kind in ("BlockStorage", "CloudServer")
    )
    used = deleting("BlockStorage", "InUse", "Still used", phase="Deleting", details={"objects": [server]})
    refused = deleting(
        "CloudServer", "DeleteRefused", "Locked", phase="Deleting", nextAttemptTime="2026-01-01T00:01:00Z"
    )
    inventory = [item | {"phase": "Deleting"} for item in (volume, server)]
    status = {"state": "Deleting", "inventory": inventory, "waits": {"objects": [volume]}}

    def rows(*cloud, reason="DeletionProcessing"):
        component = parse_component(deleting("Component", reason, "Waiting for finalizers", **status))
        objects = [component, *(parse_cloud_object(discover()[raw["kind"]], raw) for raw in cloud)]
        return [(row.key.kind, row.style, row.message) for row in build_rows(ObjectTree(objects).walk(), {})]

    assert rows(used, refused) == [  # "leaving" is the style of an object that is being deleted
        ("Component", "leaving", "The deletion waits for CloudServer default/shop: Locked"),
        ("CloudServer", "warn", "Locked"),
        ("BlockStorage", "leaving", "Still used"),
    ]
    assert ("BlockStorage", "warn", "Still used") in rows(used)  # its user is not known to be deleted
    assert rows(reason="DeletionBlocked")[0][1] == "warn"  # the style of the Component's row


async def test_the_informer_lists_again_after_its_watch_has_expired():
    lists = []

    async def api(scope, *rest):
        if b"watch" in scope["query_string"]:
            await PlainTextResponse('{"type": "ERROR", "object": {"code": 410}}\n')(scope, *rest)
        else:
            lists.append({"metadata": {"uid": f"uid-{len(lists)}"}})
            await JSONResponse({"metadata": {"resourceVersion": "1"}, "items": lists[-1:]})(scope, *rest)

    informer = Informer("/api/v1", "all", "", transform=dict, on_change=lambda: None)
    kube = AsyncClient(transport=Loopback({"k8s": api}), base_url="http://k8s")
    async with run_in_background(informer.run(kube, LoopClock())):
        await asyncio.sleep(1.5 * RETRY_DELAY)  # time for exactly one more list
    assert (list(informer.items), informer.problem) == (["uid-1"], "")


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("forbidden", "is_reported"), [("/projects", True), ("events", True), ("/components", False), ("dbaas", False)]
)
async def test_missing_permissions_are_reported_unless_the_kind_has_no_crd(forbidden, is_reported):
    async with running_board(forbidden) as (board, _, user):
        await install_project_crd(user)
        state = board.build_state()
        assert (f"may not read {forbidden.strip('/')} in all Namespaces" in state["refusals"]) == is_reported
        assert (state["complete"] and state["eventsComplete"]) != is_reported
        assert state["problems"] == []


async def test_the_page_answers_only_get_requests_with_a_local_host_header():
    async with running_board() as (board, _, _):
        browser = AsyncClient(
            transport=Loopback({"localhost": create_app(board, None)}), base_url="http://localhost:8090"
        )
        for path in ("/", "/state"):
            assert (
                "default-src 'none'" in (await browser.get(path)).raise_for_status().headers["content-security-policy"]
            )
            assert (await browser.post(path)).status_code == 405
            for host in ("evil.example:8090", "localhost.evil.example", "127.0.0.1.evil.example", ""):
                assert (await browser.get(path, headers={"Host": host})).status_code == 403
        assert (await browser.get("/page.py")).status_code == 404


async def test_the_call_log_gets_late_responses_keeps_writes_and_is_emptied_by_a_reset():
    logged = []

    def record_call(method, status):
        logged.append({"n": len(logged) + 1, "time": "", "method": method, "path": "/", "status": status, "query": {}})

    async def admin(scope, *rest):
        await JSONResponse(logged[int(scope["query_string"].removeprefix(b"since=")) :])(scope, *rest)

    calls = CallLogReader(AsyncClient(transport=Loopback({"cloud": admin})), lambda: "http://cloud")
    record_call("POST", None)
    record_call("GET", 200)
    await calls.fetch_newest()
    logged[0]["status"] = 201
    for _ in range(2 * MAX_EVENTS):
        record_call("GET", 200)
    await calls.fetch_newest()
    assert (await calls.fetch_newest())[MAX_EVENTS:] == [  # MAX_EVENTS also limits the reads, which come first
        {"n": 1, "time": "", "method": "POST", "path": "/", "status": 201}
    ]
    logged.clear()
    assert await calls.fetch_newest() == []


@pytest.mark.parametrize("terminal", [True, False])
async def test_the_terminal_shows_a_phase_once_and_no_control_characters(terminal):
    key = cloud_key("VPC", "default", "main")
    row = BoardRow(1, key, "Failed", ready=False, message="[red]\x1b]0;title")  # 1 is the depth
    rows, out = [row], io.StringIO()
    console = Console(file=out, force_terminal=terminal, width=120, _environ={})
    async with run_in_background(show_phases(lambda: list(rows), LoopClock(), console)):
        await asyncio.sleep(5)
        rows.clear()
        await asyncio.sleep(5)
    assert out.getvalue().count("Failed") == 1
    assert "[red] ]0;title" in out.getvalue()
    assert ("gone" in out.getvalue()) != terminal  # a terminal only removes the row


@pytest.mark.parametrize("words", [("--port", "70000"), ("--namespace", "a/b")])
def test_an_invalid_option_is_named(words, tmp_path, capsys):
    (tmp_path / "config").write_text(kubeconfig("http://127.0.0.1:1"))
    assert main(["dashboard", "--kubeconfig", str(tmp_path / "config"), *words]) == 2
    assert capsys.readouterr().err.startswith(f"dashboard: {words[0]} ")

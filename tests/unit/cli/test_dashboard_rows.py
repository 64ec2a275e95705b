"""What the rows of the live page say and offer, which of them the filter finds, and which Warnings are over."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.model.keys import cloud_key
from hooks.cli.live_page.events import Event, mark_past_warnings
from hooks.cli.live_page.filtering import Filter
from hooks.cli.live_page.informer import REFUSED_RETRY_DELAY
from hooks.cli.live_page.rows import BoardRow, build_rows, strip_object
from hooks.cli.objects.inventory import inventory_of
from hooks.cli.objects.object_tree import ObjectTree
from hooks.cli.objects.views import parse_cloud_object, parse_component
from hooks.common.advice import Advice, Message
from hooks.common.advice.details import details_of
from hooks.common.kube_types.keys import Key
from tests.fakes.kubernetes.widgets import CRDS
from tests.support.live_page import PROJECTS, install_project_crd, running_board
from tests.support.manifests import project, vpc
from tests.support.types import MERGE_PATCH_HEADERS

DISK = cloud_key("BlockStorage", "prod", "disk-1")
INGRESS = Key("networking.k8s.io", "Ingress", "prod", "web")
KEYS = [DISK, DISK._replace(name="disk-10"), DISK._replace(kind="Snapshot", namespace="dev"), INGRESS]
CONSENT = ("kubectl", "annotate", "blockstorage/disk-1", "-n", "prod", "arubacloud.com/allow-delete=disk-1")
CONFIRM = "kubectl aruba confirm blockstorage/disk-1 -n prod"
WHY = "kubectl aruba why blockstorage/disk-1 -n prod"


def volume(reason="Active", message=None, *, suspended=False, generation=1):
    conditions = [
        {"type": "Ready", "status": str(reason == "Active"), "reason": reason},
        {"type": "Suspended", "status": str(suspended)},
    ]
    status = {"phase": "Active" if reason == "Active" else "Pending", "conditions": conditions, "observedGeneration": 1}
    if message:
        status |= {"message": str(message), "details": details_of(message)}
    metadata = {"namespace": "prod", "name": "disk-1", "generation": generation}
    return parse_cloud_object(discover()["BlockStorage"], {"metadata": metadata, "status": status})


def row_of(obj, **options) -> BoardRow:
    (row,) = build_rows(ObjectTree([strip_object(obj)]).walk(), {}, **options)
    return row


@pytest.mark.parametrize(
    "query",
    [
        "prod/disk-1",
        "blockstorage/disk-1",
        "BlockStorage prod/disk-1",
        "BlockStorage prod/disk-1:",
        "`blockstorage/disk-1 -n prod`",
        "blockstorages.arubacloud.com/disk-1 --namespace=prod",
        'blockstorage.arubacloud.com "prod/disk-1"',
        "BlockStorage.arubacloud.com/prod/disk-1",
        "BlockStorage/prod/disk-1@62015c26",
        f"{discover()['BlockStorage'].names.short}/disk-1",
    ],
)
def test_the_filter_finds_exactly_the_object_with_a_printed_name(query):
    assert [key for key in KEYS if Filter(query, KEYS).matches(key, ["used by prod/disk-1"])] == [DISK]


@pytest.mark.parametrize(
    ("query", "found"),
    [
        ("ingresses.networking.k8s.io/web", [INGRESS]),
        ("ingress.example.com/web", []),
        ("blockstorage/dis", KEYS[:2]),
        ("disk -n dev", KEYS[2:3]),
        ("10.0.0.0/24", KEYS),
        ("not ready", []),
    ],
)
def test_the_filter_takes_parts_of_names_and_other_words(query, found):
    assert [key for key in KEYS if Filter(query, KEYS).matches(key, ["Ready, 10.0.0.0/24, not used"])] == found


def test_the_filter_takes_a_reason_and_a_short_name_of_kubectl():
    claim = Key("", "PersistentVolumeClaim", "prod", "data")
    assert Filter("pvc/data", [claim]).matches(claim, [])
    assert Filter("DeletionBlocked", KEYS).matches(DISK, row_of(volume("DeletionBlocked")).searchable)


@pytest.mark.sweep
@pytest.mark.core
async def test_a_filtered_list_has_the_matches_but_the_header_counts_all_objects():
    async with running_board() as (board, _, user):
        await install_project_crd(user)
        for name in ("shop", "shop-2"):
            await user.post(PROJECTS, json=project(name))
        await asyncio.sleep(1)
        for query, found in (("project/shop", 1), ("not ready", 2), ("problem", 2), ("error", 0)):
            state = board.build_state(query, only_attention=True)
            assert (state["found"], state["attention"]) == (found, 2), query


@pytest.mark.sweep
@pytest.mark.core
async def test_a_filtered_list_is_flat_and_begins_with_the_most_urgent_object():
    async with running_board() as (board, _, user):
        await install_project_crd(user)
        await user.post(CRDS, json=next(crd for crd in crds(discover()) if crd["spec"]["names"]["kind"] == "VPC"))
        vpcs = PROJECTS.replace("projects", "vpcs")
        await user.post(PROJECTS, json=project("prj-a"))
        await user.post(vpcs, json=vpc("net-a"))
        await user.patch(f"{vpcs}/net-a/status", json={"status": {"phase": "Failed"}}, headers=MERGE_PATCH_HEADERS)
        await asyncio.sleep(REFUSED_RETRY_DELAY)
        for only_attention, rows in ((False, [(0, "Project"), (1, "VPC")]), (True, [(0, "VPC"), (0, "Project")])):
            state = board.build_state(only_attention=only_attention)
            assert [(row["depth"], row["kind"]) for row in state["objects"]] == rows


def test_a_ready_object_needs_attention_if_it_is_suspended_asks_or_has_an_unprocessed_change():
    asking = volume(message=Message("It waits", (Advice("allow", "To allow it", CONSENT),)))
    rows = [row_of(obj) for obj in (volume(), volume(suspended=True), asking, volume(generation=2))]
    assert [(row.needs_attention, row.readiness_note) for row in rows] == [
        (False, ""),
        (True, "suspended"),
        (True, "waits for confirmation"),
        (True, "change not processed yet"),
    ]


@pytest.mark.parametrize(("is_known", "style"), [(True, "warn"), (False, "idle")])
def test_an_object_is_failing_if_it_waits_for_one_that_is_known_to_be_missing(is_known, style):
    message = Message("It waits", objects=(Key(DISK.group, "Project", "prod", "typo"),))
    assert row_of(volume("WaitingForReferences", message), is_known=lambda _: is_known).style == style


@pytest.mark.parametrize(
    ("advice", "offered"),
    [
        (Advice("delete-on-purpose", "To delete it", CONSENT, destroys_data=True), CONFIRM),
        (Advice("delete-protected", "To delete it", ("kubectl", "annotate", "x"), destroys_data=True), WHY),
        (Advice("replace", "To replace it", ("kubectl", "get", "x", "&&", "kubectl", "delete", "x")), WHY),
        (Advice("describe", "For details", ("kubectl", "describe", "x")), "kubectl describe x"),
    ],
)
def test_a_row_offers_no_command_that_deletes_without_a_review(advice, offered):
    row = row_of(volume("DeletionBlocked", Message("It is blocked", (advice,))))
    assert [item.command_line for item in row.advice] == [offered]


@pytest.mark.parametrize(
    ("unconfirmed", "note"), [(["token"], "deletion waits for confirmation"), ([], "removed from the manifests")]
)
def test_a_ready_volume_that_its_component_has_dropped_needs_attention(unconfirmed, note):
    entry = DISK._asdict() | {"phase": "ScheduledForDeletion", "since": "2026-01-01T00:00:00Z"}
    status = {"state": "Ready", "inventory": [entry], "unconfirmed": unconfirmed}
    app = parse_component({"metadata": {"namespace": "prod", "name": "app"}, "status": status})
    _, row = build_rows(ObjectTree([app, volume()]).walk(), {}, {app.key: inventory_of(app)})
    assert (row.needs_attention, row.readiness_note, row.dropped_by) == (True, note, app.key)


@pytest.mark.parametrize(
    ("times", "since"), [(["10:07", "10:06", "10:00"], [None, None, "earlier"]), (["10:00"], [None])]
)
def test_an_old_warning_remains_past_when_its_object_fails_for_another_reason(times, since):
    row = BoardRow(0, DISK, "Failed", ready=False, message="", failing=True, readiness_changed_at="10:05")
    warnings = [Event(DISK, "Warning", "Failed", "", time, routine=False, order=time) for time in times]
    assert [event.get("since") for event in mark_past_warnings(warnings, {DISK: row}, lambda _: True)] == since

"""`history` says who has approved which revision."""

import json
import re

import pytest

from hooks.cli.live_page.details import _history_section
from tests.unit.cli.stored_cluster import StoredCluster

AT = "2027-01-04T09:30:00Z"
SPEC = {"sourceRef": {"blueprint": {"name": "app"}}}
HEADER = ["REVISION", "READY AT", "SOURCE", "CHART", "OBJECTS", "STATE", "CHANGES"]


def entry(revision, **fields):
    return {"revision": revision, "secret": f"history-{revision}", "changes": "changed: ConfigMap/a", **fields}


def approval(revision, by, result="Released", **fields):
    record = {"revision": revision, "by": by, "at": AT, "result": result, **fields}
    return {name: value for name, value in record.items() if value is not None}


@pytest.fixture
def history(capsys):
    """Returns the output of the command for a Component with these fields in its status."""

    async def run(flags="", kept=5, **status):
        cluster = StoredCluster()
        spec = SPEC | {"rollback": {"history": kept}}
        cluster.add("Component", "app", spec=spec, status=status)
        assert await cluster.run(f"component history app {flags}") == 0
        return capsys.readouterr().out

    return run


def cells(text):
    """Returns the cells of each line that are not empty."""
    return [re.split(" {2,}", line) for line in text.splitlines() if line]


async def test_each_entry_has_the_approvals_of_its_revisions(history):
    approvals = [
        approval(2, None),
        approval(2, "bob", "ReleasedOutsideWindow"),
        approval(3, "alice"),
        approval(4, "carol", "ReleasedBeforeOther"),
    ]
    header, *rows = cells(await history(history=[entry(1), entry(2), entry(4, sameAs=[3])], approvals=approvals))
    assert header == [*HEADER[:-1], "APPROVAL", "CHANGES"]
    assert [row[2:-1] for row in rows] == [
        [],
        [f"approved by an unnamed approver at {AT}; approved by bob at {AT}, outside the windows"],
        [
            (
                f"revision 3 approved by alice at {AT}; revision 4 approved by carol at {AT}, ahead of the waiting "
                "release of a parent or a dependency"
            )
        ],
    ]


async def test_the_approvals_without_an_entry_have_their_own_table(history):
    approvals = [
        approval(1, "alice", "ReleasedOutsideWindow", sourceRevision="main@sha1:abc"),
        approval(None, "bob", "LoosenedRules"),
        approval(2, None, "EndedBySecret"),  # another release has got its number
    ]
    assert cells(await history(history=[entry(2)], approvals=approvals)) == [
        HEADER,
        ["2", "0", "changed: ConfigMap/a"],
        ["Other approvals:"],
        ["REVISION", "SOURCE", "APPROVAL", "RESULT"],
        [
            "1",
            "main@sha1:abc",
            f"approved by alice at {AT}, outside the windows",
            "released, but the revision has not become ready or has left the history",
        ],
        ["-", f"approved by bob at {AT}", "loosened spec.release"],
        ["2", f"approved by an unnamed approver at {AT}", "not used, because a Secret changed"],
    ]


@pytest.mark.parametrize("kept", [0, 5])
async def test_a_component_without_revisions_shows_its_approvals(history, kept):
    assert cells(await history(kept=kept, approvals=[approval(1, "alice", "Waiting")])) == [
        ["REVISION", "SOURCE", "APPROVAL", "RESULT"],
        ["1", f"approved by alice at {AT}", "not used yet"],
    ]


async def test_the_json_has_the_approvals_of_each_revision_and_the_whole_list(history):
    approvals = [approval(2, "alice"), approval(3, None), approval(3, "bob", "EndedByChange"), approval(9, "carol")]
    found = json.loads(await history("-o json", history=[entry(1), entry(3, sameAs=[2])], approvals=approvals))
    assert [revision["approvals"] for revision in found["revisions"]] == [[], approvals[:2]]
    assert found["approvals"] == approvals


async def test_a_component_without_approvals_has_neither_the_column_nor_the_fields(history):
    assert cells(await history(history=[entry(1)])) == [HEADER, ["1", "0", "changed: ConfigMap/a"]]
    assert cells(await history()) == [HEADER]
    assert "approvals" not in await history("-o json", history=[entry(1)])


def test_the_live_page_names_the_approver():
    status = {"history": [entry(1)], "approvals": [approval(1, "alice")]}
    raw = StoredCluster().add("Component", "app", spec=SPEC, status=status)
    (item,) = _history_section(raw)["items"]
    assert item["description"] == f"approved by alice at {AT}; changed: ConfigMap/a"


async def test_a_name_can_neither_control_the_terminal_nor_hide_the_passed_window(history):
    name = "eve\x1b[2K\nroot" + "x" * 1000
    approvals = [approval(revision, name, "ReleasedOutsideWindow", sourceRevision="a\x1b[2K") for revision in (1, 2)]
    text = await history(history=[entry(1)], approvals=approvals)
    assert "\x1b" not in text
    assert len(re.findall(f"approved by eve rootx+… at {AT}, outside the windows", text)) == 2

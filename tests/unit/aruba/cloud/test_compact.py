"""The rows of a listing share equal JSON values in memory, without any change to their content."""

import json

import pytest

from hooks.aruba.cloud.paging import compact_rows
from tests.unit.aruba.cloud.harness import CloudHarness, Reply


async def test_a_listing_stores_equal_parts_once():
    place = {"city": "Bergamo", "zones": [], "country": {"code": "IT"}}
    rows = [{"metadata": {"id": f"v{number}", "location": place}} for number in range(3)]
    harness = CloudHarness(lambda request: Reply(200, {"total": 3, "values": rows}))
    listing = await harness.list(since=harness.ago(seconds=0))  # accepts no earlier read from the cache
    assert [live.body for live in listing.rows] == rows
    assert len({id(live.meta("location")) for live in listing.rows}) == 1


@pytest.mark.parametrize(
    "values",
    [
        [{"a": 1}, {"a": True}, {"a": 1.0}],
        [[0], [False], []],
        [{"a": None}, {"b": None}, {}, [], "", None, {}],
        [{"a": "same", "b": "one"}, {"a": "same", "b": "two"}, {"a": "same"}],
    ],
)
def test_similar_values_stay_different(values):
    text = json.dumps([None, *({"member": value} for value in values), 7])  # None and 7 are rows that are not objects
    rows = json.loads(text)
    compact_rows(rows)  # in place: equal parts become one object
    assert json.dumps(rows) == text


def test_deep_rows_do_not_exhaust_the_stack():
    rows = [{}, {}]
    for _ in range(5000):
        rows = [{"inner": row} for row in rows]
    compact_rows(rows)

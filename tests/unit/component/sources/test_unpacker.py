"""The Namespaces red and blue take turns to unpack archives. After STEPS_PER_YIELD steps, other tasks may run."""

import asyncio

import pytest

from hooks.component import archive
from hooks.component.sources import unpacker
from hooks.component.sources.unpacker import STEPS_PER_YIELD, Unpacker
from tests.support.artifacts import pack
from tests.support.time import LoopClock


@pytest.fixture
def steps(monkeypatch):
    """Records for each step of unpacking which archive it has worked on."""
    taken, original = [], archive.unpack_in_steps

    def recorded(data, budget):
        for result in original(data, budget):
            taken.append(data)
            yield result

    monkeypatch.setattr(archive, "unpack_in_steps", recorded)
    return taken


def many_files(prefix):
    return pack({f"{prefix}{number}": "" for number in range(500)})


async def test_a_namespace_does_not_wait_for_the_archives_of_another(steps):
    shared, large = Unpacker(LoopClock()), [many_files(prefix) for prefix in "abc"]
    red = asyncio.gather(*(shared.unpack(data, "red") for data in large))
    assert (await asyncio.create_task(shared.unpack(small := pack({"a": ""}), "blue"))).files == {"a": b""}
    assert steps.index(small) == STEPS_PER_YIELD  # blue begins after red's first turn
    await red
    assert [data for data in steps if data != small] == sorted(
        (data for data in steps if data != small), key=large.index
    )


async def test_only_one_archive_at_a_time_grows_beyond_the_shared_size(steps, monkeypatch):
    monkeypatch.setattr(unpacker, "MAX_SHARED_BYTES", 1)  # the size up to which archives are unpacked concurrently
    shared, first, second = Unpacker(LoopClock()), many_files("a"), many_files("b")
    await asyncio.gather(shared.unpack(first, "red"), shared.unpack(second, "blue"))
    assert steps[: steps.count(first) + STEPS_PER_YIELD].count(second) == STEPS_PER_YIELD  # one turn, then it waits


async def test_a_refused_archive_is_not_read_again(steps):
    shared, damaged = Unpacker(LoopClock()), many_files("a")[:-9]  # truncated
    assert "damaged" in await shared.unpack(damaged, "red")
    steps.clear()
    assert ("damaged" in await shared.unpack(damaged, "red"), steps) == (True, [])

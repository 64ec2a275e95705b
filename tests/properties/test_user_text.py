"""No text in an annotation or label of an object, a related object or their Namespace makes a pass fail."""

from __future__ import annotations

import asyncio
import json
from contextlib import suppress
from datetime import timedelta

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from hooks.aruba.model import annotations
from hooks.common.clock import Random, seeded_random
from hooks.common.times import MAX_DURATION, format_time, parse_duration, parse_time
from tests.properties.exploration import only_exhaustive
from tests.support import kinds
from tests.support.system import System, running_system
from tests.support.types import MERGE_PATCH_HEADERS

CONSTANTS = [value for value in vars(annotations).values() if isinstance(value, str)]
# A constant that ends with "-" is only a prefix.
KEYS = sorted({value for value in CONSTANTS if value.startswith("arubacloud.com/") and not value.endswith("-")})
# `none` is the value of create-pending before the first attempt.
EXTREME_TIMES = ("0001-01-01T00:00:00+23:59", "9999-12-31T23:59:59-23:59", "none 0001-01-01T00:00:00Z")
UNUSUAL_TEXTS = (
    *EXTREME_TIMES,
    "",
    " ",
    "0",
    "1ns",
    "9" * 25 + "h",
    "9" * 9000,
    "../..",
    "/projects/a?b#c",
    "{x}%s",
    "\x00\u202e\n٣h",
)
# With these settings, the operator also reads the grants in the Namespace's annotations.


@settings(max_examples=50, derandomize=True, deadline=None)
@given(st.text() | st.text("0123456789.hmsnµ") | st.datetimes().map(str))
@example(EXTREME_TIMES[0])
@example(EXTREME_TIMES[1])
@example("9" * 250_000)
def test_every_time_and_duration_that_parses_can_be_used_without_an_exception(text: str) -> None:
    year = timedelta(seconds=MAX_DURATION)  # the longest duration that is accepted
    with suppress(ValueError):
        assert timedelta() <= parse_duration(text) <= year
    if at := parse_time(text):
        assert format_time(at - year) < "9999" > format_time(at + year)  # neither time overflows


@pytest.mark.parametrize("key", [annotations.CREATED_ID, annotations.RESOURCE_PATH, annotations.OWNER_TAG])
async def test_an_invalid_annotation_of_the_operator_counts_as_missing(key: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "Project")
        uid = (await kinds.live_subject(system, "Project"))["metadata"]["uid"]
        await system.patch("Project", "shop", {"metadata": {"annotations": {key: f"/projects/../a?b {uid}"}}})
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=30)
        assert await system.resources() == []


async def write_random_texts(system: System, rng: Random, keys: list[str]) -> None:
    """Writes a text into these annotations of all objects and their Namespace, and into a label of each object."""

    def text(uid: str) -> str:
        noise = "".join(chr(rng.randrange(0x3000)) for _ in range(8))
        # The annotations that the operator writes end with the object's UID.
        return rng.choice([*UNUSUAL_TEXTS, noise]) + rng.choice(["", f" {uid}", f" {uid}", f" {uid}"])

    uids = [item["metadata"]["uid"] for item in await system.objects()]
    for item in await system.objects():
        meta = item["metadata"]
        # The operator's labels that name an object's owner, or an object that it refers to.
        label = rng.choice([f"{annotations.OWNER_LABEL}vpc", annotations.user_label(rng.choice(uids))])
        # A new reconcile-at starts a pass.
        written = {annotations.RECONCILE_AT: str(rng.random())} | {key: text(meta["uid"]) for key in keys}
        patch = {"annotations": written, "labels": {label: rng.choice(["", "true", *uids])}}
        url = f"{system.path(item)}/{meta['name']}"
        await system.kube.patch(url, json={"metadata": patch}, headers=MERGE_PATCH_HEADERS)
    patch = {"annotations": {key: text("") for key in keys}}
    await system.kube.patch("/api/v1/namespaces/default", json={"metadata": patch}, headers=MERGE_PATCH_HEADERS)
    await asyncio.sleep(2)  # for the passes that the patches start


@pytest.mark.parametrize("seed", [*map(only_exhaustive, range(6)), *range(6, 12)])  # the CI skips seeds 0 to 5
async def test_no_text_raises_an_exception(seed: int) -> None:
    """Six seeds cover all annotations. Those that pause an object come last, because they hide the others."""
    rng = seeded_random(seed)
    keys = seeded_random(seed // 6).sample(KEYS, len(KEYS))[seed % 6 :: 6]  # each seed takes another sixth of the keys
    pausing = (annotations.SUSPEND, annotations.MODE, annotations.INSTALLATION)
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await asyncio.sleep(61)  # beyond the 60 s in which a new resource may be missing from listings
        await system.apply(kinds.subject("Subnet"))
        for round_number in range(6):  # the last two rounds run during the deletion
            if round_number == 4:
                await system.delete("Project", "shop")
            await write_random_texts(system, rng, [key for key in keys if round_number == 5 or key not in pausing])
            for item in await system.objects():
                # The status does not repeat a long text.
                assert len(json.dumps(item.get("status"), ensure_ascii=False)) < 16_000
        assert [line for line in system.log.getvalue().splitlines() if '"level": "ERROR"' in line] == []

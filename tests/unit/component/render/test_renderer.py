"""Components take turns, and the same files are rendered once."""

from __future__ import annotations

import asyncio
import json

from hooks.component.render import worker
from hooks.component.render.pool import Renderer
from hooks.component.render.process import Rendered, RenderFault
from tests.support.rendering import InProcess


def manifest(name):
    return json.dumps(thing(name))


def thing(name):
    return {"apiVersion": "v1", "kind": "Thing", "metadata": {"name": name}}


async def test_texts_and_bytes():
    renderer = Renderer(InProcess())
    assert await renderer.render("1", {"a.yaml": manifest("é")}, "") == [thing("é")]
    assert await renderer.render("2", {"a.yaml": manifest("é").encode()}, "") == [thing("é")]
    assert await renderer.render("3", {"a.yaml": b"a: \xff"}, "") == RenderFault(
        "a.yaml: the file is not encoded in UTF-8", permanent=True
    )


async def test_a_wrong_path_is_a_fault():
    fault = await Renderer(InProcess()).render("1", {"a.yaml": manifest("a")}, "b")
    assert fault == RenderFault('spec.path "b": no such folder in the source', permanent=True)


async def test_results_are_kept_by_digest_and_path():
    process = InProcess()
    renderer = Renderer(process)
    files = {"a/a.yaml": manifest("a"), "b/b.yaml": manifest("b"), "c/c.yaml": "- wrong"}
    first = await renderer.render("1", files, "a")
    assert await renderer.render("1", {}, "a") is first
    assert await renderer.render("1", files, "b") == [thing("b")]
    assert await renderer.render("2", {"a/a.yaml": manifest("new")}, "a") == [thing("new")]
    assert process.requests == 3
    assert await renderer.render("1", files, "c") == await renderer.render("1", files, "c")
    assert process.requests == 4


async def test_the_cache_is_bounded():
    process = InProcess()
    renderer = Renderer(process, cache_bytes=1_500)
    for digest in "1212":  # each counts as 624 bytes
        await renderer.render(digest, {"a.yaml": manifest(digest)}, "")
    assert process.requests == 2
    for digest in "1231":
        await renderer.render(digest, {"a.yaml": manifest(digest)}, "")
    assert process.requests == 4
    for _ in range(2):
        assert len(await renderer.render("large", {"a.yaml": manifest("a" * 2_000)}, "")) == 1
    assert process.requests == 6


class Slow:
    """Fails the first time, and notes whether requests overlap."""

    def __init__(self):
        self.requests = self.running = self.most = 0

    async def ask(self, request):
        self.requests += 1
        self.running += 1
        self.most = max(self.most, self.running)
        await asyncio.sleep(1)
        self.running -= 1
        return Rendered([], 0) if self.requests > 1 else RenderFault("stopped", permanent=False)


async def test_components_take_turns_and_only_lasting_results_are_kept():
    process = Slow()
    renderer = Renderer(process)
    results = await asyncio.gather(*(renderer.render(digest, {}, "") for digest in "11122"))
    assert results == [RenderFault("stopped", permanent=False), [], [], [], []]
    assert process.most == 1
    assert process.requests == 3


def answer(**files):
    return json.loads(worker.answer(json.dumps({"manifests": files}).encode()))


def test_a_set_that_is_too_large_is_refused(monkeypatch):
    monkeypatch.setattr(worker, "REPLY_BYTES", 2**20)
    text = json.dumps("x" * 2**18)
    repeated = f'{{"apiVersion": "v1", "kind": "Thing", "a": &a {text}, "b": [{", ".join(["*a"] * 7)}]}}'
    assert answer(a=repeated) == {
        "fault": "the objects have 2 MiB as JSON, and a Component can have 1; divide them among several Components"
    }


def test_a_reply_names_some_of_many_faults():
    said = answer(**{f"{number}.yaml": "5" for number in range(8)})["fault"]
    assert said.count("; ") == 5
    assert said.endswith("; and 3 more")

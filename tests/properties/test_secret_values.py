"""Any text in a Secret reaches an object, a server or a database unchanged, or it is refused."""

from __future__ import annotations

import asyncio
import json
import re
from base64 import b64decode
from collections.abc import Callable, Iterator
from typing import Any

import pytest
import yaml

from hooks.aruba.model.marks import PASSWORD, USER_DATA
from hooks.common.clock import seeded_random
from hooks.component.render.process import RenderResult
from tests.support.checks import condition
from tests.support.component.secret_inputs import render_with_inputs
from tests.support.databases import DBAAS_CHILD_KINDS, create_dbaas, dbaas_user, password_in_cloud, set_password
from tests.support.fleet import fleet, node_names, running_servers, secret, store_secret, variable
from tests.support.rendering import chart
from tests.support.resizing import built_from
from tests.support.sops import age_key, encrypted
from tests.support.system import System, running_system

PIECES = (
    *"!#$%&'()*+,-./:;<=>?@[\\]^_`{|}~\" \t\n\r",
    *("x9Zq", "7kAb", "a", "n", "0", "1", "007", "1e3", "0x1F", "48151623", "9007199254740993", "1.10"),
    *(
        "true",
        "No",
        "$$",
        "{{name}}",
        "null",
        "é",
        "😀",
        "\x85",
        "\u2028",
        "\ufeff",
        "\x01",
        ": ",
        " #",
        "- ",
        "---",
        "\r\n",
        "<no value>",
    ),
)
WRAPPERS = ("%s", "%s", "%s", "x9%sZq", "x9%sZq", "{%s}", "[%s]", "'%s'", '"%s"', "%s\n", "${%s}", "{{%s}}")
KEY = age_key()
HEAD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"
WIDGET = "apiVersion: example.org/v1\nkind: Widget\nmetadata: {name: db}\nspec:\n  word: ${V}\n"
PATCH = {"target": {"name": "db"}, "patch": "- {op: add, path: /metadata/labels, value: {a: b}}"}


def random_texts(seed: int, count: int) -> list[str]:
    rng = seeded_random(seed)
    return [rng.choice(WRAPPERS) % "".join(rng.choices(PIECES, k=rng.randint(1, 4))) for _ in range(count)]


def by_values(line: str, variables: dict[str, str] | None = None, **reference: str) -> Callable[[str], RenderResult]:
    def render(text: str) -> RenderResult:
        content = text if reference else yaml.safe_dump({"word": text})
        references = [{"name": "input", "key": "V", **reference}]
        return render_with_inputs(
            chart(a=HEAD + line), {"V": content}, valuesFrom=references, postBuild={"substitute": variables}
        )

    return render


def by_unquoted_word(text: str) -> RenderResult:
    """The word has no quotes, so the signs with which YAML begins a string, a collection or a block are left out."""
    content = f"word: {as_word(text)}\n"
    return render_with_inputs(chart(a=HEAD + ENCODED), {"values": content}, valuesFrom=[{"name": "input"}])


def as_word(text: str) -> str:
    return re.sub("[^!-~]", "", text).lstrip("'\"[{|>") + "7"


def by_variable(manifest: str, syntax: str, **changes: Any) -> Callable[[str], RenderResult]:
    post_build = {"syntax": syntax, "substituteFrom": [{"name": "input"}], "substitute": {"q": '"'}, **changes}
    return lambda text: render_with_inputs(chart(a=manifest), {"V": text}, postBuild=post_build)


def by_sops(is_manifest: bool, **spec: Any) -> Callable[[str], RenderResult]:
    def render(text: str) -> RenderResult:
        files: dict[str, str | bytes]
        if is_manifest:
            manifest = HEAD + yaml.safe_dump({"stringData": {"word": text}})
            files = {"a.yaml": encrypted("a.yaml", manifest, KEY, "--encrypted-regex=^stringData$")}
        else:
            files = {"kustomization.yaml": "secretGenerator: [{name: db, files: [word]}]"}
            files["word"] = encrypted("word", text, KEY)
        keys = {"a.agekey": KEY.private.decode()}
        return render_with_inputs(files, keys, decryption={"secretRef": {"name": "input"}}, **spec)

    return render


ENCODED = "data:\n  word: {{ .Values.word | toString | b64enc | quote }}"
QUOTED = "stringData:\n  word: {{ quote .Values.word }}"
IN_STRING = HEAD + "stringData:\n  word: %s\n"
WAYS = {
    "values": by_values(ENCODED),
    "values and variables": by_values(QUOTED, {"other": "a"}),
    "unquoted word": by_unquoted_word,
    "targetPath and variables": by_values(QUOTED, {"a": "b"}, targetPath="word"),
    "targetPath": by_values(ENCODED, targetPath="word"),
    "targetPath with quote": by_values(QUOTED, targetPath="word"),
    "targetPath without quotes": by_values("stringData:\n  word: {{ .Values.word }}", targetPath="word"),
    "SAP": by_variable(IN_STRING % "${V}", "SAP"),
    "SAP in any field": by_variable(WIDGET, "SAP"),
    "Flux": by_variable(IN_STRING % "${V}", "Flux"),
    "Flux in any field": by_variable(WIDGET, "Flux"),
    "Flux in quotes": by_variable(IN_STRING % "${q}${V}${q}", "Flux"),
}
SLOW_WAYS = {
    "SAP with a patch": by_variable(IN_STRING % "${V}", "SAP", patches=[PATCH]),
    "SOPS manifest": by_sops(is_manifest=True),
    "SOPS manifest with the profile": by_sops(is_manifest=True, skipTemplates=True, postBuild={"syntax": "Flux"}),
    "SOPS manifest and variables": by_sops(is_manifest=True, postBuild={"substitute": {"other": "a"}}),
    "SOPS file": by_sops(is_manifest=False),
    "SOPS file with the profile": by_sops(is_manifest=False, skipTemplates=True, postBuild={"syntax": "Flux"}),
}


def allowed_texts(way: str, text: str) -> Iterator[str]:
    """Yields the text, and the documented exceptions of a `targetPath` and of a variable."""
    yield as_word(text) if way == "unquoted word" else text
    if way.startswith(("values", "unquoted", "SOPS")):
        return
    line = re.sub(r"\r?\n\Z", "", text)
    for form in (text, line):
        forms = [form, form[1:-1]] if re.fullmatch(r"""(?s)(["']).*\1""", form) else [form]
        yield from forms
        if way.startswith("targetPath"):
            yield from (re.sub(r"\\([\\,{}])", r"\1", item) for item in forms)
    if re.fullmatch(r""""([^"\\]|\\.)*"|'([^']|'')*'""", line):
        yield from yaml.safe_load(f"[{line}]")


def arrives_or_is_refused(way: str, text: str, result: RenderResult) -> bool:
    if result.fault or result.warnings:
        return True
    [obj] = result.objects
    found = b64decode(obj["data"]["word"]).decode() if "data" in obj else obj.get("spec", obj.get("stringData"))["word"]
    if isinstance(found, list | dict):  # the API server refuses both in a Secret
        return obj["kind"] == "Secret" or isinstance(found, list)
    printed = found if isinstance(found, str) else "" if found is None else json.dumps(found)
    return any(printed == allowed for allowed in allowed_texts(way, text))


@pytest.mark.parametrize(
    ("way", "seed", "count"),
    [
        *(pytest.param(way, 0, 12, marks=pytest.mark.quick) for way in ("targetPath", "Flux")),
        *((way, 1, 150) for way in WAYS),
        *((way, 1, 20) for way in SLOW_WAYS),
    ],
)
def test_a_text_reaches_an_object_unchanged_or_is_refused(way: str, seed: int, count: int) -> None:
    render = (WAYS | SLOW_WAYS)[way]
    results = {text: render(text) for text in random_texts(seed, count)}
    assert [text for text, result in results.items() if not arrives_or_is_refused(way, text, result)] == []
    assert any(not (result.fault or result.warnings) for result in results.values())


async def is_refused(system: System, kind: str, name: str) -> bool:
    return "names the Secret" in condition(await system.get(kind, name), "Ready").get("message", "")


@pytest.mark.parametrize("way", ["userDataFrom", "variable", "variable in base64"])
async def test_a_text_reaches_a_server_unchanged_or_is_refused(way: str) -> None:
    texts = dict(zip(node_names(8), ["x9+Zq", *random_texts(2, 7)], strict=True))
    items = fleet(len(texts))
    for server in items[-len(texts) :]:
        source = variable("input", server["metadata"]["name"])
        if way == "userDataFrom":
            server["spec"]["userDataFrom"] = source
        else:
            encoding = {"encoding": "base64"} if "base64" in way else {}
            server["spec"] |= {"userData": "${V}", "userDataVariables": {"V": source | encoding}}

    async def is_decided() -> bool:
        return all([await is_refused(system, "CloudServer", name) for name in texts.keys() - running_servers(system)])

    async with running_system() as system:
        await store_secret(system, secret("input", USER_DATA if way == "userDataFrom" else PASSWORD, **texts))
        await system.apply(*items)
        await system.until(is_decided, within=900, every=5)
        sent = {name: built_from(server)[2] for name, server in running_servers(system).items()}
    arrived = {name: b64decode(text).decode() if "base64" in way else text for name, text in sent.items()}
    assert "node-1" in arrived
    assert arrived.items() <= texts.items()


@pytest.mark.kinds(*DBAAS_CHILD_KINDS)
async def test_a_text_becomes_the_password_of_a_database_user_or_is_refused() -> None:
    accepted = 0
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        for number, text in enumerate(random_texts(3, 16)):
            password = f"Canary-1-word{text}" if number % 2 else f"{text}Canary-1-word"
            before = await password_in_cloud(system)
            await set_password(system, password)
            await asyncio.sleep(120)
            after = await password_in_cloud(system)
            assert after in (before, password)
            assert after == password or (await system.status("DBaaSUser", "shop")).get("message")
            accepted += after == password
    assert accepted

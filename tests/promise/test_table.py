"""Checks the tables of promises: that they paraphrase all of the published texts, and that their tests exist."""

from __future__ import annotations

import ast
import hashlib
import re
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.support.shared import shared

HERE = Path(__file__).parent
ROOT = HERE.parents[1]


class Table(NamedTuple):
    """A published text, and the page and column that cover it."""

    text: str
    page: str
    column: str
    uncovered_words: int
    """How many words of the text promise nothing: headings, dates, table heads and lead-ins."""


TABLES = {
    "EN": Table("aruba-operator.en.txt", "aruba-operator.md", "English", uncovered_words=29),
    "IT": Table("aruba-operator.it.txt", "aruba-operator.md", "Italian", uncovered_words=32),
    "CO": Table("component-operator.en.txt", "component-operator.md", "English", uncovered_words=230),
}
"""The tables by the prefix of their row numbers. `text` is a file in `shared`, and `page` a file in this folder."""
NAMED_TEST = re.compile(r"`(tests/[\w/]+\.py)::(\w+)`")
MARKED_TEST = re.compile(r'@pytest\.mark\.promise\("([A-Z]{2}-\d+)"\)\n(?:async )?def (test_\w+)')
POSTPONED_PROOF = re.compile(r"\blater: (?P<subject>[A-Za-z][^;`#]{5,})$")  # a row says what has no test yet
QUOTATION_LENGTH = 5
"""This many equal words in a row count as a quotation."""


class Row(NamedTuple):
    number: str
    promise: str
    proof: str
    source: str
    """The published sentence, as `LINE/NUMBER OF WORDS/DIGEST`."""


@cache
def rows(prefix: str) -> tuple[Row, ...]:
    table = TABLES[prefix]
    lines = [line for line in (HERE / table.page).read_text(encoding="utf-8").splitlines() if line.startswith("|")]
    titles, _, *body = ([cell.strip() for cell in line.split("|")[1:-1]] for line in lines)
    found = []
    for cells in body:
        row = dict(zip(titles, cells, strict=True))
        (number,) = re.findall(rf"{prefix}-\d+", row["No."])
        found.append(Row(number, row["Promise"], row["Proved by"], row[table.column]))
    return tuple(found)


def published(prefix: str) -> str:
    return shared(f"promise/{TABLES[prefix].text}").read_text(encoding="utf-8")


def digest(words: Iterable[str]) -> str:
    return hashlib.sha256(" ".join(words).encode()).hexdigest()[:6]


def match_sources(text: str, sources: Iterable[str]) -> tuple[list[str], list[str]]:
    """Returns the sources that the text does not have in this order, and the words that no source covers."""
    placed = [(number, word) for number, line in enumerate(text.splitlines(), 1) for word in line.split()]
    words = [word for _, word in placed]
    missing, uncovered, end = [], [], 0
    for source in sources:
        line, count, wanted = source.split("/")
        starts = (at for at in range(end, len(words)) if placed[at][0] == int(line))
        start = next((at for at in starts if digest(words[at : at + int(count)]) == wanted), None)
        if start is None:
            missing.append(source)
        else:
            uncovered += words[end:start]
            end = start + int(count)
    return missing, uncovered + words[end:]


def word_sequences(text: str) -> set[tuple[str, ...]]:
    """Returns all runs of `QUOTATION_LENGTH` words, without case and punctuation. `spec.path` is one word."""
    words = re.findall(r"\w+(?:[./'’-]\w+)*", text.lower())
    return {tuple(words[at : at + QUOTATION_LENGTH]) for at in range(len(words) - QUOTATION_LENGTH + 1)}


@cache
def promise_tests() -> frozenset[tuple[str, str]]:
    """Returns the path and name of every test in this folder, except for this file."""
    files = [file for file in sorted(HERE.glob("test_*.py")) if file != Path(__file__)]
    return frozenset((str(file.relative_to(ROOT)), name) for file in files for name in names_of_tests(file))


@cache
def names_of_tests(file: Path) -> list[str]:
    tree = ast.parse(file.read_text(encoding="utf-8"))
    defs = [node for node in tree.body if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)]
    names = [node.name for node in defs if node.name.startswith("test_")]
    assert len(names) == len(set(names)), f"{file.name} defines a test twice: the first one never runs"
    return names


def exists(path: str, name: str) -> bool:
    file = ROOT / path
    return file.is_file() and name in names_of_tests(file)


def row_error(entry: Row) -> str | None:
    """Returns why this row is wrong, or None."""
    named = NAMED_TEST.findall(entry.proof)
    if missing := [each for each in named if not exists(*each)]:
        return f"names no test there is: {missing}"
    has_proof = named or POSTPONED_PROOF.search(entry.proof)
    return None if has_proof else "has neither a test nor a 'later:' with its subject"


@pytest.mark.parametrize("prefix", TABLES)
def test_the_rows_cover_the_published_text(prefix: str) -> None:
    missing, uncovered = match_sources(published(prefix), (entry.source for entry in rows(prefix)))
    assert missing == []
    assert [word for word in uncovered if word.endswith(".")] == [], "a sentence has no row"
    assert len(uncovered) == TABLES[prefix].uncovered_words


@pytest.mark.parametrize("prefix", TABLES)
def test_no_row_quotes_the_published_text(prefix: str) -> None:
    theirs = word_sequences(published(prefix))
    assert {entry.number: found for entry in rows(prefix) if (found := word_sequences(entry.promise) & theirs)} == {}


@pytest.mark.parametrize("prefix", TABLES)
def test_the_row_numbers_have_no_gap(prefix: str) -> None:
    numbers = [entry.number for entry in rows(prefix)]
    assert numbers == [f"{prefix}-{n:02}" for n in range(1, len(numbers) + 1)]


@pytest.mark.parametrize("prefix", TABLES)
def test_every_row_names_an_existing_test_or_what_is_missing(prefix: str) -> None:
    found = {entry.number: row_error(entry) for entry in rows(prefix)}
    assert {number: reason for number, reason in found.items() if reason} == {}


def test_every_promise_test_is_named_in_the_row_of_its_marker() -> None:
    named = {
        (test, entry.number) for prefix in TABLES for entry in rows(prefix) for test in NAMED_TEST.findall(entry.proof)
    }
    for path, name in promise_tests():
        numbers = {test: number for number, test in MARKED_TEST.findall((ROOT / path).read_text(encoding="utf-8"))}
        assert name in numbers, f"{path}::{name} needs the marker `promise` as its last decorator"
        assert ((path, name), numbers[name]) in named


@pytest.mark.parametrize(
    ("proof", "reason"),
    [
        ("", "neither"),
        ("later:", "neither"),
        ("`tests/promise/test_promises.py::test_flight`", "names no test"),
        ("later: wings for everybody", None),
    ],
)
def test_an_invalid_row_is_detected(proof: str, reason: str | None) -> None:
    found = row_error(Row("EN-99", "It flies.", proof, source=""))
    assert found is None if reason is None else found is not None and reason in found


def test_a_new_or_changed_sentence_of_the_published_text_is_detected() -> None:
    flies = f"2/2/{digest(['It', 'flies.'])}"  # line 2, 2 words, and their digest
    assert match_sources("Flight\nIt flies.", [flies]) == ([], ["Flight"])
    assert match_sources("Flight\nIt flies. It lands.", [flies]) == ([], ["Flight", "It", "lands."])
    assert match_sources("Flight\nIt swims.", [flies]) == ([flies], ["Flight", "It", "swims."])


def test_a_quotation_of_the_published_text_is_detected() -> None:
    assert word_sequences("So `it` flies, and then lands.") & word_sequences("It flies and then lands safely.")
    assert not word_sequences("It flies and then sinks.") & word_sequences("It flies and then lands safely.")

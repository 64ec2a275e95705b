"""Checks the tables of the published texts: their sentences, and the tests that they name."""

from __future__ import annotations

import ast
import re
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
PAGES = ROOT / "docs" / "reference"


class Table(NamedTuple):
    """The table of one published text: a section of a page."""

    text: str
    page: str
    section: str


TABLES = {
    "EN": Table("aruba-operator.en.txt", "promise.md", "English"),
    "IT": Table("aruba-operator.it.txt", "promise.md", "Italian"),
    "CO": Table("component-operator.en.txt", "component-operator/promise.md", "English"),
}
"""By the letters with which the numbers begin."""
UNNUMBERED = {"heading", "table head", "lead-in", "date", "example"}
NAMED = re.compile(r"`(tests/[\w/]+\.py)::(\w+)`")
OWN_NUMBER = re.compile(r"test_([a-z]{2})_(\d+)_")
LATER = re.compile(r"\blater: (?P<subject>[A-Za-z][^;`#]{5,})$")


class Row(NamedTuple):
    number: str
    text: str
    cover: str


def words(text: str) -> str:
    return " ".join(text.split())


@cache
def rows(letters: str) -> tuple[Row, ...]:
    table = TABLES[letters]
    section = (PAGES / table.page).read_text(encoding="utf-8").split(f"\n## {table.section}\n")[1].split("\n## ")[0]
    lines = [line for line in section.splitlines() if line.startswith("|")][2:]
    return tuple(row(line) for line in lines)


def row(line: str) -> Row:
    cells = [cell.strip().replace("\\|", "|") for cell in re.split(r"(?<!\\)\|", line)]
    assert len(cells) == 5, f"three cells are expected: {line}"
    return Row(*cells[1:4])


@cache
def promise_tests() -> frozenset[tuple[str, str]]:
    """Returns the path and name of every test in this folder, except for this file."""
    files = [file for file in sorted(HERE.glob("test_*.py")) if file != Path(__file__)]
    return frozenset((str(file.relative_to(ROOT)), name) for file in files for name in functions(file))


@cache
def functions(file: Path) -> list[str]:
    tree = ast.parse(file.read_text(encoding="utf-8"))
    defs = [node for node in tree.body if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)]
    names = [node.name for node in defs if node.name.startswith("test_")]
    assert len(names) == len(set(names)), f"{file.name} defines a test twice: the first one never runs"
    return names


def exists(path: str, name: str) -> bool:
    file = ROOT / path
    return file.is_file() and name in functions(file)


def problem(entry: Row) -> str | None:
    """Returns why this row is wrong, or None."""
    if entry.number == "–":
        return None if entry.cover in UNNUMBERED and not re.search(r"\.(\s|$)", entry.text) else "states something"
    named = NAMED.findall(entry.cover)
    if missing := [each for each in named if not exists(*each)]:
        return f"names no test there is: {missing}"
    return None if named or LATER.search(entry.cover) else "has neither a test nor a 'later:' with its subject"


@pytest.mark.parametrize("letters", TABLES)
def test_the_fragments_are_the_whole_text(letters: str) -> None:
    text = (HERE / "texts" / TABLES[letters].text).read_text(encoding="utf-8")
    assert words(" ".join(entry.text for entry in rows(letters))) == words(text)


@pytest.mark.parametrize("letters", TABLES)
def test_the_numbers_have_no_gap(letters: str) -> None:
    numbers = [entry.number for entry in rows(letters) if entry.number != "–"]
    assert numbers == [f"{letters}-{n:02}" for n in range(1, len(numbers) + 1)]


@pytest.mark.parametrize("letters", TABLES)
def test_every_number_has_its_test_or_says_what_will_bring_it(letters: str) -> None:
    found = {entry.number: problem(entry) for entry in rows(letters)}
    assert {number: reason for number, reason in found.items() if reason} == {}


def test_both_languages_promise_the_same() -> None:
    english, italian = ([entry.cover for entry in rows(letters) if entry.number != "–"] for letters in ("EN", "IT"))
    assert english == italian


def test_every_promise_test_is_named_under_its_own_number() -> None:
    named = {
        (test, entry.number) for letters in TABLES for entry in rows(letters) for test in NAMED.findall(entry.cover)
    }
    for test in promise_tests():
        number = OWN_NUMBER.match(test[1])
        assert number, f"{test} does not begin with the number of a sentence"
        assert (test, f"{number[1].upper()}-{number[2]}") in named


@pytest.mark.parametrize(
    ("entry", "reason"),
    [
        (Row("EN-99", "It flies.", ""), "neither"),
        (Row("EN-99", "It flies.", "later:"), "neither"),
        (Row("EN-99", "It flies.", "`tests/promise/test_promises.py::test_en_99_flight`"), "names no test"),
        (Row("–", "It flies. It lands.", "heading"), "states something"),
        (Row("–", "Flight", "nothing"), "states something"),
        (Row("EN-99", "It flies.", "later: wings for everybody"), None),
        (Row("–", "Flight", "heading"), None),
    ],
)
def test_a_row_that_does_not_hold_is_found(entry: Row, reason: str | None) -> None:
    found = problem(entry)
    assert found is None if reason is None else found is not None and reason in found

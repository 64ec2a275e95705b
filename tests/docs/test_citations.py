"""Every citation leads to a heading of a background page, a protocol or a list of cases, or to a row of a promise.

Code, tests and pages cite facts in short forms: `api §8.5`, `mc §3.5`, `protocol §7.2`, `inventory §4.1`, `go §2.1`.
Tests write the name of the file instead: `aruba-api.md §8.5`.
Only tests cite the lists of cases, mostly in markers. docs/background/README.md explains them. A section without the
name of a page, such as `§8.5`, is one of the same page.
"""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
BACKGROUND = ROOT / "docs" / "background"
PAGES = {
    "api": ("aruba-api.md",),
    "mc": ("metacontroller.md",),
    "protocol": ("../../hooks/aruba/engine/__init__.py",),
    "inventory": ("../../hooks/component/engine/__init__.py",),
    "go": ("go-operator.md", "../../tests/aruba/go_operator/scenarios.md"),
    "cases": ("../../tests/aruba/field-cases.md",),
    "CS": ("../../tests/component/scenarios.md",),
}
"""The pages that each short form ("word") of a citation stands for, relative to BACKGROUND."""
WORD_BY_PAGE = {(BACKGROUND / page).resolve(): word for word, pages in PAGES.items() for page in pages}
SECTION = re.compile(r"\b(api|mc|protocol|inventory|go) §([\d.]*\d)((?:(?:,|,? and| to)\s+§[\d.]*\d)*)")
CITED_FILE_NAME = re.compile(rf"\b({'|'.join(pages[0] for pages in PAGES.values())})(?= §)")
BARE_SECTION = re.compile(r"§([\d.]*\d)")
CASES = re.compile(r"(?<!  )\b[Cc]ases? (\d{1,3}(?:(?:, | and )\d{1,3})*)(?!\d)|\bmark\.field_case\(([\d, ]+)\)")
SCENARIOS = re.compile(r"\bCS (\d+(?:(?:, | and )\d+)*)|\bmark\.component_scenario\(([\d, ]+)\)")
GO_OPERATOR_FAULT = re.compile(r"\b(W\d+)\b(?![\"'=])")  # a numbered fault of the Go operator, on a page of `go`
PROMISE = re.compile(r"\b((?:EN|IT|CO)-\d+)\b")  # tests/promise: Aruba in English or Italian, or Component
UNKNOWN_DOCUMENT = re.compile(r"\b(?:design|behaviour|interfaces|declarations) §|\b(?:declarations|interfaces)\.md\b")
"""Names of documents that are not in the repository."""
PART_OF_ANY_CITATION = re.compile(r"§|\.md|[0-9]")
"""Lines without a match are replaced with a dot, since the other patterns are slow."""

FROZEN_DATA = ROOT / "tests/compat/frozen/data"


def tracked_files() -> list[Path]:
    listed = subprocess.run(["git", "ls-files"], cwd=ROOT, capture_output=True, text=True, check=True)
    ours = [ROOT / name for name in listed.stdout.split() if name.endswith((".py", ".md", ".toml", ".yaml", ".tpl"))]
    written = (path for path in ours if not path.is_relative_to(FROZEN_DATA))  # base64 can look like a citation
    return [path for path in written if path.exists() and path != Path(__file__)]


def headings(page: str) -> set[str]:
    """The numbers of a page's headings: `8.5`, `14`, `W19`."""
    return set(re.findall(r"^#{2,4} ([\d.]*\d|W\d+)\b", (BACKGROUND / page).read_text(), re.MULTILINE))


def citations(text: str, own_word: str = "") -> Iterator[tuple[str, str]]:
    """Yields each citation as a key of PAGES and a number. `own_word` is the key of the page that has the text."""
    if "§" in text:  # most files have none, and these patterns are slow
        text = CITED_FILE_NAME.sub(lambda name: WORD_BY_PAGE[BACKGROUND / name[0]], text)
        for word, first, more in SECTION.findall(text):
            yield from ((word, number) for number in (first, *BARE_SECTION.findall(more)))
        yield from ((own_word, number) for number in BARE_SECTION.findall(SECTION.sub("", text)))
    for word, pattern in (("cases", CASES), ("CS", SCENARIOS)):
        for in_prose, in_marker in pattern.findall(text):
            yield from ((word, str(int(number))) for number in re.findall(r"\d+", in_prose or in_marker))
    yield from (("go", fault) for fault in GO_OPERATOR_FAULT.findall(text))


def unresolved(path: Path) -> set[str]:
    text = path.read_text(errors="replace")  # some files in tests/inputs are not UTF-8
    text = "\n".join(line if PART_OF_ANY_CITATION.search(line) else "." for line in text.split("\n"))
    cited = citations(text, WORD_BY_PAGE.get(path.resolve(), ""))
    missing = {f"{word} {number}" for word, number in cited if number not in HEADINGS.get(word, ())}
    rows = set(PROMISE.findall(text)) - PROMISES
    return missing | rows | set(UNKNOWN_DOCUMENT.findall(text))


@pytest.mark.sweep
@pytest.mark.core
def test_every_citation_leads_to_a_heading() -> None:
    assert {str(path.relative_to(ROOT)): found for path in tracked_files() if (found := unresolved(path))} == {}


def test_a_citation_that_leads_nowhere_is_found() -> None:
    text = """x (api §8.2 to §8.5, §99.1, cases 14, 999), see §8.5, W19 and W98
        CS 46 and 91, CS 92: mark.component_scenario(7, 93) mark.component_scenario(94, 95)"""
    assert [row for row in citations(text) if row[1] not in HEADINGS.get(row[0], ())] == [
        ("api", "99.1"),
        ("", "8.5"),
        ("cases", "999"),
        *(("CS", str(number)) for number in range(91, 96)),
        ("go", "W98"),
    ]


HEADINGS = {word: {number for page in pages for number in headings(page)} for word, pages in PAGES.items()}
PROMISES = {row for page in (ROOT / "tests" / "promise").glob("*.md") for row in PROMISE.findall(page.read_text())}


def test_the_background_readme_or_testing_md_links_every_page_that_can_be_cited() -> None:
    readme, testing = (BACKGROUND / "README.md").read_text(), (ROOT / "TESTING.md").read_text()
    for page in (page for pages in PAGES.values() for page in pages):
        assert headings(page)
        assert f"]({page})" in readme or f"]({page.removeprefix('../../')})" in testing


@pytest.mark.sweep
@pytest.mark.core
def test_the_product_cites_no_list_of_cases() -> None:
    """These lists are beside the tests. A comment in the product states the fact."""
    texts = {path: path.read_text() for path in (ROOT / "hooks").rglob("*.py")}
    cited = {
        str(path)
        for path, text in texts.items()
        if any(item.search(text) for item in (CASES, SCENARIOS, GO_OPERATOR_FAULT))
    }
    assert cited == set()

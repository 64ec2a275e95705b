"""Every relative link of a Markdown page leads to a file that exists, and to a heading of it if it has an anchor."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from tests.docs.markdown import anchors, prose

ROOT = Path(__file__).parents[2]
LINK = re.compile(r"\]\(([^)\s]+)\)")


def pages() -> list[str]:
    listed = subprocess.run(["git", "ls-files", "*.md"], cwd=ROOT, capture_output=True, text=True, check=True)
    return [name for name in listed.stdout.splitlines() if (ROOT / name).exists()]


def broken_links(text: str, page: Path) -> list[str]:
    wrong = []
    for link in LINK.findall(text):
        target, _, anchor = link.partition("#")
        path = (page.parent / target).resolve() if target else page
        if "://" in link or link.startswith("mailto:"):
            continue
        if not path.exists() or (anchor and anchor not in anchors(prose(path))):
            wrong.append(link)
    return wrong


@pytest.mark.parametrize("name", pages())
def test_links_lead_to_files_and_headings(name: str) -> None:
    page = ROOT / name
    assert broken_links(prose(page), page) == []


def test_a_broken_link_is_found() -> None:
    page = ROOT / "README.md"
    text = "[a](SECURITY.md) [b](SECURITY.md#secrets) [c](none.md) [d](SECURITY.md#none) [e](#limits) [f](#none)"
    assert broken_links(text, page) == ["none.md", "SECURITY.md#none", "#none"]


def test_anchors_are_those_of_github() -> None:
    assert anchors("# A `kind`: what's new?\n## Size\n## Size\n") == {"a-kind-whats-new", "size", "size-1"}


def test_the_list_of_all_pages_is_complete() -> None:
    docs = ROOT / "docs"
    listed = set(re.findall(r"\]\((.+?)\)", (docs / "contents.md").read_text()))
    assert {page.relative_to(docs).as_posix() for page in docs.rglob("*.md")} - listed == {"contents.md"}

"""Every relative link of a Markdown page leads to a file that exists, and to a heading of it if it has an anchor."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from tests.docs.markdown import anchors, prose
from tools.docs.site.sources import is_for_contributors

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


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("name", pages())
def test_links_lead_to_files_and_headings(name: str) -> None:
    page = ROOT / name
    assert broken_links(prose(page), page) == []


def test_a_broken_link_is_found() -> None:
    page = ROOT / "README.md"
    text = "[a](SECURITY.md) [b](SECURITY.md#secrets) [c](none.md) [d](SECURITY.md#none) [e](#limits) [f](#none)"
    assert broken_links(text, page) == ["none.md", "SECURITY.md#none", "#none"]


def links_in_source(text: str) -> list[str]:
    """Returns the pages that a file names, also where a message adds an anchor to a constant."""
    for name, page in re.findall(r'^(\w+) = "(docs/\S+)"$', text, re.MULTILINE):
        text = text.replace(f"{{{name}}}", page)
    return re.findall(r"\bdocs/[\w/-]+\.md(?:#[\w-]+)?", text)


def test_messages_alerts_and_comments_link_to_pages_and_headings() -> None:
    folders = ("hooks", "helm", "examples", "metacontroller", "component-operator", "Containerfile", "Makefile")
    search = ["git", "grep", "-l", "docs/", "--", *folders]
    names = subprocess.run(search, cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()
    links = {link for name in names for link in links_in_source((ROOT / name).read_text())}
    assert "docs/operate/teams.md#keep-administrators-components-apart" in links
    assert broken_links(" ".join(f"[a]({link})" for link in sorted(links)), ROOT / "README.md") == []


def test_anchors_are_those_of_github() -> None:
    assert anchors("# A `kind`: what's new?\n## Size\n## Size\n") == {"a-kind-whats-new", "size", "size-1"}


def test_the_list_of_all_pages_is_complete() -> None:
    docs = ROOT / "docs"
    listed = set(re.findall(r"\]\((.+?)\)", (docs / "contents.md").read_text()))
    for_users = {
        name.removeprefix("docs/") for name in pages() if name.startswith("docs/") and not is_for_contributors(name)
    }
    assert for_users - listed == {"contents.md"}

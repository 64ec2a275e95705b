"""Writes the page that links to every other page, and to the sections of the guides, in the order of the navigation."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from tools.docs.site.navigation import expand_nav
from tools.docs.site.sources import HOME

PATH = "contents.md"
_OUTSIDE = "repository/"
"""The navigation has the files outside docs/ below this folder."""
_GUIDES = ("cloud/", "apps/", "operate/", "troubleshooting.md")
_STEP = re.compile(r"\d\. |(Check the result|Undo|Clean up|Next steps|Before you start)$")
"""Matches the headings that say nothing without the rest of their page."""
_CODE_BLOCK = re.compile(r"^```.*?^```$", re.DOTALL | re.MULTILINE)


def heading_anchor(title: str) -> str:
    """Returns the anchor that GitHub gives the first heading with this title."""
    return re.sub(r"[^\w\- ]", "", title.lower()).strip().replace(" ", "-")


def contents_page(docs: Path, generated: dict[str, str]) -> str:
    """`generated` has the pages that are about to be written, by their path."""
    config = (docs.parent / "mkdocs.yml").read_text("utf-8")
    nav = yaml.safe_load(config[config.index("\nnav:") :])["nav"]  # the other settings have Python tags
    pages = {page.relative_to(docs).as_posix(): page.read_text("utf-8") for page in docs.rglob("*.md")} | generated
    lines = ["<!-- Generated from mkdocs.yml by `make generate`: do not edit. -->", "# All pages"]
    for part in expand_nav(nav, (name for name in pages if name.endswith(".md"))):
        ((title, content),) = part.items()
        lines += ["", f"## {title}", "", *_list_items(content, docs, pages, "")]
    return "\n".join(lines) + "\n"


def _list_items(entry: Any, docs: Path, pages: dict[str, str], indent: str) -> Iterator[str]:
    if isinstance(entry, list):
        for child in entry:
            yield from _list_items(child, docs, pages, indent)
    elif isinstance(entry, dict):
        ((title, content),) = entry.items()
        if isinstance(content, list):
            yield f"{indent}- **{title}**"
            indent += "    "
        yield from _list_items(content, docs, pages, indent)
    elif entry != PATH:
        path = f"../{entry.removeprefix(_OUTSIDE)}" if entry.startswith((_OUTSIDE, HOME)) else entry
        text = pages.get(path) or (docs / path).read_text("utf-8")
        heading = re.search(r"^# (.+)", text, re.MULTILINE)
        item = f"{indent}- [{heading[1] if heading else path}]({path})"
        if path.startswith(_GUIDES) and (sections := _section_links(path, text)):
            item += f": {' · '.join(sections)}"
        yield item


def _section_links(path: str, text: str) -> list[str]:
    titles = re.findall(r"^## (.+)", _CODE_BLOCK.sub("", text), re.MULTILINE)
    return [f"[{title}]({path}#{heading_anchor(title)})" for title in titles if not _STEP.match(title)]

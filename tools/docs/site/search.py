"""Decides which pages the site's search finds, and which of them come first."""

from __future__ import annotations

import json
import re
from pathlib import Path

_LISTS = ("repository/tests/", "contents.md")
"""These pages name every subject without explaining it, so they would match most queries."""
_GUIDES = ("start/", "cloud/", "apps/", "operate/", "troubleshooting.md", "incident.md")
_LONG_TABLES = ("repository/helm/", "reference/messages.md")
"""Their many names, such as `DependencyInUse`, begin with common words. A whole name still finds its entry."""
_FOR_CONTRIBUTORS = (
    "architecture.md",
    "background/",
    "contributing/",
    "repository/benchmarks/",
    "repository/CONTRIBUTING.md",
    "repository/RELEASING.md",
    "repository/TESTING.md",
)
_REPETITIONS = ("it/", "repository/CHANGELOG.md", "reference/upgrade-notes.md")
"""These pages mention what another page explains."""


def search_settings(page: str) -> dict[str, float]:
    """Returns the page's entry `search` for the theme. Most who search want to do something, and read English."""
    if page.startswith(_LISTS):
        return {"exclude": True}
    if page.startswith(_GUIDES):
        return {"boost": 3}
    if page.startswith(_LONG_TABLES):
        return {"boost": 0.5}
    if page.startswith(_FOR_CONTRIBUTORS + _REPETITIONS):
        return {"boost": 0.1}
    return {"boost": 1}


def weigh_sections(index_file: Path) -> None:
    """Prefers the sections that name a task. The theme has only one weight for all sections of a page."""
    index = json.loads(index_file.read_text("utf-8"))
    for section in index["docs"]:
        section["boost"] *= _section_weight(section["location"])
    index_file.write_text(json.dumps(index, separators=(",", ":")), "utf-8")


def _section_weight(location: str) -> float:
    anchor = location.partition("#")[2]
    if not anchor:
        return 0.5  # the theme more than doubles the score of a page's introduction
    is_step = re.match(r"\d+-|check-the-|clean-up|undo$", anchor)
    return 0.6 if is_step else 1

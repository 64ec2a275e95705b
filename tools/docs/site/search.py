"""Decides which pages the site's search finds, and which of them come first."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import yaml

_LISTS = ("contents.md",)
"""These pages name every subject without explaining it, so they would match most queries."""
_GUIDES = ("start/", "cloud/", "apps/", "operate/", "troubleshooting.md", "incident.md")
_FIELDS = "reference/component-operator/spec.md"
"""This page is also the guide to sources, patches, variables, readiness and drift."""
_LONG_TABLES = ("repository/helm/", "reference/messages.md")
"""Their many names, such as `DependencyInUse`, begin with common words. A whole name still finds its entry."""
_REPETITIONS = ("it/", "repository/CHANGELOG.md")
"""These pages mention what another page explains."""
_LONG_SECTION = 350
"""A section with more words than this, such as a table of all settings, has the words of many queries by chance."""
_WEIGHTS = {"lead": 0.5, "page": 0.5, "keywords": 0.85, "title": 1.0}
"""How surely a word in each part names the section's subject, in rising order. The *lead* is the first paragraph."""


def search_settings(page: str) -> dict[str, float]:
    """Returns the page's entry `search` for the theme. Most who search want to do something, and read English."""
    if page.startswith(_LISTS):
        return {"exclude": True}
    if page.startswith(_GUIDES) or page == _FIELDS:
        return {"boost": 2}
    if page.startswith(_LONG_TABLES):
        return {"boost": 0.5}
    if page.startswith(_REPETITIONS):
        return {"boost": 0.1}
    return {"boost": 1}


def complete_index(index_file: Path) -> None:
    """Gives each section its own weight, two fields that the search matches but does not show, and its main words.

    The theme has only one weight for all sections of a page, and finds a section only by its own words. With the
    title of its page, "Helm hooks" finds the section "Hooks" of "Helm charts".
    """
    index = json.loads(index_file.read_text("utf-8"))
    synonyms = yaml.safe_load(Path(__file__).with_name("synonyms.yaml").read_text("utf-8"))
    titles = {section["location"]: section["title"] for section in index["docs"]}
    index["config"]["fields"] |= {"page": {"boost": 3}, "keywords": {"boost": 8}}
    for section in index["docs"]:
        page, _, anchor = section["location"].partition("#")
        section["boost"] *= _section_weight(anchor)
        section["page"] = titles[page] if anchor else ""
        section["isLong"] = len(section["text"].split()) > _LONG_SECTION
        section["keywords"] = " ".join(_keywords(section["title"], section["text"], synonyms))
        section["mainWords"] = _main_words(section, index["config"]["separator"])
    index_file.write_text(json.dumps(index, separators=(",", ":")), "utf-8")


def add_ranking(workers: Path) -> None:
    """Adds ranking.js to the theme's search worker, which is the only script in this folder.

    It comes first, so that it sees each query before the theme does.
    """
    (worker,) = workers.glob("search.*.js")
    ranking = Path(__file__).with_name("ranking.js").read_text("utf-8")
    worker.write_text(f"{ranking}\n{worker.read_text('utf-8')}", "utf-8")


def _main_words(section: dict[str, Any], separator: str) -> dict[str, float]:
    """Returns the words that say what a section is about, split as the search does, each with its weight."""
    lead = re.search(r"<p>(.*?)</p>", section["text"], re.DOTALL)
    parts = section | {"lead": lead[1] if lead else ""}
    main_words: dict[str, float] = {}
    for part, weight in _WEIGHTS.items():
        text = re.sub(r"<.*?>", " ", parts[part]).lower()
        main_words |= {word: weight for word in re.split(separator, text) if word}
    return main_words


def _keywords(heading: str, text: str, synonyms: dict[str, str]) -> list[str]:
    """Returns the synonyms of a heading, the words of its field names, and the terms in a table of equivalents."""
    keywords = [words for start, words in synonyms.items() if re.search(rf"\b{re.escape(start)}", heading.lower())]
    for name in re.findall(r"\b[a-z]+(?:[A-Z][a-z]+)+\b", heading):
        keywords += re.findall(r"[A-Z]?[a-z]+", name)
    if "equivalents" in heading:
        keywords += re.findall(r"<code>(.+?)</code>", text)
    return keywords


def _section_weight(anchor: str) -> float:
    """Prefers the sections that name a task."""
    if not anchor:
        return 0.3  # the theme more than doubles the score of a page's introduction
    is_step = re.match(r"\d+-|check-the-|clean-up|undo$", anchor)
    return 0.6 if is_step else 1

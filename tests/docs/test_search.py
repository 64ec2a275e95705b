"""What the site's search relies on: the pages in its index, their weights, and the words of their headings."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from functools import cache

import pytest
import yaml

from tests.docs.markdown import prose
from tests.support.pages import REPO_ROOT
from tools.docs.site.search import add_ranking, complete_index, search_settings
from tools.docs.site.sources import collect_pages

needs_node = pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js: install the package nodejs")


@cache
def separator() -> str:
    config = (REPO_ROOT / "mkdocs.yml").read_text()
    plugins = config[config.index("\nplugins:") : config.index("\nextra_css:")]  # other settings have Python tags
    (plugin,) = yaml.safe_load(plugins)["plugins"]
    return plugin["search"]["separator"]


def words(text: str) -> set[str]:
    """Splits a text as the search does."""
    return set(re.split(separator(), text.lower())) - {""}


def test_guides_rank_above_the_reference_and_the_reference_above_other_pages():
    pages = "operate/install.md", "reference/commands.md", "it/get-started.md", "repository/CHANGELOG.md"
    guide, reference, *others = (search_settings(page)["boost"] for page in pages)
    assert guide > reference > max(others)


@pytest.mark.sweep
@pytest.mark.core
def test_only_the_list_of_pages_is_left_out():
    assert {page for page in collect_pages(REPO_ROOT) if search_settings(page).get("exclude")} == {"contents.md"}


def completed(tmp_path, *sections: tuple[str, str, str]) -> list[dict]:
    """Returns the sections of an index, each given as its location, heading and text, with what the build adds."""
    index_file = tmp_path / "index.json"
    docs = [{"location": location, "title": title, "text": text, "boost": 3} for location, title, text in sections]
    index_file.write_text(json.dumps({"config": {"fields": {"title": {}}, "separator": separator()}, "docs": docs}))
    complete_index(index_file)
    index = json.loads(index_file.read_text())
    assert set(index["config"]["fields"]) == {"title", "page", "keywords"}
    return index["docs"]


def test_a_task_ranks_above_its_steps_and_the_introduction_of_its_page(tmp_path):
    locations = "a.html#restore", "a.html#1-restore-the-key", "a.html"
    task, *others = (section["boost"] for section in completed(tmp_path, *((place, "", "") for place in locations)))
    assert task == 3 > max(others)


def test_a_section_is_found_by_the_title_of_its_page(tmp_path):
    sections = completed(tmp_path, ("a.html", "Helm charts", ""), ("a.html#hooks", "Hooks", ""))
    assert [section["page"] for section in sections] == ["", "Helm charts"]


def test_the_main_words_of_a_section_weigh_most_in_its_heading(tmp_path):
    text = "<p>Run a <code>Job</code> as a task.</p> <p>Other words</p>"
    _, section = completed(tmp_path, ("a.html", "Git", ""), ("a.html#reboot", "Reboot tasks", text))
    assert section["mainWords"] == {"reboot": 1, "task": 1, "restart": 0.85, "git": 0.5, "run": 0.5, "job": 0.5}


@pytest.mark.parametrize(
    ("heading", "keywords"),
    [
        ("Reboot it", "restart"),
        ("A preboot check", ""),
        ("spec.reapplyInterval", "reapply Interval"),
        ("Commands and their equivalents", "flux diff plan"),
        ("Commands", ""),
    ],
)
def test_a_section_is_found_by_the_words_of_other_tools(tmp_path, heading, keywords):
    (section,) = completed(tmp_path, ("a.html", heading, "<code>flux diff</code> is <code>plan</code>"))
    assert section["keywords"] == keywords


@pytest.mark.sweep
@pytest.mark.core
def test_each_synonym_belongs_to_a_heading():
    synonyms = yaml.safe_load((REPO_ROOT / "tools/docs/site/synonyms.yaml").read_text())
    headings = "\n".join(re.findall(r"^#{1,3} .+", "\n".join(collect_pages(REPO_ROOT).values()), re.MULTILINE)).lower()
    assert [start for start in synonyms if start not in headings] == []


@pytest.mark.parametrize(
    ("text", "same_as"),
    [
        ("(`prevent_destroy`), spec.timeout", "prevent destroy spec timeout"),
        ("how do I install a chart in it?", "install chart"),
        ("deletion of snapshots", "delete snapshot"),
    ],
)
def test_punctuation_stop_words_and_endings_do_not_count(text, same_as):
    assert words(text) == words(same_as)
    assert len(words(text)) == len(same_as.split())


@pytest.mark.parametrize(
    ("query", "page"),
    [
        ("Slack", "operate/monitor.md"),
        ("Prometheus", "operate/monitor.md"),
        ("stuck terminating", "troubleshooting.md"),
        ("prevent destroy", "operate/deletion.md"),
        ("dependsOn", "reference/component-operator/spec.md"),
        ("health checks", "reference/component-operator/spec.md"),
        ("suspend reconciliation", "reference/component-operator/spec.md"),
        ("dry run", "operate/gitops.md"),
        ("migrate from Flux", "apps/from-flux.md"),
        ("multi-tenancy", "operate/teams.md"),
    ],
)
def test_a_heading_has_the_words_that_users_type(query, page):
    """The search ranks a match in a heading far above a match in the text."""
    headings = re.findall(r"^#{1,3} (.+)", prose(REPO_ROOT / "docs" / page), re.MULTILINE)
    assert any(words(query) <= words(heading) for heading in headings)


def section(location: str, score: float, *, missing: str = "", is_long: bool = False, **main_words: float) -> dict:
    """Returns a result of the theme's search for "grow disk asap". No section has the last word."""
    terms = {word: word != missing for word in ("grow", "disk")} | {"asap": False}
    return {"location": location, "score": score, "terms": terms, "isLong": is_long, "mainWords": main_words}


def run_worker(tmp_path, theme: str, request: dict) -> dict:
    """Sends a request to a search worker whose theme replies with this expression, and returns the reply."""
    worker = tmp_path / "search.1.min.js"
    worker.write_text(f'self.addEventListener("message", (event) => self.postMessage({theme})); // theme')
    add_ranking(tmp_path)
    script = f"""
        globalThis.self = new EventTarget();
        self.postMessage = (message) => console.log(JSON.stringify(message));
        {worker.read_text()}
        self.dispatchEvent(Object.assign(new Event("message"), {json.dumps({"data": request})}));
    """
    return json.loads(subprocess.run(["node"], input=script, capture_output=True, text=True, check=True).stdout)


def ranked(tmp_path, pages: list[list[dict]]) -> list[list[str]]:
    """Returns the locations in the order that the site's script gives them."""
    reply = run_worker(tmp_path, json.dumps({"data": {"items": pages}}), {"data": "grow disk asap"})
    return [[item["location"] for item in page] for page in reply["data"]["items"]]


@pytest.mark.sweep
@pytest.mark.core
@needs_node
def test_the_theme_gets_a_query_without_punctuation(tmp_path):
    reply = run_worker(tmp_path, "event.data", {"data": "--dry-run: pending-upgrade, città"})
    assert reply == {"data": "dry run pending upgrade città"}


@pytest.mark.sweep
@pytest.mark.core
@needs_node
def test_sections_with_all_words_rank_first(tmp_path):
    pages = [
        [section("one word", 90, missing="disk"), section("text", 2)],
        [section("long table", 50, is_long=True)],
        [section("one word in the heading", 90, missing="grow", disk=1)],
        [section("heading", 1, is_long=True, grow=1, disk=1)],
    ]
    assert ranked(tmp_path, pages) == [["heading"], ["text", "one word"], ["one word in the heading"], ["long table"]]


@pytest.mark.sweep
@pytest.mark.core
@needs_node
def test_sections_with_the_words_in_prominent_places_rank_first(tmp_path):
    best_first = [
        section("exact heading", 1, grow=1, disk=1),
        section("special case", 2, grow=1, disk=1, encrypted=1),
        section("longer word", 3, growpart=1, disk=1),
        section("first paragraph", 4, grow=0.5, disk=0.5),
        section("text", 90),
        section("text of the reference", 5),
    ]
    assert ranked(tmp_path, [best_first[::-1]]) == [[item["location"] for item in best_first]]

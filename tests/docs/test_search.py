"""What the site's search relies on: the pages in its index, their weights, and the words of their headings."""

from __future__ import annotations

import json
import re

import pytest
import yaml

from tests.docs.markdown import prose
from tests.support.pages import REPO_ROOT
from tools.docs.site.search import search_settings, weigh_sections
from tools.docs.site.sources import collect_pages


def words(text: str) -> set[str]:
    """Splits a text as the search does."""
    config = (REPO_ROOT / "mkdocs.yml").read_text()
    plugins = config[config.index("\nplugins:") : config.index("\nextra_css:")]  # other settings have Python tags
    (plugin,) = yaml.safe_load(plugins)["plugins"]
    return set(re.split(plugin["search"]["separator"], text.lower())) - {""}


def test_guides_rank_above_the_reference_and_the_reference_above_other_pages():
    pages = "operate/install.md", "reference/commands.md", "it/local-mode.md", "repository/TESTING.md"
    guide, reference, *others = (search_settings(page)["boost"] for page in pages)
    assert guide > reference > max(others)


def test_only_the_lists_of_tests_and_of_pages_are_left_out():
    pages = collect_pages(REPO_ROOT)
    test_lists = {page for page in pages if page.startswith("repository/tests/")}
    assert "repository/tests/aruba/field-cases.md" in test_lists
    assert {page for page in pages if search_settings(page).get("exclude")} == test_lists | {"contents.md"}


def test_a_task_ranks_above_its_steps_and_the_introduction_of_its_page(tmp_path):
    index_file = tmp_path / "index.json"
    locations = "a.html#restore", "a.html#1-restore-the-key", "a.html"
    index_file.write_text(json.dumps({"docs": [{"location": location, "boost": 3} for location in locations]}))
    weigh_sections(index_file)
    task, *others = (section["boost"] for section in json.loads(index_file.read_text())["docs"])
    assert task == 3 > max(others)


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
        ("prevent destroy", "cloud/deletion.md"),
        ("dependsOn", "apps/order.md"),
        ("health checks", "apps/order.md"),
        ("suspend reconciliation", "apps/drift.md"),
        ("dry run", "operate/pipelines.md"),
        ("migrate from Flux", "apps/from-flux.md"),
        ("multi-tenancy", "operate/teams-components.md"),
    ],
)
def test_a_heading_has_the_words_that_users_type(query, page):
    """The search ranks a match in a heading far above a match in the text."""
    headings = re.findall(r"^#{1,3} (.+)", prose(REPO_ROOT / "docs" / page), re.MULTILINE)
    assert any(words(query) <= words(heading) for heading in headings)

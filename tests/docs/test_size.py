"""The manual stays short. To make room, drop repetition or move detail to the reference; do not compress sentences."""

from __future__ import annotations

from tests.support.pages import REPO_ROOT

GUIDES = ("README.md", "troubleshooting.md", "start/*.md", "cloud/*.md", "apps/*.md", "together/*.md", "operate/*.md")


def count_words(*patterns: str) -> int:
    return sum(len(page.read_text().split()) for pattern in patterns for page in (REPO_ROOT / "docs").glob(pattern))


def test_tutorials_guides_and_explanations_are_within_their_word_limit():
    assert 0 < count_words(*GUIDES) < 32_000


def test_all_pages_together_are_within_their_word_limit():
    assert count_words("**/*.md") < 105_000


def test_contributing_md_is_within_its_word_limit():
    """Details belong in TESTING.md and RELEASING.md."""
    assert 0 < count_words("../CONTRIBUTING.md") <= 2_000

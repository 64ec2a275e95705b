"""The page of messages is up to date. Each message names the object or field, and the next step."""

from __future__ import annotations

import re

import pytest

from tests.docs.messages import CHAPTERS, PAGE, SHARED, Entry, page, read_rows
from tests.docs.situation import Situation, play

ALL = [(chapter.title, situation) for chapter in CHAPTERS for situation in chapter.situations]
ABOUT_OTHERS = (
    "WaitingForReferences",
    "DependencyFailed",
    "DependencyInUse",
    "IntentionValidationFailed",
    "PostValidationFailed",
    "ChangeRefused",
    "Drifted",
    "AlreadyExists",
    "Ambiguous",
    "ExternallyDeleted",
    "ChildrenExist",
    "InUse",
    "SnapshotsExist",
)
"""Reasons that are always about another object or a field, which the message must name."""
REQUESTS = "set|choose|delete|remove|correct|check|create|repair|restore|detach|grant|see|refer|add|change|use"
CONTINUES = "waiting until|waiting for|the operator|no action is needed|next|creating|deletion"
NEXT_STEP = re.compile(rf"\b({REQUESTS}|{CONTINUES})\b", re.IGNORECASE)
"""What a person can do, or what the operator does or waits for."""
INVALID_FIELD = re.compile(r"validation failed: .*(spec\.\w+| must | is not permitted: )")
"""A validation error that names the field or the requirement needs no further advice."""


@pytest.mark.sweep
@pytest.mark.parametrize(("chapter", "situation"), ALL, ids=[f"{chapter}: {one.title}" for chapter, one in ALL])
async def test_the_page_shows_the_message(chapter: str, situation: Situation) -> None:
    """If this fails after a change of a message: run `python -m tests.docs.messages --write`."""
    report = await play(situation)
    sections, entry = read_rows(PAGE.read_text()), Entry(chapter, report)
    assert not situation.listed or any(row.shows(entry) for row in (*sections[chapter], *sections[SHARED])), report
    assert situation.names in report.message
    assert report.advice or NEXT_STEP.search(report.message) or INVALID_FIELD.match(report.message), report.message


def test_the_page_has_the_reasons_of_the_situations_and_no_others() -> None:
    text = PAGE.read_text()
    sections = read_rows(text)
    assert {row.reason for rows in sections.values() for row in rows} == {situation.reason for _, situation in ALL}
    assert page(sections) == text


def test_messages_about_others_name_them() -> None:
    assert [situation.title for _, situation in ALL if situation.reason in ABOUT_OTHERS and not situation.names] == []

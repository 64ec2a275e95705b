"""The page of messages is up to date. Each message names the object or field, and the next step."""

from __future__ import annotations

import re

import pytest

from tests.docs.messages import CHAPTERS, PAGE, page, read_rows, row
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
REQUESTS = "set|choose|delete|remove|correct|check|create|repair|restore|detach|give|add|change|use"
CONTINUES = "waiting until|waiting for|the operator|no action is needed|next|creating|deletion"
NEXT_STEP = re.compile(rf"\b({REQUESTS}|{CONTINUES})\b", re.IGNORECASE)
"""What a person can do, or what the operator does or waits for."""


@pytest.mark.sweep
@pytest.mark.parametrize(("chapter", "situation"), ALL, ids=[f"{chapter}: {one.title}" for chapter, one in ALL])
async def test_the_page_shows_the_message(chapter: str, situation: Situation) -> None:
    """If this fails after a change of a message: run `python -m tests.docs.messages --write`."""
    report = await play(situation)
    assert read_rows(PAGE.read_text())[chapter, situation.title] == row(situation.title, report)
    assert situation.names in report.message
    assert NEXT_STEP.search(report.message), report.message


def test_the_page_has_every_situation_once() -> None:
    text = PAGE.read_text()
    rows = read_rows(text)
    assert [*rows] == [(chapter, situation.title) for chapter, situation in ALL]
    assert page(rows) == text


def test_messages_about_others_name_them() -> None:
    assert [situation.title for _, situation in ALL if situation.reason in ABOUT_OTHERS and not situation.names] == []

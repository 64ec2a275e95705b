"""The page of messages is up to date. Each message names the object or field, and the next step."""

from __future__ import annotations

import re

import pytest

from tests.docs.messages import CLOUD_SITUATIONS, PAGE, page, report_for  # a situation provokes one message
from tests.docs.situation import Report
from tests.docs.situations_components import COMPONENT_SITUATIONS

REASONS_THAT_NEED_A_NAME = (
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
ADVICE_VERBS = "set|choose|delete|remove|correct|check|create|repair|restore|detach|grant|see|refer|add|change|use"
PROGRESS_PHRASES = "waiting until|waiting for|the operator|no action is needed|next|creating|deletion|reconnecting"
NEXT_STEP = re.compile(rf"\b({ADVICE_VERBS}|{PROGRESS_PHRASES})\b", re.IGNORECASE)
"""What a person can do, or what the operator does or waits for."""
INVALID_FIELD = re.compile(r"validation failed: .*(spec\.\w+| must | is not permitted: )")
"""A validation error that names the field or the requirement needs no further advice."""


def assert_has_only_the_first_advice(report: Report) -> None:
    """The status names `why` for any other advice, and never has advice that destroys data."""
    advice = report.parts.advice
    shown = [item for item in advice if str(item) in report.stored_text]
    assert shown == [item for item in advice[:1] if not item.destroys_data], report.stored_text
    assert ("kubectl aruba why" in report.stored_text) == (len(shown) < len(advice)), report.stored_text


@pytest.mark.sweep
@pytest.mark.core
def test_the_page_is_up_to_date_and_each_message_has_a_next_step() -> None:
    """If this fails after a change of a message: run `python -m tests.docs.messages --write`."""
    reports = [report_for(situation) for situation in CLOUD_SITUATIONS]  # each runs the operator
    for situation, report in zip(CLOUD_SITUATIONS, reports, strict=True):
        assert situation.must_name in report.message, situation.title
        assert report.advice or NEXT_STEP.search(report.message) or INVALID_FIELD.match(report.message), report.message
        assert_has_only_the_first_advice(report)
    assert page(reports, map(report_for, COMPONENT_SITUATIONS)) == PAGE.read_text()


def test_messages_about_other_objects_name_those_objects() -> None:
    assert [
        situation.title
        for situation in CLOUD_SITUATIONS
        if situation.reason in REASONS_THAT_NEED_A_NAME and not situation.must_name
    ] == []

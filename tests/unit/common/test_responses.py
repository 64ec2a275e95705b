"""The cloud's own words and its trace ID follow the cause and the advice."""

import pytest

from hooks.cli.output.formatting import wrap_message
from hooks.cli.previews.output import PlanReport, as_text
from hooks.common.advice import Advice, Message
from hooks.common.advice.details import details_of, read_message, status_text
from hooks.common.advice.responses import with_quote, without_attempt
from hooks.kube.events import EventContent, build_event
from tests.support.time import EPOCH

RETRY = Advice("retry", "To retry, run", ("retry",))
KEEP = Advice("keep", "To keep it, run", ("keep",))
CAUSES = [
    pytest.param("Delete failed: Locked (HTTP 409, trace 00-ab). Unlock it", "Trace ID: 00-ab", id="trace ID"),
    pytest.param(
        with_quote("Unlock it", "Locked (HTTP 409, trace 00-ab)"),
        "The cloud said: Locked (HTTP 409, trace 00-ab)",
        id="quotation",
    ),
]


@pytest.mark.parametrize(("cause", "response"), CAUSES)
def test_the_response_is_last_in_a_status_and_in_the_output_of_commands(cause, response):
    message = Message(cause, (RETRY, KEEP)).fitted()
    assert message.fitted() == message
    text = status_text(message, "aruba", ("vpc/shop",))
    plan = as_text(PlanReport([message], "", {}, has_changes=True, succeeds=False))
    for shown in (text, str(message), "\n".join(wrap_message(message)), plan.strip()):
        assert shown.index("Unlock it") < shown.index("To retry") < shown.index("00-ab")
        assert shown.endswith(response)
    assert read_message({"details": details_of(message)}, text) == message


def test_the_advice_in_the_status_of_an_earlier_release_is_still_read():
    cause = "Delete failed: Locked (HTTP 409, trace 00-ab)"
    message = Message(cause, (RETRY,))
    assert read_message({"details": details_of(message)}, f"{cause}. {RETRY}") == message


@pytest.mark.parametrize(("cause", "response"), CAUSES)
def test_another_trace_id_gives_the_same_event_and_another_error_does_not(cause, response):
    def name_of_event(text):
        content = EventContent(warning=True, reason="Conflict", message=str(Message(text)))
        return build_event({"kind": "VPC", "metadata": {"name": "shop"}}, content, "operator", EPOCH)["metadata"][
            "name"
        ]

    assert name_of_event(cause) == name_of_event(cause.replace("00-ab", "00-cd"))
    assert name_of_event(cause) != name_of_event(cause.replace("Locked", "Busy"))


def test_a_parent_quotes_neither_the_trace_id_nor_the_time_of_the_retry():
    text = "Create failed: Unpaid (HTTP 402, trace 00-ab). The operator retries at 2026-07-01T08:00:15Z"
    assert without_attempt(text) == "Create failed: Unpaid (HTTP 402). The operator retries"

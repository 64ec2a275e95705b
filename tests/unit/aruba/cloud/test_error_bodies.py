"""Recorded error bodies: the `Cause` of each, and the text that users see (aruba-api.md §5.3, §5.5).

SEMANTIC is an error in the spec, NOT_READY a possibly temporary refusal, and TECHNICAL a server or network error.
"""

from __future__ import annotations

import json
from typing import Any

import pytest

from hooks.aruba.cloud.errors import classify_response
from hooks.aruba.model.failure import Cause, Failure
from tests.support.types import Object

PROBLEM_HEADERS = {"content-type": "application/problem+json"}
TRACE = "00-86dd2c3651e19162ea8007a9c961c43a-a89dcb232bcfacd4-00"
VALIDATION_TITLE = "One or more validation errors occurred."
PROBLEM_TYPE_PREFIX = "https://tools.ietf.org/html/rfc9110#section-15.5"


def classify(body: Object, status: int = 0) -> Failure:
    return classify_response(status or body["status"], PROBLEM_HEADERS, json.dumps(body).encode())


def validation_error_body(errors: Any, title: str = VALIDATION_TITLE) -> Object:
    """The error body from Aruba's documentation, with these errors."""
    return {
        "type": f"{PROBLEM_TYPE_PREFIX}.1",
        "title": title,
        "status": 400,
        "instance": "projects/P/providers/Aruba.Network/vpcs",
        "traceId": TRACE,
        "errors": errors,
    }


def plain_error_body(detail: str) -> Object:
    type_url = "https://httpstatuses.io/400"
    return {"type": type_url, "title": "Bad Request", "status": 400, "detail": detail, "traceId": TRACE}


REGION_ERROR = "Name: Location Value: string not found."  # the API's words for the unknown region "string"
STATUS_ERROR = "Status: Invalid status"
SHAPES = {
    "field": ([{"field": "Name", "message": "Location Value: string not found."}], Cause.SEMANTIC, REGION_ERROR),
    "fieldName": ([{"fieldName": "Status", "errorMessage": "Invalid status"}], Cause.NOT_READY, STATUS_ERROR),
    "propertyName": (
        [{"propertyName": "CronExpression", "errorMessage": "invalid cron format"}],
        Cause.SEMANTIC,
        "CronExpression: invalid cron format",
    ),
    "map": ({"Tag": ["length must be at least 4"]}, Cause.SEMANTIC, "Tag: length must be at least 4"),
}
"""By the key that names the faulty field, or "map": the member `errors`, the expected cause, and the expected text."""


@pytest.mark.parametrize("shape", SHAPES)
def test_each_recorded_shape_of_errors_gives_the_same_text(shape: str) -> None:
    errors, cause, line = SHAPES[shape]
    failure = classify(validation_error_body(errors))._replace(fields=())  # ignores the list of faulty fields
    assert failure == Failure(
        cause,
        f"{line} (HTTP 400, trace {TRACE})",  # without the title, which says nothing
        status=400,
        title=VALIDATION_TITLE,
        detail=f"Validation: {line}",
        trace=TRACE,
        sent=False,  # the API refused the request, so it had no effect
    )


CASES_BY_STATUS = {
    "404": (
        {"type": f"{PROBLEM_TYPE_PREFIX}.5", "title": "Not Found", "status": 404, "traceId": "00-...-00"},
        Cause.GONE,
        "Not Found (HTTP 404, trace 00-...-00)",
        False,
    ),
    "403": (
        {
            "type": f"{PROBLEM_TYPE_PREFIX}.4",
            "title": "Forbidden",
            "status": 403,
            "detail": "User is not authorized to perform the operation on the resource.",
        },
        Cause.FORBIDDEN,
        "Forbidden: User is not authorized to perform the operation on the resource. (HTTP 403)",
        False,
    ),
    "500": (
        {"title": "Internal Server Error", "status": 500, "traceId": TRACE},
        Cause.TECHNICAL,
        f"Internal Server Error (HTTP 500, trace {TRACE})",
        True,
    ),
}
"""By status: the body, the expected cause and text, and whether the request may have had an effect."""


@pytest.mark.parametrize("example", CASES_BY_STATUS)
def test_recorded_bodies_of_statuses_other_than_400(example: str) -> None:
    body, cause, text, sent = CASES_BY_STATUS[example]
    failure = classify(body)
    assert (failure.cause, failure.text, failure.sent) == (cause, text, sent)
    assert (failure.title, failure.detail) == (body["title"], body.get("detail", ""))


def test_a_gateway_error_without_a_body_gets_a_default_title() -> None:
    failure = classify_response(502, {}, b"")
    assert failure.cause is Cause.TECHNICAL
    assert (failure.title, failure.text) == ("Unknown API error", "Unknown API error (HTTP 502)")


KNOWN_MESSAGES = (
    "project can't be deleted due to the presence of resources",
    "subnet not in valid status",
    "used by another resource",
    "cannot delete default VPC",
    "Location Invalid",
    "subnet.cidr overlaps with an existing subnet",
    "DataCenter cannot be modified",
    "Product not found in catalog",
    "Specified Database name is not found",
)
"""Messages that the real API is known to send, although the form of their error bodies is not recorded."""


@pytest.mark.parametrize("message", KNOWN_MESSAGES)
def test_a_known_message_that_names_no_field_has_the_cause_not_ready(message: str) -> None:
    failure = classify(plain_error_body(message))
    assert (failure.cause, failure.title, failure.detail) == (Cause.NOT_READY, "Bad Request", message)
    assert failure.text == f"Bad Request: {message} (HTTP 400, trace {TRACE})"
    assert not failure.sent


@pytest.mark.parametrize("message", KNOWN_MESSAGES)
def test_a_known_message_about_a_field_is_an_error_in_the_spec(message: str) -> None:
    failure = classify(validation_error_body([{"field": "Thing", "message": message}]))
    assert (failure.cause, failure.detail) == (Cause.SEMANTIC, f"Validation: Thing: {message}")


FIELD_ERRORS = (
    ("Status", "Invalid status", Cause.NOT_READY),
    ("Tag", "length must be at least 4", Cause.SEMANTIC),
    ("Name", "Location Value: string not found.", Cause.SEMANTIC),
)
MEMBER_NAMES = (  # the keys for the field and for the message in an entry of `errors`
    ("field", "message"),
    ("fieldName", "errorMessage"),
    ("propertyName", "errorMessage"),
    ("name", "error"),
    ("Name", "Description"),
)


@pytest.mark.parametrize(("field", "message", "cause"), FIELD_ERRORS)
def test_known_messages_about_a_field_have_one_cause_in_every_shape(field: str, message: str, cause: Cause) -> None:
    shapes: list[Any] = [[{field_key: field, message_key: message}] for field_key, message_key in MEMBER_NAMES]
    failures = [classify(validation_error_body(errors)) for errors in [*shapes, {field: [message]}, {field: message}]]
    assert {(failure.cause, failure.detail) for failure in failures} == {(cause, f"Validation: {field}: {message}")}


def test_an_invalid_status_with_another_error_is_an_error_in_the_spec() -> None:
    both = [{"fieldName": name, "errorMessage": message} for name, message, _ in FIELD_ERRORS[:2]]
    failure = classify(validation_error_body(both))
    assert failure.cause is Cause.SEMANTIC
    assert failure.detail == "Validation: Status: Invalid status; Tag: length must be at least 4"


@pytest.mark.parametrize("status", [401, 403, 404, 405, 409, 422, 429, 500, 503])
def test_the_http_status_decides_the_cause_and_the_body_gives_the_text(status: int) -> None:
    """The body says 400, as if a gateway had changed the status of the response."""
    failure = classify(validation_error_body(SHAPES["field"][0]), status)  # the errors with REGION_ERROR
    expected = {
        401: Cause.CREDENTIALS,
        403: Cause.FORBIDDEN,
        404: Cause.GONE,
        405: Cause.SEMANTIC,
        409: Cause.CONFLICT,
        422: Cause.SEMANTIC,
        429: Cause.THROTTLED,
        500: Cause.TECHNICAL,
        503: Cause.TECHNICAL,
    }
    assert (failure.cause, failure.status) == (expected[status], status)
    assert failure.text == f"{REGION_ERROR} (HTTP {status}, trace {TRACE})"

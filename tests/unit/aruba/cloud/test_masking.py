"""Bodies and errors show what is public, and hide all other text."""

import json
from base64 import b64encode

import pytest

from hooks.aruba.cloud.errors import classify_response, redact_failure
from hooks.aruba.cloud.exchanges import Exchange
from hooks.aruba.cloud.masking import HIDDEN, MAX_DEPTH, mask
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.http.responses import RawResponse

VALUE = "correct horse battery staple"
ENCODED = b64encode(VALUE.encode()).decode()


def exchange(request, status, response, credentials=()):
    body = response if isinstance(response, bytes) else json.dumps(response).encode()
    content = json.dumps(request).encode()
    return Exchange("POST", "/projects", "projects", {}, content, RawResponse(status, {}, body), 0.1, credentials)


@pytest.mark.parametrize(
    "body",
    [
        {"metadata": {"id": "66a1", "name": "web", "tags": ["a"], "location": {"value": "ITBG-Bergamo"}}},
        {"status": {"state": "Unassigned"}, "total": 3, "default": False, "next": None, "note": ""},
        {"keyPair": {"uri": "/projects/66a1/providers/Aruba.Compute/keyPairs/66a2"}},
        {"anything": ["192.0.2.1", "10.0.0.0/24", "2027-01-03T10:00:00.123Z"], "ipv4Address": "dynamic"},
        {"billingPlan": {"billingPeriod": "Hour"}, "kubernetesVersion": {"value": "1.33.2"}},
    ],
)
def test_public_values_stay_visible(body):
    assert mask(body) == body


@pytest.mark.parametrize("is_error", [False, True])
@pytest.mark.parametrize(
    "path",
    [
        "userData",
        "value",
        "content",
        "blob",
        "apiKey",
        "url",
        "psk.secret",
        "access_token",
        "credentials.name",
        "Password.message",
        "kube-config.data.name",
    ],
)
def test_other_text_is_hidden(path, is_error):
    body, expected = "marked-value", HIDDEN
    for name in reversed(path.split(".")):
        body, expected = {name: [body]}, {name: [expected]}
    assert mask(body, is_error=is_error) == expected


def test_a_number_is_hidden_under_a_confidential_name():
    assert mask({"password": 12345678, "sizeGb": 20}) == {"password": HIDDEN, "sizeGb": 20}


def test_a_path_with_a_signature_is_hidden():
    assert mask({"link": "/projects/1/download?signature=abc"}) == {"link": HIDDEN}


def test_only_an_error_keeps_its_sentences_under_unknown_names():
    body = {"why": "No payment method", "errors": {"Password": ["is too short"]}, "password": "two words"}
    assert mask(body, is_error=True) == body | {"password": HIDDEN}
    assert mask(body) == {"why": HIDDEN, "errors": {"Password": [HIDDEN]}, "password": HIDDEN}


@pytest.mark.parametrize("text", ["apiVersion: v1\nkind: Config", f"ssh-ed25519 {'A' * 68}", "user=root pass=abc"])
def test_a_file_or_a_key_is_no_sentence(text):
    assert mask({"why": text}, is_error=True) == {"why": HIDDEN}


def test_deep_nesting_is_cut():
    assert HIDDEN in json.dumps(mask(json.loads('{"a":' * (MAX_DEPTH + 5) + "1" + "}" * (MAX_DEPTH + 5))))


@pytest.mark.parametrize(
    ("sent", "quote"),
    [
        (ENCODED, "horse batter"),
        (ENCODED, ENCODED[4:20]),
        (VALUE, ENCODED),
        ("s3cr3t", "s3cr3t"),
        (b64encode(b"key:\n  abc").decode(), "key: abc"),
    ],
)
@pytest.mark.parametrize("member", ["title", "detail", "traceId", "errorDescription"])
def test_an_error_that_quotes_a_value_of_the_request_is_hidden(sent, quote, member):
    request = {"properties": {"items": [{"password": sent}]}}
    quoting = exchange(request, 400, {member: f"not valid: {quote}", quote: True})
    assert quote not in f"{quoting.error()} {quoting.masked()} {quoting}"
    assert "not valid" in exchange(request, 400, {member: "not valid"}).error()


def test_an_error_may_quote_a_public_value_of_the_request():
    quoting = exchange({"metadata": {"name": "a-rather-long-name"}}, 400, {"title": "a-rather-long-name exists"})
    assert quoting.error() == "a-rather-long-name exists (HTTP 400)"


def test_a_part_of_a_credential_hides_the_text():
    quoting = exchange({}, 403, {"detail": "not for abcdefghijklmn…"}, credentials=("abcdefghijklmnopqrstuvwxyz",))
    assert "abcdef" not in f"{quoting.error()} {quoting.masked()}"


def test_an_error_of_the_connection_is_kept_whatever_the_request_contains():
    failure = Failure(Cause.TECHNICAL, "the request to api.example failed: connection refused")
    assert redact_failure(failure, (), {"userData": "echo connection refused"}) == failure


def test_a_response_that_is_no_json_is_only_described():
    assert exchange({}, 200, b"token: abc").masked().response == "(hidden): 10 bytes that are not JSON"


@pytest.mark.parametrize(
    ("body", "text"),
    [
        ({"code": "E1042", "errorDescription": "No credit"}, '{"code": "E1042", "errorDescription": "No credit"}'),
        ({"title": "Refused", "cause": "No credit", "echo": "abc"}, '"cause": "No credit", "echo": "(hidden)"}'),
        ({"error": {"reasons": [{"text": "Überzogen"}]}}, '{"text": "Überzogen"}'),
        ([{"msg": "No credit", "input": "abc"}], '[{"msg": "No credit", "input": "(hidden)"}]'),
    ],
)
def test_an_error_in_an_unknown_format_is_quoted(body, text):
    assert text in classify_response(400, {}, json.dumps(body).encode()).text


def test_an_error_without_further_members_is_not_repeated():
    body = {"type": "about:blank", "title": "Not Found", "status": 404, "instance": "x"}
    assert classify_response(404, {}, json.dumps(body).encode()).text == "Not Found (HTTP 404)"

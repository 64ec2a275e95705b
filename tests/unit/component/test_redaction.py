"""The Redactor finds a secret in each form that a message can give it, and leaves the rest readable."""

from __future__ import annotations

import json
from base64 import b64encode

import pytest

from hooks.common.http import Response
from hooks.common.text import capitalize, one_line
from hooks.component.model.faults import format_value
from hooks.component.model.redaction import Redactor
from hooks.kube.responses import to_failure

SECRET_WITH_ESCAPES = 'a"b\\c  <ü>'
LONG_SECRET = "correct-horse-battery-staple"


def redact(text: str, *secrets: str) -> str:
    redactor = Redactor()
    redactor.learn_texts(secrets)  # each is a secret value, or a document with such values
    redactor.allow(("shop-web", "Deployment"))  # these words are never hidden
    return redactor.redact_message(text)


@pytest.mark.parametrize(
    ("secret", "quoted"),
    [
        (SECRET_WITH_ESCAPES, json.dumps(SECRET_WITH_ESCAPES)[1:-1]),
        (SECRET_WITH_ESCAPES, format_value(SECRET_WITH_ESCAPES)[1:-1]),
        (SECRET_WITH_ESCAPES, repr(SECRET_WITH_ESCAPES)[1:-1]),
        (SECRET_WITH_ESCAPES, one_line(SECRET_WITH_ESCAPES)),
        ("a<b>c", "a\\u003cb\\u003ec"),
        ("p@ss/w", "p%40ss%2Fw"),
        ("hunter", b64encode(b"hunter").decode()),
        (b64encode(b"hunter").decode(), "hunter"),
        ("hunter-2", capitalize("hunter-2")),
        ("swordfish", "SWORDFISH"),
        ("pin: 84736251", "8.4736251e+07"),
        ("pin: 0123456", "42798"),  # read as an octal number
        ("x9!", "x9!"),
        ("url: postgres://app:secret-example@db/app", "secret-example"),
        ("file: |\n  inner: swordfish\n", "swordfish"),
        ("A=b\nPASSWORD=swordfish\n", "swordfish"),
        (LONG_SECRET, LONG_SECRET[5:20]),
    ],
)
def test_a_secret_is_hidden_in_each_form_that_a_message_can_give_it(secret: str, quoted: str) -> None:
    assert redact(f'Invalid value: "{quoted}"', secret) == 'Invalid value: "(hidden)"'


@pytest.mark.parametrize("cut_at", range(2, len(LONG_SECRET)))
def test_truncating_a_message_leaves_no_part_of_a_secret_visible(cut_at: int) -> None:
    assert redact(one_line(f"is {LONG_SECRET} ok", cut_at + 4), LONG_SECRET) == "is (hidden)…"  # 4 for "is " and "…"
    # For a long error of the Kubernetes API, `to_failure` keeps 450 characters at each end.
    message = f"{'#' * (450 - cut_at)}{LONG_SECRET}{'#' * 500}{LONG_SECRET}{'#' * (450 - cut_at)}"
    redacted = redact(to_failure(Response(422, json={"message": message})).text, LONG_SECRET)
    assert redacted.replace("#", "").endswith(": (hidden) ... (hidden)")


def test_ordinary_values_leave_a_message_readable() -> None:
    values = "a: true\nb: 1\nc: default\nd: shop\ne: 3\nf: read\ng: kubernetes\nh: app\nserviceAccountName: x\n"
    text = (
        'Deployment default/shop-web is not ready: 1 of 3, the Kubernetes API says "true" for the app. '
        "Set spec.serviceAccountName"
    )
    assert redact(text, values) == text


@pytest.mark.sweep
@pytest.mark.core
def test_a_secret_in_a_very_deeply_nested_document_is_hidden() -> None:
    assert redact("is swordfish", "a: " + "[" * 500_000 + "\nb: swordfish") == "is (hidden)"

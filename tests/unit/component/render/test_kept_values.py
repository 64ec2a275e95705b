"""An existing value replaces the result of a call only if it cannot add anything to the manifests."""

import pytest
from bcrypt import hashpw

from hooks.component.render.generated.fields import field_texts
from hooks.component.render.helm.seeded_random import _could_be_result
from tests.support.component.password_charts import keys, looked_up, secret_with
from tests.support.rendering import build_render_job, chart, run_render_job

HASH = hashpw(b"password", b"$2a$04$" + b"." * 22).decode()
OTHER_HASH = hashpw(b"another", b"$2a$04$" + b"." * 22).decode()


def private_key(content, algorithm="EC"):
    return f"-----BEGIN {algorithm} PRIVATE KEY-----\n{content}\n-----END {algorithm} PRIVATE KEY-----\n"


@pytest.mark.parametrize(
    ("function", "result", "possible", "impossible"),
    [
        ("randAlphaNum", "abc1", ["XY12"], ["XY1", "XY123", "a: b", "abc\n"]),
        ("randAlpha", "abcd", ["WXYZ"], ["abc1"]),
        ("randNumeric", "1234", ["0000"], ["123a"]),
        ("randAscii", "abcd", ["a: b"], ["a\nb:"]),
        ("randBytes", "YQ==", ["+/8="], ['a"b=']),
        ("uuidv4", "0a-1", ["ff-0"], ["a: b"]),
        (
            "genPrivateKey",
            private_key("YQ=="),
            [private_key("Yg==")],
            [private_key("Yg==", "RSA"), private_key("a: b"), private_key("Yg==") + "a: b"],
        ),
        ("bcrypt", HASH, [HASH], [OTHER_HASH, f"a: {HASH}", "x" * 60]),
        ("htpasswd", f"ann:{HASH}", [f"ann:{HASH}"], [f"bob:{HASH}", f"ann:{OTHER_HASH}"]),
        ("encryptAES", HASH, [], [HASH]),
    ],
)
def test_only_a_value_that_the_call_could_have_returned_is_kept(function, result, possible, impossible):
    candidates = [*possible, *impossible]
    assert [value for value in candidates if _could_be_result(function, ["ann", "password"], result, value)] == possible


def render_with_existing(template, value):
    job = build_render_job(chart(db=template))
    [position] = run_render_job(job).generated.placed
    return run_render_job(job._replace(found_values=((position, value),)))


def word_of(result, key="word"):
    return field_texts(result.objects[0])[f"/data/{key}"]


def test_an_existing_value_cannot_add_a_field():
    value = "a',b: '"
    quoted = keys("word", value="randAscii 7")
    assert word_of(render_with_existing(quoted, value)) == value
    unquoted = secret_with("stringData: {word: '{{ randAscii 7 }}'}")
    assert "changes the structure" in render_with_existing(unquoted, value).fault


def test_without_stored_calls_a_new_user_does_not_get_the_password_that_a_lookup_keeps_for_another():
    first = run_render_job(build_render_job(chart(db=looked_up("ann"))))
    job = build_render_job(chart(db=looked_up("ann", "bob")))
    job.answers["object", "v1", "Secret", "default", "db", ""] = first.objects[0], ""
    second = run_render_job(job)
    assert word_of(second, "ann") == word_of(first, "ann")
    assert word_of(second, "bob") != word_of(first, "ann")

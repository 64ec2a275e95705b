"""The JSON log: its fields, its levels, and that it hides secrets."""

from __future__ import annotations

import asyncio
import io
import json
import logging
from datetime import UTC, datetime, timedelta, timezone

import pytest

from hooks.common.log_fields import log_context
from hooks.common.telemetry.log import HIDDEN, MAX_FIELD_LENGTH, create_logger, redirect_loggers


def logger_and_reader(level="info"):
    """Returns a logger, and a function that returns the records that it has written."""
    out = io.StringIO()
    rome = timezone(timedelta(hours=2))
    log = create_logger(out, level, lambda: datetime(2026, 7, 1, 10, 0, 0, 250_000, tzinfo=rome))
    return log, lambda: [json.loads(line) for line in out.getvalue().splitlines()]


def test_a_line_has_the_go_operators_field_names_and_utc():
    log, lines = logger_and_reader()
    log.warning("phase transition", fromPhase="Creating", toPhase="Active")
    assert lines() == [
        {
            "timestamp": "2026-07-01T08:00:00.250Z",
            "level": "WARN",
            "message": "phase transition",
            "fromPhase": "Creating",
            "toPhase": "Active",
        }
    ]


@pytest.mark.parametrize(("level", "count"), [("trace", 4), ("debug", 4), ("info", 3), ("warn", 2), ("error", 1)])
def test_lines_below_the_level_are_dropped(level, count):
    log, lines = logger_and_reader(level)
    for write in (log.debug, log.info, log.warning, log.error):
        write("x")
    assert len(lines()) == count


def test_special_characters_stay_within_their_field():
    log, lines = logger_and_reader()
    log.info("x", text='a\n{"level": "ERROR", "message": "fake"}\x1b[31m %s {}', big="é" * 100_000)
    (line,) = lines()
    assert line["text"].startswith('a\n{"level"')
    assert len(line["big"]) == MAX_FIELD_LENGTH + 1  # with the ellipsis


@pytest.mark.parametrize(
    "key",
    ["token", "access_token", "Authorization", "client_secret", "client-secret", "secret-id", "role_secret", "password",
     "X-Vault-Token", "Set-Cookie", "private_key"],
)  # fmt: skip
def test_a_field_named_like_a_secret_is_hidden_at_any_depth(key):
    log, lines = logger_and_reader()
    log.info("x", **{key: "s3cr3t"}, nested={"a": [{key: "s3cr3t"}]})
    assert lines()[0][key] == HIDDEN
    assert "s3cr3t" not in json.dumps(lines())


@pytest.mark.parametrize(
    "text",
    [
        "Authorization: Bearer s3cr3t.x-y_z",
        "grant_type=client_credentials&client_secret=s3cr3t&client_id=a",
        '{"access_token": "s3cr3t", "expires_in": 300}',
        "{'secret_id': 's3cr3t'}",
        "of nothing but eyJhbGciOiJub25lIn0.eyJzM2NyM3QiOjF9.s3cr3t in a list",
        "('hvs.canary-s3cr3t-s3cr3t-s3cr3t',)",  # hvs. is the prefix of a Vault token
    ],
)
def test_a_secret_inside_a_text_is_hidden(text):
    log, lines = logger_and_reader()
    log.info("x", body=text)
    log.error("y", exc_info=ValueError(text))
    assert "s3cr3t" not in json.dumps(lines())
    assert lines()[0]["body"] != HIDDEN  # the rest of the text is kept


@pytest.mark.parametrize("key", ["tokens", "secretName", "collection", "client_id", "tenant"])
def test_a_field_that_is_not_named_like_a_secret_is_shown(key):
    log, lines = logger_and_reader()
    log.info("x", **{key: "plain"})
    assert lines()[0][key] == "plain"


async def test_each_task_has_its_own_context():
    log, lines = logger_and_reader()

    async def log_in_context(name):
        with log_context(name=name, namespace=None):
            await asyncio.sleep(1)
            log.info("call")
        log.info("after")

    await asyncio.gather(log_in_context("a"), log_in_context("b"))
    assert [(line["message"], line.get("name")) for line in lines()] == [
        ("call", "a"), ("after", None), ("call", "b"), ("after", None),
    ]  # fmt: skip
    assert all("namespace" not in line for line in lines())


def test_libraries_write_to_the_same_log():
    log, lines = logger_and_reader()
    library_logger = logging.getLogger("test_libraries_write_to_the_same_log")
    redirect_loggers(log, [library_logger.name])
    library_logger.info("started")
    library_logger.error("broke %s", "x")
    assert [(line["message"], line["logger"], line["level"]) for line in lines()] == [
        ("broke x", library_logger.name, "ERROR")
    ]


def test_an_exception_has_its_traceback():
    log, lines = logger_and_reader()
    try:
        1 / 0  # noqa: B018
    except ZeroDivisionError:
        log.exception("broke")
    assert "ZeroDivisionError" in lines()[0]["exception"]
    assert datetime.fromisoformat(lines()[0]["timestamp"]).tzinfo == UTC


def test_a_closed_log_causes_no_error():
    closed = io.StringIO()
    log = create_logger(closed, "info", lambda: datetime(2026, 7, 1, tzinfo=UTC))
    closed.close()
    log.info("a line for nobody")

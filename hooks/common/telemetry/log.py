"""The log: JSON lines on stderr, one for each pass, without secrets.

Field names are those of the Go operator where it has them.
"""

import json
import logging
import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from datetime import datetime
from functools import lru_cache, partial
from typing import Any, TextIO, cast

import msgspec
import structlog
from structlog.typing import EventDict, FilteringBoundLogger

from hooks.common.log_fields import CONTEXT_FIELDS
from hooks.common.times import format_precise

Log = FilteringBoundLogger

LEVELS = {
    "trace": logging.DEBUG,
    "debug": logging.DEBUG,
    "info": logging.INFO,
    "warn": logging.WARNING,
    "error": logging.ERROR,
}
_LEVEL_NAMES = {"warning": "WARN", "exception": "ERROR"}
MAX_FIELD_LENGTH = 16_384
"""Characters of one field: enough for a traceback, but HTML pages from a gateway are cut."""
HIDDEN = "(hidden)"

_SECRET_KEY = re.compile(
    r"^(.*[_-])?(authorization|cookie|password|token|secret|secret[_-]?id|client[_-]?secret|role[_-]?secret"
    r"|private[_-]?key|access[_-]?key)$",
    re.IGNORECASE,
)
_SECRET_TEXT = re.compile(
    r"(?i)(bearer\s+|(?:client_secret|secret_id|access_token|refresh_token|password)[\"']?\s*[=:]\s*[\"']?)[^\s\"'&,;}]+"
)
_TOKEN = re.compile(r"\beyJ[\w-]{8,}(?:\.[\w-]*){1,4}|\b(?:hv[sbr]|s)\.[A-Za-z0-9_-]{20,}")
"""Matches JWTs and Vault tokens."""
_SEPARATOR = re.compile(r"[\s=:.]")
"""Every match of the two patterns above contains one of these, and most fields of a line do not."""


def create_logger(stream: TextIO, level: str, now: Callable[[], datetime]) -> Log:
    """Returns a logger that writes JSON lines to `stream`; `level` is a key of `LEVELS`."""
    log = structlog.wrap_logger(
        structlog.WriteLogger(cast(TextIO, _BestEffortStream(stream))),
        processors=[partial(_render_line, now)],
        wrapper_class=structlog.make_filtering_bound_logger(LEVELS[level]),
        context_class=dict,
        cache_logger_on_first_use=True,
    )
    return cast("Log", log)


def _render_line(now: Callable[[], datetime], log: Any, method: str, event: EventDict) -> str:
    """Renders a line. It hides fields that are named like a secret, and text that looks like a token."""
    if "exc_info" in event:
        event = structlog.processors.format_exc_info(log, method, event)
    line = {"timestamp": format_precise(now()), "level": _LEVEL_NAMES.get(method) or method.upper()}
    for key, value in {"message": event.pop("event", ""), **CONTEXT_FIELDS.get(), **event}.items():
        line[key] = _sanitize(key, value, 0)
    try:
        return msgspec.json.format(msgspec.json.encode(line), indent=0).decode()
    except (UnicodeError, TypeError):  # half of a surrogate pair, or a subclass of str
        return json.dumps(line)


@lru_cache(maxsize=256)
def _is_secret(key: str) -> bool:
    return _SECRET_KEY.match(key) is not None


def _sanitize(key: str, value: Any, depth: int) -> Any:
    if _is_secret(key) and value not in (None, "", True, False):
        return HIDDEN
    if isinstance(value, str):
        text = value if len(value) <= MAX_FIELD_LENGTH else value[:MAX_FIELD_LENGTH] + "…"
        return _TOKEN.sub(HIDDEN, _SECRET_TEXT.sub(rf"\1{HIDDEN}", text)) if _SEPARATOR.search(text) else text
    if isinstance(value, (int, float)):
        return value
    if isinstance(value, dict) and depth < 8:
        return {str(name): _sanitize(str(name), item, depth + 1) for name, item in value.items()}
    if isinstance(value, list | tuple | set | frozenset) and depth < 8:
        return [_sanitize(key, item, depth + 1) for item in value]
    return None if value is None else _sanitize(key, str(value), depth)


class _ForwardingHandler(logging.Handler):
    """Passes records of the standard library's loggers to ours."""

    def __init__(self, log: Log) -> None:
        super().__init__()
        self._log = log

    def emit(self, record: logging.LogRecord) -> None:
        level = min(record.levelno, logging.ERROR)
        self._log.log(level, record.getMessage(), logger=record.name, exc_info=record.exc_info or None)


def redirect_loggers(log: Log, names: Iterable[str] = ("uvicorn", "asyncio")) -> None:
    """Redirects these loggers of the standard library to `log`, from level warning."""
    for name in names:
        library = logging.getLogger(name)
        library.handlers = [_ForwardingHandler(log)]
        library.setLevel(logging.WARNING)
        library.propagate = False


class _BestEffortStream:
    """Ignores write errors, because a closed stderr must not fail a pass."""

    def __init__(self, stream: TextIO) -> None:
        self._stream = stream

    def write(self, text: str) -> None:
        with suppress(OSError, ValueError):
            self._stream.write(text)

    def flush(self) -> None:
        with suppress(OSError, ValueError):
            self._stream.flush()

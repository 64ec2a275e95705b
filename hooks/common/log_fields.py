"""The fields that every log line of the current task has. Code without a logger can add to them."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from types import MappingProxyType
from typing import Any

CONTEXT_FIELDS: ContextVar[Mapping[str, Any]] = ContextVar("about", default=MappingProxyType({}))
"""The fields that `log_context` has set for the current task."""


@contextmanager
def log_context(**fields: Any) -> Iterator[None]:
    """Adds these fields to every line that the current task logs inside the `with` block."""
    before = CONTEXT_FIELDS.get()
    add_log_fields(**fields)
    try:
        yield
    finally:
        CONTEXT_FIELDS.set(before)


def add_log_fields(**fields: Any) -> None:
    """Adds these fields until the enclosing `log_context` ends. Fields with the value None are left out."""
    present = {key: value for key, value in fields.items() if value is not None}
    CONTEXT_FIELDS.set({**CONTEXT_FIELDS.get(), **present})

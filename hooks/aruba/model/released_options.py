"""Keeps the released names of renamed options working, as keywords and as attributes."""

from collections.abc import Callable
from functools import wraps
from operator import attrgetter
from typing import Any, TypeVar

Declaration = TypeVar("Declaration", bound=type)


def released_options(**current_names: str) -> Callable[[Declaration], Declaration]:
    """Decorates a dataclass or a NamedTuple. Each keyword is a released name, and its value is the current name."""

    def translate_keywords(cls: type, method: Callable[..., Any]) -> Callable[..., Any]:
        @wraps(method)
        def call(*args: Any, **options: Any) -> Any:
            # `dataclasses.replace` passes the previous value of every field beside the changes.
            is_copy = options.keys() >= cls.__annotations__.keys()
            for released, current in current_names.items():
                if released in options and current in options and not is_copy:
                    raise TypeError(f"{cls.__name__} got both {current} and its alias {released}: remove {released}")
                if released in options:
                    options[current] = options.pop(released)
            return method(*args, **options)

        return call

    def decorate(cls: Declaration) -> Declaration:
        for name in ("__new__", "_replace") if issubclass(cls, tuple) else ("__init__",):
            setattr(cls, name, translate_keywords(cls, getattr(cls, name)))
        for released, current in current_names.items():
            setattr(cls, released, property(attrgetter(current)))
        return cls

    return decorate

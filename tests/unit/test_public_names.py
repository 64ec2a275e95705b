"""A kind is declared with the names that `hooks.aruba.model` exports."""

from __future__ import annotations

import inspect

from hooks.aruba import model
from hooks.aruba.model import kind, marks


def test_every_public_class_of_the_modules_kind_and_marks_is_exported():
    for module in (kind, marks):
        classes = inspect.getmembers(module, inspect.isclass)
        defined = {name for name, found in classes if found.__module__ == module.__name__ and name[0] != "_"}
        assert defined <= set(model.__all__)

"""Each call that gives advice passes the values that its remedy needs. A missing one would fail only in a rare case."""

import ast
from collections.abc import Iterator
from importlib import import_module
from string import Formatter

import pytest

from hooks.common.advice import Remedy
from tests.support.pages import REPO_ROOT

OF_A_SUBJECT = {"target", "name", "namespace", "object", "manifests"}


def needed_values(remedy: Remedy) -> set[str]:
    templates = (remedy.action, remedy.first, remedy.command, *remedy.annotations, *remedy.annotations.values())
    return {field for text in templates for _, field, _, _ in Formatter().parse(text or "") if field}


def resolve(node: ast.expr, module: object) -> object:
    if isinstance(node, ast.Attribute):
        return getattr(resolve(node.value, module), node.attr, None)
    return getattr(module, node.id, None) if isinstance(node, ast.Name) else None


def find_calls() -> Iterator[tuple[str, Remedy, set[str]]]:
    """Yields the calls `REMEDY.advise(...)` whose values are all named, with the place and the names of the values."""
    for file in sorted((REPO_ROOT / "hooks").rglob("*.py")):
        if ".advise(" not in (text := file.read_text(encoding="utf-8")):
            continue
        path = file.relative_to(REPO_ROOT)
        module = import_module(".".join(path.with_suffix("").parts).removesuffix(".__init__"))
        for call in (node for node in ast.walk(ast.parse(text)) if isinstance(node, ast.Call)):
            if not (isinstance(call.func, ast.Attribute) and call.func.attr == "advise"):
                continue
            remedy, given = resolve(call.func.value, module), {keyword.arg for keyword in call.keywords}
            if isinstance(remedy, Remedy) and None not in given:
                yield f"{path}:{call.lineno}", remedy, given | (OF_A_SUBJECT if call.args else set())


@pytest.mark.sweep
@pytest.mark.core
def test_each_call_passes_the_values_of_its_remedy():
    calls = list(find_calls())
    assert len(calls) > 100
    assert [(place, missing) for place, remedy, given in calls if (missing := needed_values(remedy) - given)] == []

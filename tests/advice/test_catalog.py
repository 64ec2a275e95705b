"""Advice exists only as a declared remedy, and a test follows each remedy."""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

import pytest

from tests.advice.catalog import NAMES_FILE, REPO_ROOT, cases, names_as_json, remedies
from tests.advice.harness import PLACEHOLDER

FOLDERS_WITHOUT_ADVICE = (
    "hooks/fakes",
    "hooks/manifests",
    "hooks/aruba/manifests",
    "hooks/component/manifests",
    "hooks/cli/commands/demo",
    "hooks/cli/usage",
    "hooks/common/advice",
)
"""Simulated servers, generators of manifests and pages, the help, and the demos, which run what they print."""
TEXTS_WITHOUT_ADVICE = {
    "hooks/aruba/model/naming.py": ("set another name in",),  # for a manifest that is not applied yet
    "hooks/__main__.py": ("kubectl ", "aruba-hooks "),
    "hooks/cli/commands/completion/__init__.py": ("function __aruba_hooks",),
    "hooks/cli/commands/doctor/installation.py": ("`kubectl get {}` shows only one",),
    "hooks/cli/commands/import_/next_steps.py": (
        "kubectl create namespace",
        "kubectl annotate",
        "kubectl apply",
        "kubectl wait",
    ),
    "hooks/cli/commands/install/input_editors.py": ("kubectl apply",),  # a grant, not a way out of a problem
    "hooks/cli/commands/install/manifests.py": ("create secret generic",),
    "hooks/cli/commands/local/running.py": (
        "aruba-hooks finds this cluster",
        "For a live page",
        "kubectl apply -f {}",
        "kubectl get components",
    ),
    "hooks/cli/commands/new_kind.py": ("$kind: what it is",),
    "hooks/cli/objects/arguments.py": ("kubectl component",),
    "hooks/cli/objects/operator_requests.py": ("--all does not include Components",),
    "hooks/cli/checkout/inputs.py": ("kubectl needs a lowercase",),
    "hooks/cli/installation/operators.py": (
        "kubectl apply -f {folder}",
        "kubectl wait",
        "aruba tree",
        "kubectl delete",
    ),
}
"""Texts that name a command or an annotation, but are no advice for a problem: a part of each, by file."""
_COMMAND = re.compile(r"\b(kubectl|aruba-hooks|helm|flux) (-|\{|(?!and |or |does |is |has |would |can)[a-z]+\b)")
_ANNOTATION = re.compile(
    r"\b(set|remove|add|give|change|annotate|patch|with the annotation)\b[^.:;]*<annotation>", re.IGNORECASE
)


def test_each_remedy_is_followed_by_a_test():
    followed = {case.remedy for case in cases()}
    assert [remedy.name for remedy in remedies() if remedy not in followed] == []


def test_advice_that_depends_on_the_tool_is_followed_for_each_tool():  # `shown_for`: all possible tools (appliers)
    followed = {(case.remedy, tool) for case in cases() for tool in case.tools}
    wanted = {(remedy, tool) for remedy in remedies() if remedy.depends_on_applier for tool in remedy.shown_for}
    assert sorted((remedy.name, tool) for remedy, tool in wanted - followed) == []


def test_the_names_of_remedies_are_unique():
    assert [name for name, count in Counter(remedy.name for remedy in remedies()).items() if count > 1] == []


def test_advice_that_destroys_data_says_so_first():
    for remedy in remedies():
        says_so = re.match(r"To (delete|overwrite|discard)\b[^,]*\bdata\b", remedy.action)  # the advice in words
        assert says_so or not remedy.destroys_data, remedy.name


def test_no_command_of_a_remedy_has_a_placeholder():
    """The harness of the cases also checks each command with its real values."""
    templates = [text for remedy in remedies() for text in (remedy.command, *remedy.annotations.values()) if text]
    assert list(filter(PLACEHOLDER.search, templates)) == []


@pytest.mark.sweep
@pytest.mark.core
def test_no_module_that_gives_advice_replaces_an_unknown_value_by_a_placeholder():
    found = []
    for path in sorted(REPO_ROOT.glob("hooks/**/*.py")):
        text = path.read_text()
        for node in ast.walk(ast.parse(text)) if re.search(r"advise|CommandError", text) else ():
            fallback = node.values[-1] if isinstance(node, ast.BoolOp) else getattr(node, "orelse", None)
            value = fallback.value if isinstance(fallback, ast.Constant) else None
            is_noun = value == "ID"  # in a sentence
            if isinstance(value, str) and not is_noun and value.isupper() and PLACEHOLDER.match(value):
                found.append(f"{path}:{fallback.lineno}: {value}")
    assert found == []


def test_the_published_names_are_up_to_date():
    assert NAMES_FILE.read_text() == names_as_json(), "run python -m tests.advice.catalog --write"


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("package", sorted(path.parent.name for path in REPO_ROOT.glob("hooks/*/__init__.py")))
def test_no_advice_is_written_outside_of_the_remedies(package):
    paths = sorted(REPO_ROOT.glob(f"hooks/{package}/**/*.py"))
    assert [found for path in paths for found in undeclared_advice(path)] == []


def undeclared_advice(path: Path) -> Iterator[str]:
    """Yields the texts of a module that name a command or tell the reader to change an annotation."""
    file = str(path.relative_to(REPO_ROOT))
    if file.startswith(FOLDERS_WITHOUT_ADVICE) or path.name == "remedies.py":
        return
    tree, module_globals = ast.parse(path.read_text()), vars(import_module(file.removesuffix(".py").replace("/", ".")))
    skipped = {id(inner) for node in ast.walk(tree) for part in _documentation(node) for inner in ast.walk(part)}
    skipped |= {id(part) for node in ast.walk(tree) if isinstance(node, ast.JoinedStr) for part in node.values}
    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") in ("Advice", "Remedy"):
            yield f"{file}:{node.lineno}: declare a Remedy in a module named remedies, and call its advise"
        text = "" if id(node) in skipped else _text_of(node, module_globals)
        is_mention = any(part in text for part in TEXTS_WITHOUT_ADVICE.get(file, ()))
        if (_COMMAND.search(text) or _ANNOTATION.search(text)) and not is_mention:
            yield f"{file}:{node.lineno}: {text}"


def _documentation(node: ast.AST) -> Iterator[ast.AST]:
    """Yields the parts of a node that are docstrings, help texts or examples."""
    if (
        (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant))
        or (isinstance(node, ast.keyword) and node.arg in ("help", "description", "epilog"))
        or (isinstance(node, ast.Assign) and getattr(node.targets[0], "id", "") == "EXAMPLES")
    ):
        yield node


def _text_of(node: ast.AST, module_globals: dict[str, object]) -> str:
    """Returns the text of a literal, with `<annotation>` for each key of an annotation."""
    if isinstance(node, ast.JoinedStr):
        return "".join(_text_of(part, module_globals) for part in node.values)
    if isinstance(node, ast.FormattedValue):
        first, *attributes = ast.unparse(node.value).split(".")
        value = module_globals.get(first)
        for name in attributes:
            value = getattr(value, name, None)
        return "<annotation>" if isinstance(value, str) and re.fullmatch(r"[a-z.-]+\.\w+/[\w-]+", value) else "{}"
    is_text = isinstance(node, ast.Constant) and isinstance(node.value, str)
    return re.sub(r"(arubacloud|sap)\.com/[a-z]+-[a-z-]+", "<annotation>", node.value) if is_text else ""

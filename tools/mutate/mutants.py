"""Finds the mutants of a module, and rewrites its syntax tree so that each of them can be switched on.

The mutants are the ways in which guards break: a condition, a step or an input is left out. Texts and numbers are not
changed. Code outside functions is not changed either, because it runs only once, at the import.
"""

import ast
import textwrap
from collections.abc import Collection, Iterator
from enum import Enum
from typing import Any, NamedTuple

SWITCH = "_mutation_switch"
"""The global variable in which a rewritten module expects its `Switch`."""


class Change(Enum):
    """What a mutant does to a node. The value is its description."""

    TRUE = "always true"
    FALSE = "always false"
    STATEMENT = "without the statement"
    ITEM = "without the item"
    ARGUMENT = "without the argument"
    FIELD = "without the text of"
    OPERAND = "without the last operand of"
    QUANTIFIER = "with any and all exchanged"
    UNKNOWN = "with None taken for False"


class Mutant(NamedTuple):
    file: str
    line: int
    column: int
    number: int
    description: str

    @property
    def key(self) -> str:
        return f"{self.file}#{self.number}"

    def __str__(self) -> str:
        return f"{self.file}:{self.line}:{self.column}: {self.description}"


class Switch:
    """Tells the rewritten code which mutant is on, and records the mutants that would have made a difference."""

    def __init__(self) -> None:
        self.active: str | None = None
        self.reached: set[str] = set()

    def is_on(self, key: str) -> bool:
        self.reached.add(key)
        return key == self.active

    def force(self, key: str, value: object, forced: bool) -> object:
        """A test in which the condition has the forced value anyway cannot notice the mutant, and is not recorded."""
        if bool(value) != forced and self.is_on(key):
            return forced
        return value


def rewrite(file: str, source: bytes, lines: Collection[int]) -> tuple[ast.Module, list[Mutant]]:
    """Returns the tree with a switch for each mutant that touches one of the lines, and those mutants."""
    tree = ast.parse(source, file)
    selected = set(lines)
    mutants: list[Mutant] = []
    rewriter = _Rewriter()
    for node, change in dict.fromkeys(_find_changes(tree)):
        if selected.isdisjoint(range(node.lineno, node.end_lineno + 1)):
            continue
        code = textwrap.shorten(ast.unparse(node), 140, placeholder=" ...")
        description = f"{change.value}: {code}"
        if isinstance(node, ast.Constant) and change in (Change.TRUE, Change.FALSE):
            description = f"{change is Change.TRUE} instead of {code}"
        mutant = Mutant(file, node.lineno, node.col_offset + 1, len(mutants), description)
        mutants.append(mutant)
        rewriter.changes.setdefault(node, []).append((change, mutant.key))
    return ast.fix_missing_locations(rewriter.visit(tree)), mutants


_Changes = Iterator[tuple[Any, Change]]


def _find_changes(tree: ast.Module) -> _Changes:
    for node in _function_code(tree, is_in_function=False):
        for condition in _conditions_of(node):
            yield from _force(condition)
        yield from _omit_statements(node)
        yield from _omit_inputs(node)
        yield from _confuse(node)


def _function_code(node: ast.AST, is_in_function: bool) -> Iterator[ast.AST]:
    """Yields the functions and the nodes in their bodies, except for assertions and annotations."""
    if isinstance(node, ast.Assert):
        return
    if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
        is_in_function = True
        children: list[ast.AST] = [*node.body]
    else:
        children = [child for child in ast.iter_child_nodes(node) if child is not getattr(node, "annotation", None)]
    if is_in_function:
        yield node
    for child in children:
        yield from _function_code(child, is_in_function)


def _conditions_of(node: ast.AST) -> list[ast.expr]:
    match node:
        case ast.If() | ast.IfExp():
            return [node.test]
        case ast.comprehension():
            return node.ifs
        case ast.match_case(guard=ast.expr() as guard):
            return [guard]
        case ast.BoolOp() | ast.UnaryOp() | ast.While():
            return []
    return [child for child in ast.iter_child_nodes(node) if isinstance(child, ast.expr) and _is_boolean(child)]


def _is_boolean(node: ast.expr) -> bool:
    match node:
        case ast.Compare() | ast.UnaryOp(op=ast.Not()) | ast.BoolOp(op=ast.And()) | ast.Constant(value=bool()):
            return True
        case ast.Call(func=ast.Name(id="any" | "all")):
            return True
    return False


def _force(condition: ast.expr) -> _Changes:
    """`a and b` is not forced to be true, because a test that notices a missing operand notices that too."""
    match condition:
        case ast.BoolOp(op=ast.And()) | ast.Constant(value=True):
            yield condition, Change.FALSE
        case ast.BoolOp(op=ast.Or()) | ast.Constant(value=False):
            yield condition, Change.TRUE
        case _:
            yield condition, Change.TRUE
            yield condition, Change.FALSE


def _confuse(node: ast.AST) -> _Changes:
    match node:
        case ast.Call(func=ast.Name(id="any" | "all")):
            yield node, Change.QUANTIFIER
        case ast.Compare(ops=[ast.Is() | ast.IsNot()], comparators=[ast.Constant(value=False)]):
            yield node, Change.UNKNOWN


def _omit_statements(node: ast.AST) -> _Changes:
    for child in ast.iter_child_nodes(node):
        if isinstance(node, ast.If) and node.body == [child]:
            continue  # the same as a false condition
        match child:
            case ast.Expr(value=ast.Constant()):
                pass
            case ast.Expr() | ast.Raise() | ast.AugAssign() | ast.Delete() | ast.Continue() | ast.Break():
                yield child, Change.STATEMENT
            case ast.Assign(targets=[ast.Attribute() | ast.Subscript()]):
                yield child, Change.STATEMENT


def _omit_inputs(node: ast.AST) -> _Changes:
    match node:
        case ast.BoolOp(op=ast.And()):
            yield from ((operand, Change.TRUE) for operand in node.values)
        case ast.BoolOp():
            literals = (ast.Constant, ast.Dict, ast.List, ast.Tuple)  # the default in `value or {}`
            yield from ((operand, Change.FALSE) for operand in node.values if not isinstance(operand, literals))
        case ast.BinOp(op=ast.BitOr() | ast.BitAnd() | ast.Sub()):
            yield node, Change.OPERAND
        case ast.JoinedStr() if not _is_sentence(node):
            yield from ((part, Change.FIELD) for part in node.values if isinstance(part, ast.FormattedValue))
        case ast.Call():
            # A constant is forced instead, or is an option of a library.
            passed = (keyword for keyword in node.keywords if not isinstance(keyword.value, ast.Constant))
            yield from ((keyword, Change.ARGUMENT) for keyword in passed)
    for child in ast.iter_child_nodes(node):
        yield from ((item, Change.ITEM) for item in _items_of(child, node))


def _is_sentence(text: ast.JoinedStr) -> bool:
    """Whether the f-string is a message, rather than a key or a path."""
    return any(" " in str(part.value) for part in text.values if isinstance(part, ast.Constant))


def _items_of(node: ast.AST, parent: ast.AST) -> list[ast.expr]:
    """Returns the items of a literal collection. A tuple in other places is a record, which cannot lose an item."""
    match node:
        case ast.Set() | ast.List(ctx=ast.Load()):
            return node.elts
        case ast.Tuple(ctx=ast.Load()) if isinstance(parent, ast.Compare | ast.Call | ast.For | ast.comprehension):
            return node.elts
    return []


class _Rewriter(ast.NodeTransformer):
    def __init__(self) -> None:
        self.changes: dict[ast.AST, list[tuple[Change, str]]] = {}

    def visit(self, node: ast.AST) -> Any:
        result = self.generic_visit(node)
        # Some changes need the parts of the original node, and an item that can be left out is no longer an expression.
        order = {Change.OPERAND: -1, Change.QUANTIFIER: -1, Change.UNKNOWN: -1, Change.ITEM: 1}
        for change, key in sorted(self.changes.get(node, ()), key=lambda entry: order.get(entry[0], 0)):
            result = ast.copy_location(_add_switch(result, change, key), node)
        return result


def _add_switch(node: Any, change: Change, key: str) -> ast.AST:
    is_on = _call_switch("is_on", key)
    match change:
        case Change.TRUE | Change.FALSE:
            return _call_switch("force", key, node, ast.Constant(change is Change.TRUE))
        case Change.STATEMENT:
            return ast.If(is_on, [ast.Pass()], [node])
        case Change.ITEM:
            items = ast.IfExp(is_on, ast.List([], ast.Load()), ast.List([node], ast.Load()))
            return ast.Starred(items, ast.Load())
        case Change.ARGUMENT:
            arguments = ast.Dict([ast.Constant(node.arg)], [node.value]) if node.arg else node.value
            return ast.keyword(None, ast.IfExp(is_on, ast.Dict([], []), arguments))
        case Change.FIELD:
            return ast.FormattedValue(ast.IfExp(is_on, ast.Constant(""), ast.JoinedStr([node])), -1, None)
        case Change.OPERAND:
            return ast.IfExp(is_on, node.left, node)
        case Change.QUANTIFIER:
            other = ast.Name("all" if node.func.id == "any" else "any", ast.Load())
            return ast.Call(ast.IfExp(is_on, other, node.func), node.args, [])
        case Change.UNKNOWN:
            known = ast.Call(ast.Name("bool", ast.Load()), [node.left], [])
            return ast.Compare(ast.IfExp(is_on, known, node.left), node.ops, node.comparators)


def _call_switch(method: str, key: str, *arguments: ast.expr) -> ast.Call:
    function = ast.Attribute(ast.Name(SWITCH, ast.Load()), method, ast.Load())
    return ast.Call(function, [ast.Constant(key), *arguments], [])

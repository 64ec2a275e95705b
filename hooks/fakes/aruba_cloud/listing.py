"""Lists: filters, pages and the links between pages (api §5.1, §5.2)."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeVar
from urllib.parse import urlencode

from hooks.fakes.aruba_cloud.bodies import dig
from hooks.fakes.aruba_cloud.errors import invalid, not_found
from hooks.fakes.aruba_cloud.quirks import Quirks
from hooks.fakes.aruba_cloud.resource import Json

T = TypeVar("T")
Predicate = Callable[[Json], bool]

DEFAULT_LIMIT = 100
MAX_LIMIT = 50  # measured on the live cloud; the published limit is 1000
_CLAUSE = re.compile(r"\s*([A-Za-z][\w.]*):([a-z]+)\((.*)\)\s*", re.DOTALL)
_ORDER_OPERATORS: Mapping[str, Callable[[Any, Any], bool]] = {
    "gt": lambda value, bound: value > bound,
    "gte": lambda value, bound: value >= bound,
    "lt": lambda value, bound: value < bound,
    "lte": lambda value, bound: value <= bound,
    "between": lambda value, bounds: bounds[0] <= value <= bounds[1],
}
_EQUALITY_OPERATORS: Mapping[str, Callable[[Any, Any], bool]] = {
    "eq": lambda value, operand: value == operand,
    "ne": lambda value, operand: value != operand,
    "in": lambda value, operand: value in operand,
    "nin": lambda value, operand: value not in operand,
}


def apply_filter(items: list[T], to_json: Callable[[T], Json], query: Mapping[str, str]) -> list[T]:
    if not query.get("filter"):
        return items
    matches = _parse_filter(query["filter"])
    return [item for item in items if matches(to_json(item))]


def _parse_filter(text: str) -> Predicate:
    """Parses `field:op(args)` conditions, joined by `;` or `,filter=`. All must match. Raises a 400 for other input."""
    clauses = [part for joined in text.split(",filter=") for part in _split_clauses(joined) if part.strip()]
    predicates = [_parse_clause(clause) for clause in clauses]
    return lambda body: all(matches(body) for matches in predicates)


def _split_clauses(text: str) -> list[str]:
    """Splits at each `;` outside quotes."""
    return re.split(r';(?=(?:[^"]*"[^"]*")*[^"]*$)', text)


def _parse_clause(clause: str) -> Predicate:
    match = _CLAUSE.fullmatch(clause)
    if match is None:
        raise invalid(("Filter", f"'{clause}' is not field:op(args)"))
    field, op, args = match.groups()
    try:
        operand = json.loads(args) if args else None
    except ValueError:
        raise invalid(("Filter", f"'{args}' cannot be read")) from None
    return _build_predicate(field, op, operand)


def _build_predicate(field: str, op: str, operand: Any) -> Predicate:
    if op == "exists":
        return lambda body: (_field_value(body, field) is not None) == (operand is not False)
    if op in ("in", "nin", "between") and not isinstance(operand, list):
        raise invalid(("Filter", f"{op} takes a list"))
    if op == "between" and len(operand) != 2:
        raise invalid(("Filter", "between takes two values"))
    if op in _EQUALITY_OPERATORS:
        return lambda body: _EQUALITY_OPERATORS[op](_field_value(body, field), operand)
    if op in _ORDER_OPERATORS:
        return lambda body: _compare(_ORDER_OPERATORS[op], _field_value(body, field), operand)
    raise invalid(("Filter", f"unknown operator {op}"))


def _field_value(body: Json, field: str) -> Any:
    """Returns a field of the resource. A name without a dot is a member of `metadata`."""
    return dig(body, field) if "." in field else dig(body, f"metadata.{field}")


def _compare(op: Callable[[Any, Any], bool], value: Any, bound: Any) -> bool:
    try:
        return op(value, bound)
    except TypeError:
        return False


def build_page(
    items: Sequence[T], to_json: Callable[[T], Json], path: str, query: Mapping[str, str], quirks: Quirks
) -> Json:
    """Returns one page of `items` with links to the other pages."""
    if not items and quirks.empty_list_is_404:
        raise not_found()
    offset = _int_parameter(query, "offset", 0, 0)
    limit = min(_int_parameter(query, "limit", DEFAULT_LIMIT, 1), quirks.page_limit or MAX_LIMIT)
    page = list(items[offset : offset + limit])
    if quirks.skip_on_paging and offset and page:
        page[0] = items[offset - 1]

    def link_to(start: int) -> str:
        return f"{path}?{urlencode({**query, 'offset': start, 'limit': limit})}"

    last = (len(items) - 1) // limit * limit if items else 0
    return {
        "total": len(items),
        "self": link_to(offset),
        "prev": link_to(max(offset - limit, 0)) if offset else None,
        "next": link_to(offset + limit) if offset + limit < len(items) else None,
        "first": link_to(0),
        "last": link_to(last),
        "values": [to_json(item) for item in page],
    }


def _int_parameter(query: Mapping[str, str], name: str, default: int, minimum: int) -> int:
    text = query.get(name, "")
    if not text:
        return default
    if not re.fullmatch(r"[0-9]{1,9}", text) or int(text) < minimum:
        raise invalid((name.capitalize(), f"'{text}' is not a number of at least {minimum}"))
    return int(text)

"""Writes the findings of `why` for people and for programs."""

from __future__ import annotations

from collections.abc import Iterator

from hooks.aruba.model.phases import GROUP
from hooks.cli.shared.hierarchy import Key
from hooks.cli.shared.inventory import without_waits
from hooks.cli.shared.text import paragraph
from hooks.cli.why.finding import NOT_FOUND, NOT_READY, UNREADABLE, Finding
from hooks.meta.objects import Raw
from hooks.meta.text import one_line, some_of

DEEPEST = 12
"""Levels of indentation. A long chain of dependencies goes on at the last one."""


def as_json(asked: list[Key], findings: dict[Key, Finding]) -> Raw:
    """The list is flat, because causes can be shared and can form a cycle."""
    objects = [
        one.key.as_json()
        | {"phase": one.phase, "ready": one.ready, "reason": one.reason, "message": one.message, "advice": one.advice}
        | {"causes": [cause.key.as_json() for cause in one.causes]}
        for one in findings.values()
    ]
    roots = [one.key for one in findings.values() if not one.causes and not (one.ready and one.key in asked)]
    return {
        "asked": [key.as_json() for key in asked],
        "objects": objects,
        "rootCauses": [key.as_json() for key in roots],
    }


def as_text(asked: list[Key], findings: dict[Key, Finding]) -> Iterator[str]:
    """Yields each object once, with its causes or what to do below it."""
    seen: set[Key] = set()
    stack: list[tuple[Key | list[str], int, list[str] | None]] = [(key, 0, None) for key in reversed(asked)]
    while stack:
        key, depth, alike = stack.pop()
        indent = "  " * min(depth, DEEPEST)
        if isinstance(key, list):
            yield from paragraph(f"for the same causes, {len(key)} more wait: {some_of(key)}", indent) if key else ()
            continue
        if key in seen:
            continue
        seen.add(key)
        one, causes = findings[key], [cause.key for cause in findings[key].causes]
        nothing_new = bool(causes) and seen.issuperset(causes)
        if nothing_new and alike is not None:
            alike.append(str(key))
            continue
        yield f"{indent}{'because ' if depth else ''}{_headline(one)}"
        yield from _body(one, f"{indent}  ")
        if nothing_new:
            yield f"{indent}  because of {one_line(str(causes[0]))}: see above"
        # A Component can have thousands of objects that wait for the same thing. One line sums them up.
        others: list[str] = []
        stack.append((others, depth + 1, None))
        stack += ((cause, depth + 1, others if key.is_component and causes[1:] else None) for cause in reversed(causes))


def _headline(one: Finding) -> str:
    if one.phase in (NOT_FOUND, UNREADABLE):
        return one_line(f"{one.key} {'does not exist' if one.phase == NOT_FOUND else 'may not be Ready'}")
    new = not one.key.cluster and (one.key.group == GROUP or one.key.is_component) and "no status yet"
    reason = "" if one.reason == one.phase else one.reason or new
    return one_line(
        f"{one.key} is {'not ready' if one.phase == NOT_READY else one.phase}" + f" ({reason})" * bool(reason)
    )


def _body(one: Finding, indent: str) -> Iterator[str]:
    """Leaves out what the causes repeat. Only a Component and a Pod say more than they do."""
    if one.causes and one.key.is_component:
        yield from paragraph(without_waits(one.message), indent)
    elif not one.causes or one.key.kind == "Pod":
        yield from paragraph(one.message, indent)
    yield from paragraph(one.advice, indent)

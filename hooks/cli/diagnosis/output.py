"""Writes the diagnoses of `why` for people and for programs."""

from collections.abc import Callable, Hashable, Iterator, Sequence
from typing import NamedTuple

from hooks.aruba.model.failure import Cause
from hooks.aruba.model.failure_rules import DELETE_RULES, WRITE_RULES
from hooks.aruba.model.phases import GROUP
from hooks.aruba.model.volatile_text import failure_digest, without_times
from hooks.cli.components.live_edits import LiveEdits
from hooks.cli.diagnosis.diagnosis import NOT_FOUND, NOT_READY, UNREADABLE, Diagnosis
from hooks.cli.objects.consents import with_confirm_command
from hooks.cli.objects.keys import AnyKey, cluster_of, is_component, key_as_json, without_cluster
from hooks.cli.objects.views import format_revisions
from hooks.cli.output.colours import Colour, colour_of_state, paint
from hooks.cli.output.formatting import wrap_message
from hooks.common.advice import Advice, Message
from hooks.common.advice.details import advice_as_json
from hooks.common.advice.responses import split_response, without_attempt
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first, one_line
from hooks.component.model.status import Readiness

MAX_INDENT = 12
"""Levels of indentation. A long chain of dependencies continues at the last level."""
_OUTAGE_REASONS = frozenset(WRITE_RULES[cause].reason for cause in (Cause.TECHNICAL, Cause.CREDENTIALS))
_CLOUD_ERROR_REASONS = frozenset(
    {"Timeout", "CreateOutcomeUnknown", *(rule.reason for rule in (*WRITE_RULES.values(), *DELETE_RULES.values()))}
)
MAX_AFFECTED = 30
"""How many objects are listed below the cause that they share."""
WithFlags = Callable[[Advice], Advice]
"""Makes a command act on the cluster that the user has selected."""


class Paragraph(NamedTuple):
    """A part of the output, before it is wrapped. Its message may be empty."""

    message: Message
    depth: int
    is_headline: bool = False
    state: str = ""
    """The end of a headline, which a terminal shows in `colour`."""
    colour: Colour | None = None


def as_json(requested: Sequence[AnyKey], diagnoses: dict[AnyKey, Diagnosis], with_flags: WithFlags) -> Raw:
    """Returns the diagnoses as a flat list, because causes can be shared and can form a cycle."""
    objects = [
        key_as_json(item.key)
        | {
            "phase": item.phase,
            "ready": item.ready,
            "reason": item.reason,
            "message": str(item.message),
            "advice": str(Message(item.remark, tuple(map(with_flags, item.advice)))),
            "remedies": [advice_as_json(with_flags(advice)) for advice in _all_advice(item)],
        }
        | {"causes": [key_as_json(cause.key) for cause in item.causes]}
        | ({"revisions": item.revisions._asdict()} if item.revisions else {})
        | ({"liveEdits": item.live_edits.as_json()} if item.live_edits else {})
        for item in diagnoses.values()
    ]
    roots = [item.key for item in diagnoses.values() if not item.causes and not (item.ready and item.key in requested)]
    asked = [key_as_json(key) for key in requested]
    return {"asked": asked, "objects": objects, "rootCauses": [key_as_json(key) for key in roots]}


def as_text(requested: Sequence[AnyKey], diagnoses: dict[AnyKey, Diagnosis], with_flags: WithFlags) -> Iterator[str]:
    for paragraph in as_paragraphs(requested, diagnoses, with_flags):
        indent = "  " * paragraph.depth
        if paragraph.is_headline:
            subject = paragraph.message.cause.removesuffix(paragraph.state)
            yield indent + subject + paint(paragraph.state, paragraph.colour)
        else:
            yield from wrap_message(paragraph.message, indent)


def as_paragraphs(
    requested: Sequence[AnyKey], diagnoses: dict[AnyKey, Diagnosis], with_flags: WithFlags
) -> Iterator[Paragraph]:
    """Yields each object once, with its causes below it, and then what to do. Advice that destroys data ends it."""
    advised: dict[Advice, int] = {}  # with its depth. Less indentation would make it look like the recommendation
    for part in _walk(requested, diagnoses):
        if isinstance(part, Paragraph):
            yield part
            continue
        item, depth = part
        new = [
            advice
            for advice in with_confirm_command(_all_advice(item), without_cluster(item.key))
            if advice not in advised
        ]
        advised |= dict.fromkeys(new, depth)
        edits = item.live_edits or LiveEdits()
        # Below a failure, what could not be checked would only distract from the cause.
        texts = (item.remark, *edits.describe(), *(edits.doubts if item.ready or edits.edits else ()))
        yield from (Paragraph(Message(text), depth) for text in texts)
        for advice in (advice for advice in new if not advice.destroys_data):
            yield Paragraph(Message("", (with_flags(advice),)), depth)
        if not item.causes:
            yield Paragraph(Message(split_response(item.message.cause)[1]), depth)
    for advice, depth in advised.items():
        if advice.destroys_data:
            yield Paragraph(Message("", (with_flags(advice),)), depth)


def _all_advice(item: Diagnosis) -> tuple[Advice, ...]:
    return Message("", (*item.advice, *(item.live_edits.advice if item.live_edits else ()))).advice


def _walk(
    requested: Sequence[AnyKey], diagnoses: dict[AnyKey, Diagnosis]
) -> Iterator[Paragraph | tuple[Diagnosis, int]]:
    """Yields the paragraphs about each object. After those of its causes, it yields the diagnosis with its depth."""
    printed: set[AnyKey] = set()
    same_error = _group_by_error(diagnoses)
    stack: list[tuple[AnyKey | Diagnosis | list[str], int, list[str] | None, str]]
    stack = [(key, 0, None, "") for key in reversed(requested)]
    while stack:
        key, depth, same_causes, conjunction = stack.pop()
        level = min(depth, MAX_INDENT)
        if isinstance(key, list):
            if key:
                yield Paragraph(Message(f"{len(key)} more blocked by the same causes: {list_first(key)}"), level)
            continue
        if isinstance(key, Diagnosis):
            yield key, level
            continue
        if key in printed:
            continue
        printed.add(key)
        item, causes = diagnoses[key], [cause.key for cause in diagnoses[key].causes]
        nothing_new = bool(causes) and printed.issuperset(causes)
        if nothing_new and same_causes is not None:
            same_causes.append(str(key))
            continue
        yield _headline(item, conjunction, level)
        yield Paragraph(Message(format_revisions(item.revisions) if item.revisions else ""), level + 1)
        yield Paragraph(Message(item.summary if causes else split_response(item.message.cause)[0]), level + 1)
        if others := [other for other in same_error.get(key, ()) if other != key]:
            printed.update(others)
            yield Paragraph(Message(_list_affected(others)), level + 1)
        if nothing_new:
            text = f"{'but' if item.despite_causes else 'because of'} {one_line(str(causes[0]))}: see above"
            yield Paragraph(Message(text), level + 1, is_headline=True)
        # A Component can have thousands of objects that wait for the same thing. One line sums them up.
        siblings: list[str] = []
        stack += ((item, depth + 1, None, ""), (siblings, depth + 1, None, ""))
        summed = siblings if is_component(key) and causes[1:] else None
        conjunction = "but " if item.despite_causes else "because "
        stack += ((cause, depth + 1, summed, conjunction) for cause in reversed(causes))


def _group_by_error(diagnoses: dict[AnyKey, Diagnosis]) -> dict[AnyKey, list[AnyKey]]:
    """Returns for each cloud object with an error of the cloud all objects that have this error."""
    groups: dict[Hashable, list[AnyKey]] = {}
    for key, item in diagnoses.items():
        if key.group == GROUP and item.reason in _CLOUD_ERROR_REASONS and not item.causes:
            groups.setdefault(_identify_error(item), []).append(key)
    return {key: group for group in groups.values() for key in group}


def _identify_error(item: Diagnosis) -> Hashable:
    """Returns the same value for the same error. Only in an outage may the numbers and the advice differ."""
    cause = without_times(without_attempt(item.message.cause))
    if item.reason in _OUTAGE_REASONS:
        return failure_digest(cause)
    return item.reason, cause, item.message.advice, item.remark


def _list_affected(keys: list[AnyKey]) -> str:
    names = ", ".join(map(str, keys[:MAX_AFFECTED]))
    rest = ", and others that -o json lists" if len(keys) > MAX_AFFECTED else ""
    return f"The same cause affects {len(keys)} more: {names}{rest}"


def _headline(item: Diagnosis, conjunction: str, depth: int) -> Paragraph:
    verb, state = _describe_state(item)
    failing = item.failing or item.phase in (NOT_FOUND, Readiness.FAILED)
    colour = colour_of_state(ready=item.ready, failing=failing)
    text = f"{conjunction}{one_line(str(item.key))} {verb}{state}"
    return Paragraph(Message(text), depth, is_headline=True, state=state, colour=colour)


def _describe_state(item: Diagnosis) -> tuple[str, str]:
    """Returns the verb of the headline, unless the state includes it, and the state."""
    if item.phase in (NOT_FOUND, UNREADABLE):
        return "", "does not exist" if item.phase == NOT_FOUND else "may not be Ready"
    no_status = not cluster_of(item.key) and (item.key.group == GROUP or is_component(item.key)) and "no status yet"
    reason = "" if item.reason == item.phase else item.reason or no_status
    phase = "not ready" if item.phase == NOT_READY else item.phase
    return "is ", one_line(f"{phase} ({reason})" if reason else phase)

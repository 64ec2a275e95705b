"""Finds out where the results of random functions land in the manifests.

It renders with throw-away seeds, because with the real ones a value from a `lookup` would look like a result. Most
results can then be searched for. The others are transformed or unused: their seeds are changed, first all together, and
then half by half as long as that changes a line. So no list of transformations is needed.

If there is no time for that, or the templates refuse other seeds, any word in a Secret that no input has may be one of
these results.
"""

import json
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from hashlib import sha256
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.render.fault import BadInput
from hooks.component.render.generated.calls import GUESSED, MAX_LINE_PART, OTHER, OWN, Field, Place, site_of
from hooks.component.render.generated.fields import GENERATED_SUFFIX, field_texts, holder_name, words_of

MIN_SEARCHED_LENGTH = 8
"""A shorter result could stand in a text by chance."""
MAX_CALLS_IN_A_VALUE = 16
"""A helper that is called more often builds its values character by character. Its calls are not told apart."""
MAX_RENDERS = 16
MANY_CALLS = 100
"""Each call costs about two milliseconds in each render. With more calls than this, the search saves renders."""
MIN_GUESSED_LENGTH = 5
_VALUE_CHARACTERS = re.compile(r"[A-Za-z0-9+/_-]*")
_TRIGGER = re.compile(r"^/spec/.*(annotations|podAnnotations|template/metadata/labels)/")
_AT_END = r"(?=([-_.]?\d+)?(/value)?$)"
_PASSWORD_WORD = re.compile(rf"(passwords?|pass|secrets?|tokens?){_AT_END}", re.IGNORECASE)
_USER_WORDS = (
    re.compile(rf"(user[-_]?names?|users?|logins?|ids?){_AT_END}", re.IGNORECASE),
    re.compile(rf"(?<=\d[-_.])name{_AT_END}", re.IGNORECASE),  # as in USER_0_NAME
)
_LIST_ITEM = re.compile(r"\s*- ")


class Trial(NamedTuple):
    """A render with throw-away seeds."""

    objects: list[Raw]
    results: Mapping[str, Sequence[str]]
    """The texts that each call has returned, by its position."""


class Search(NamedTuple):
    """The means to find the results that are not in the manifests as they were returned."""

    render: Callable[[frozenset[str]], Trial]
    """Renders with throw-away seeds. The given calls get other ones than in the first trial."""
    may_render: Callable[[], bool]
    known_words: Callable[[], set[str]]
    """Returns words that are no results of the trial, such as those of the files and the values."""


_Line = tuple[int, str, int]
"""The index of an object, a path in it, and the number of a line."""
_Span = tuple[int, int]


class Located(NamedTuple):
    places: Mapping[str, tuple[Place, ...]]
    """For each call. A call has none if its result is unused, or only restarts Pods or runs a Job."""
    imprecise: frozenset[str]
    """The calls that were not told apart from others. They have the places of their whole group."""
    texts: Mapping[Field, str]
    """The text of each field. Real values in them come from the inputs or from lookups."""


def locate(trial: Trial, search: Search) -> Located:
    """Returns the places of the calls in a first trial."""
    objects = [_lasting_fields(obj) for obj in trial.objects]
    spans: dict[_Line, dict[str, _Span]] = defaultdict(dict)
    for call, line, span in _search(objects, trial.results):
        spans[line].setdefault(call, span)
    verbatim = frozenset(call for found in spans.values() for call in found)
    imprecise: set[str] = set()
    hidden = [call for call in trial.results if call not in verbatim]
    groups = None
    guessed: dict[_Line, _Span] = {}
    if not hidden or search.may_render():
        max_renders = MAX_RENDERS if len(trial.results) <= MANY_CALLS else 1
        with suppress(BadInput):
            groups = list(_bisect(hidden, objects, search, max_renders))
    if groups is None:
        guessed = {line: span for line, span in _guess_lines(trial, objects, search.known_words()) if line not in spans}
        groups = [(hidden, guessed)]
        imprecise.update(hidden)
    for group, changed in groups:
        imprecise.update(group if len(group) > 1 else ())
        for line, span in changed.items():
            spans[line].update(dict.fromkeys(group, span))
    names = [_object_name(obj, index, spans) for index, obj in enumerate(trial.objects)]
    places: dict[str, dict[Place, None]] = {call: {} for call in trial.results}
    for (index, path, number), found in sorted(spans.items()):
        lines = objects[index][path].split("\n")
        block = _describe_block(lines, number, {at for at in range(len(lines)) if (index, path, at) in spans})
        distinct = sorted(set(found.values()))
        by_span = {
            span: Place(
                *names[index],
                path,
                _mask(lines[number], distinct, span),
                GUESSED if (index, path, number) in guessed else block,
                _find_user(objects[index], path, distinct, span),
            )
            for span in distinct
        }
        for call, span in found.items():
            places[call][by_span[span]] = None
    texts = {(*name, path): text for name, obj in zip(names, objects, strict=True) for path, text in obj.items()}
    return Located({call: tuple(found) for call, found in places.items()}, frozenset(imprecise), texts)


def _lasting_fields(obj: Raw) -> dict[str, str]:
    """Leaves out CRDs, which are large, and the fields in which a random value is only a trigger (`render.renewal`)."""
    if obj.get("kind") == "CustomResourceDefinition":
        return {}
    runs_once = obj.get("kind") in ("Job", "Pod")
    return {
        path: GENERATED_SUFFIX.sub("", text) if path.lower().endswith("name") else text
        for path, text in field_texts(obj).items()
        if not (_TRIGGER.match(path) or (runs_once and path.startswith("/metadata/")))
    }


def _search(
    objects: Sequence[Mapping[str, str]], results: Mapping[str, Sequence[str]]
) -> Iterator[tuple[str, _Line, _Span]]:
    """Yields each line that has a result. A key or certificate is found by its first line of data."""
    fields = [(index, path, text) for index, obj in enumerate(objects) for path, text in obj.items()]
    fields = [field for field in fields if len(field[2]) >= MIN_SEARCHED_LENGTH]
    for call, texts in results.items():
        for part in (max(text.split("\n"), key=len) for text in texts):
            for index, path, text in fields if len(part) >= MIN_SEARCHED_LENGTH else ():
                for number, line in enumerate(text.split("\n")) if part in text else ():
                    if (start := line.find(part)) >= 0:
                        yield call, (index, path, number), (start, start + len(part))


def _guess_lines(
    trial: Trial, objects: Sequence[Mapping[str, str]], known_words: set[str]
) -> Iterator[tuple[_Line, _Span]]:
    """Yields the lines of Secrets with words that are neither known nor part of a key or certificate."""
    known = known_words.union(*(words_of(text) for texts in trial.results.values() for text in texts if "\n" in text))
    secrets = (index for index, manifest in enumerate(trial.objects) if manifest.get("kind") == "Secret")
    fields = ((index, path) for index in secrets for path in objects[index] if path.startswith("/data/"))
    for index, path in fields:
        for number, line in enumerate(objects[index][path].split("\n")):
            values = (found for found in _VALUE_CHARACTERS.finditer(line) if len(found[0]) >= MIN_GUESSED_LENGTH)
            if unknown := [found for found in values if not words_of(found[0]) <= known]:
                yield (index, path, number), (unknown[0].start(), unknown[-1].end())


def _bisect(
    hidden: Sequence[str], objects: Sequence[Mapping[str, str]], search: Search, max_renders: int
) -> Iterator[tuple[Sequence[str], dict[_Line, _Span]]]:
    """Yields groups of calls with the lines that they change. A group has one call unless that would take too long."""
    sizes = Counter(map(site_of, hidden))
    units: dict[str, list[str]] = defaultdict(list)
    for call in hidden:
        units[site_of(call) if sizes[site_of(call)] > MAX_CALLS_IN_A_VALUE else call].append(call)
    groups = [list(units.values())] if units else []
    unexplained: dict[_Line, _Span] = {}
    for number, group in enumerate(groups):
        if number and not search.may_render():
            remaining = [call for left in groups[number:] for unit in left for call in unit]
            yield remaining, unexplained
            return
        calls = [call for unit in group for call in unit]
        changed = _find_changed_lines(objects, search, calls)
        if number == 0:
            unexplained = changed
        if changed and len(group) > 1 and len(groups) + 2 <= max_renders:
            groups += group[: len(group) // 2], group[len(group) // 2 :]
        elif changed:
            yield calls, changed
            unexplained = {line: span for line, span in unexplained.items() if line not in changed}


def _find_changed_lines(
    objects: Sequence[Mapping[str, str]], search: Search, calls: Sequence[str]
) -> dict[_Line, _Span]:
    others = [_lasting_fields(obj) for obj in search.render(frozenset(calls)).objects]
    if len(others) != len(objects):
        raise BadInput("the number of objects depends on a random value")
    changed = {}
    for index, (obj, other) in enumerate(zip(objects, others, strict=True)):
        for path, text in obj.items() if obj != other else ():
            for number, (line, new) in enumerate(zip(text.split("\n"), other.get(path, "").split("\n"), strict=False)):
                if line != new:
                    changed[index, path, number] = _differing_span(line, new)
    return changed


def _differing_span(line: str, other: str) -> _Span:
    """Returns the part that differs, as whole words, because two random values may begin or end alike."""
    start, end = _common_length(line, other), len(line) - _common_length(line[::-1], other[::-1])
    before, after = _VALUE_CHARACTERS.match(line[:start][::-1]), _VALUE_CHARACTERS.match(line, max(start, end))
    assert before is not None, "the pattern matches an empty text"
    assert after is not None, "the pattern matches an empty text"
    return start - before.end(), after.end()


def _common_length(text: str, other: str) -> int:
    differing = (at for at, (left, right) in enumerate(zip(text, other, strict=False)) if left != right)
    return next(differing, min(len(text), len(other)))


def _mask(line: str, spans: Iterable[_Span], own: _Span) -> str:
    marks = list(line)
    for start, end in (*spans, own):
        marks[start:end] = (OWN if (start, end) == own else OTHER) * (end - start)
    before, _, after = re.sub(f"([{OWN}{OTHER}])\\1+", r"\1", "".join(marks)).strip().partition(OWN)
    return f"{before[-MAX_LINE_PART:]}{OWN}{after[:MAX_LINE_PART]}"


def _object_name(obj: Raw, index: int, spans: Mapping[_Line, Mapping[str, _Span]]) -> tuple[str, str, str]:
    kind, namespace, name = holder_name(obj)
    if generated := spans.get((index, "/metadata/name", 0)):
        name = _mask(name, generated.values(), generated[min(generated)]).replace(OWN, "*").replace(OTHER, "*")
    return kind, namespace, name


def _find_user(fields: Mapping[str, str], path: str, spans: Sequence[_Span], span: _Span) -> str:
    """Returns a digest of the name in the field that differs only by `user`. It may be a list, like the passwords."""
    if not _PASSWORD_WORD.search(path) or "\n" in fields[path].strip():
        return ""
    stem = _PASSWORD_WORD.sub("", path.lower())
    named = ((word, other) for word in _USER_WORDS for other in fields if word.search(other))
    candidates = (other for word, other in named if word.sub("", other.lower()) == stem)
    text = next((fields[other] for other in candidates), "")
    names = re.split(r"[,; ]+", text.strip())
    return sha256(names[spans.index(span)].encode()).hexdigest()[:12] if text and len(names) == len(spans) else ""


def _describe_block(lines: Sequence[str], number: int, generated: Container[int]) -> str:
    """Returns a digest of the rest of this line's YAML list item, or else of its heading and the line above."""
    if len(lines) == 1:
        return ""
    depth = _depth(lines[number])
    start = next((at for at in range(number, -1, -1) if _begins_block(lines[at], depth)), None)
    numbers = [at for at in (start, number - 1) if at is not None and at >= 0]
    if start is not None and _LIST_ITEM.match(lines[start]) and _depth(lines[start]) == depth:
        end = next((at for at in range(number + 1, len(lines)) if _begins_block(lines[at], depth)), len(lines))
        numbers = list(range(start, end))
    block = [lines[at].strip() for at in numbers if lines[at].strip() and at not in generated]
    return sha256(json.dumps(block).encode()).hexdigest()[:12]


def _depth(line: str) -> int:
    return len(line) - len(line.lstrip(" \t-"))


def _begins_block(line: str, depth: int) -> bool:
    is_item = _LIST_ITEM.match(line) is not None and _depth(line) == depth
    return bool(line.strip()) and (is_item or _depth(line) < depth or line.startswith("["))

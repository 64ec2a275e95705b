"""Judges for the final check whether a generated value is still with the same user. No I/O.

It shares no rule with `matching`, which proposes the moves, so that a mistake there ends in a question.

A value certainly stays if something identifies its user: its key, its line or a user name. Any other move is taken for
a rename, and only while nothing else explains it: the render neither generates nor drops a value, and no other renamed
place fits better.
"""

import re
from collections import Counter
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from itertools import product

from hooks.component.render.generated.calls import GUESSED, Field, Place
from hooks.component.render.generated.fields import words_of
from hooks.component.render.generated.layout import name_words
from hooks.component.render.generated.lines import values_at

Move = tuple[Sequence[Place], Sequence[Place]]
"""The old and the new places of a value."""
_HEADING = re.compile(r"(?P<section>\[.*\])|[^#].*[:{]")
_NAMED_ITEM = re.compile(r"\s*- (name|user|username): .*")


class MoveJudge:
    """`old` and `new` are the places of all calls. `value_words` are words in the values, which may be users' names."""

    def __init__(
        self, old: Iterable[Sequence[Place]], new: Iterable[Sequence[Place]], value_words: Collection[str]
    ) -> None:
        self._counts = _count_marks(old), _count_marks(new)
        self._value_words = value_words

    def find_doubtful(self, moves: Mapping[str, Move], repeated: Container[str], renamable: Container[str]) -> set[str]:
        """Returns the calls whose value may now have another user.

        The `repeated` calls are in a loop or a helper. Only the `renamable` ones may have been renamed.
        """
        unproven = {at: move for at, move in moves.items() if not self._is_proven(move, at in repeated)}
        renamed = {at for at in unproven if at in renamable and self._is_rename(unproven[at], unproven.values())}
        return unproven.keys() - renamed

    def _is_proven(self, move: Move, is_repeated: bool) -> bool:
        """Outside a loop, another name next to the password is the same user under a new name."""
        old_users, new_users = ({place.user for place in places} - {""} for places in move)
        if is_repeated and old_users and new_users and old_users.isdisjoint(new_users):
            return False
        return any(self._is_same_user(old, new) for old, new in product(*move))

    def _is_same_user(self, old: Place, new: Place) -> bool:
        if GUESSED in (old.block, new.block):  # such places show no move, and `check` compares the texts instead
            return True
        if old.user and old.user == new.user and _without_numbers(old.field) == _without_numbers(new.field):
            return True
        if old.holder != new.holder or words_of(old.path) != words_of(new.path):
            return False
        before, after = self._counts
        shared = set(_marks(old)) & set(_marks(new)) if _has_same_setting(old, new) else ()
        is_unique = any(before[old.field, mark] <= 1 == after[new.field, mark] for mark in shared)
        return is_unique or (old.line, old.block) == (new.line, new.block)

    def _is_rename(self, move: Move, all_renames: Iterable[Move]) -> bool:
        """A name from the values may be that of another service. In one object, the order of calls proves nothing."""
        before, after = move
        if not (name_words(after) - name_words(before)).isdisjoint(self._value_words):
            return False
        if not any(_extends(old.path, new.path) and _has_same_setting(old, new) for old, new in product(*move)):
            return False  # as from `cache-password` to `queue-password`
        fit, holders = _fit(before, after), {place.holder for place in before}
        for other_before, other_after in (other for other in all_renames if other is not move):
            is_neighbour = any(place.holder in holders for place in other_before)
            if _fit(before, other_after) > fit or (is_neighbour and _fit(before, other_after) == fit):
                return False
        return True


def has_changed_section(place: Place, old: str, new: str) -> bool:
    """Says whether a value at this place of a configuration file is below other headings than before."""
    for value in values_at(place, new):
        before, after = list(_find_headings(value, old)), list(_find_headings(value, new))
        if len(before) == len(after) == 1 and not before[0] <= after[0]:
            return True
    return False


def _find_headings(value: str, text: str) -> Iterator[set[str]]:
    """Yields for each line with the value its INI section, the lines that it is indented under, and its item's name."""
    section: set[str] = set()
    parents: list[tuple[int, str]] = []
    for line in filter(str.strip, text.split("\n")):
        depth, content = len(line) - len(line.lstrip(" \t-")), line.strip(" \t\r-")
        start = depth - 1 if line.lstrip().startswith("- ") else depth
        parents = [parent for parent in parents if parent[0] < start]
        if value in line:
            yield section.union(heading for _, heading in parents)
        elif (found := _HEADING.fullmatch(content)) and found["section"]:
            section = {content}
        elif found:
            parents.append((depth, content))
        elif _NAMED_ITEM.fullmatch(line):
            parents.append((start, content))


def _has_same_setting(old: Place, new: Place) -> bool:
    """Compares the names before two values. The scheme of a URL, or a prefix such as `v1-`, names no user."""
    labels = (place.label.rpartition("://")[2] for place in (old, new))
    return _extends(*(label if re.search(r"[=:>\s]", label) else "" for label in labels))


def _extends(text: str, other: str) -> bool:
    """Says whether one text only adds words to the other, as `db-password` does to `password`."""
    return words_of(text) <= words_of(other) or words_of(other) <= words_of(text)


def _marks(place: Place) -> tuple[str, ...]:
    """Returns what may tell a call from the others in its field. The empty mark does so if there are no others."""
    setting = [word for word in place.label.split() if words_of(word)][-1:]
    return "", place.line, place.label, *setting


def _count_marks(calls: Iterable[Sequence[Place]]) -> Counter[tuple[Field, str]]:
    marks = ({(place.field, mark) for place in places for mark in _marks(place)} for places in calls)
    return Counter(mark for found in marks for mark in found)


def _without_numbers(field: Field) -> list[str]:
    return [re.sub(r"\d+", "", part) for part in field]


def _fit(before: Iterable[Place], after: Iterable[Place]) -> int:
    """Returns the number of words that the names and the labels of the places have in common."""
    old, new = (words_of(" ".join(f"{at.name} {at.path} {at.label}" for at in places)) for places in (before, after))
    return len(old & new)

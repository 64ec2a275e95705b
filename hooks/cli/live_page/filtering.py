"""The filter of the page. It takes any words, and the names of objects as kubectl and our commands print them."""

import re
from collections.abc import Iterable, Sequence
from functools import cache

from hooks.aruba.kinds import discover
from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.model import SCHEDULE
from hooks.cli.objects.keys import AnyKey
from hooks.component.model.kinds import SHORT_NAMES

NOT_READY = "not ready"
_NAMESPACE_OPTION = re.compile(r"(?:^|\s)(?:-n|--namespace)[\s=]+(\S+)")
_TERM = re.compile(rf"{NOT_READY}|\S+")
_UID_SUFFIX = re.compile(r"(?<=\w)@[0-9a-f]{8}$")
"""Ends the name of an object in a question about data."""
_PUNCTUATION = "\"'`()[],.:;"
"""What is easily copied together with a name."""


class Filter:
    """Matches what has each word of a query. `known` are all objects.

    A word such as `prod/disk-1` that is the whole name of a known object matches only that object, and not `disk-10`.
    """

    def __init__(self, query: str, known: Sequence[AnyKey]) -> None:
        query = query.lower()
        self._namespaces = [name.strip(_PUNCTUATION) for name in _NAMESPACE_OPTION.findall(query)]
        words = _TERM.findall(_NAMESPACE_OPTION.sub(" ", query))
        self._terms = [_UID_SUFFIX.sub("", word.strip(_PUNCTUATION)) for word in words]
        self._whole_names = {term for term in self._terms if any(_is_name(term, key) for key in known)}

    def matches(self, key: AnyKey, values: Iterable[object]) -> bool:
        """`values` are the texts besides the name in which words are searched."""
        if any(namespace != key.namespace for namespace in self._namespaces):
            return False
        if not self._terms:
            return True
        text = " ".join(map(str, (key, *values))).lower()
        return all(self._has_term(term, key, text) for term in self._terms)

    def _has_term(self, term: str, key: AnyKey, text: str) -> bool:
        if term in self._whole_names:
            return _is_name(term, key)
        return term in text or _is_kind(term, key) or _begins_name(term, key)


def _is_name(term: str, key: AnyKey) -> bool:
    return term.endswith(f"/{key.name.lower()}") and _begins_name(term, key)


def _begins_name(term: str, key: AnyKey) -> bool:
    """Whether the term is the kind, the Namespace or both, followed by a slash and the beginning of the name."""
    *qualifiers, name = term.split("/")
    return key.name.lower().startswith(name) and all(
        word == key.namespace or _is_kind(word, key) for word in qualifiers
    )


def _is_kind(word: str, key: AnyKey) -> bool:
    """Whether the word is a name of the kind, with or without its version and group."""
    name, _, suffix = word.partition(".")
    return name in _names_of_kind(key.kind, key.group) and (not suffix or suffix.endswith(key.group))


@cache
def _names_of_kind(kind: str, group: str) -> frozenset[str]:
    if group == GROUP:
        for names in (SCHEDULE, *(declared.names for declared in discover())):
            if names.kind == kind:
                return frozenset(map(str.lower, names))
    singular = kind.lower()
    plurals = (f"{singular}s", f"{singular}es", f"{singular.removesuffix('y')}ies")
    return frozenset({singular, *plurals, SHORT_NAMES.get((group, kind), singular)})

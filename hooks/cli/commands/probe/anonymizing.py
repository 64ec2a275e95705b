"""Removes from requests and responses all that could identify an account, because the report is published.

Of a request or a successful response, only the shape is kept. An error also keeps its text, without the words that
could be a name, an ID or an address. `Exchange.masked` has hidden the confidential values before.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from http import HTTPStatus
from typing import Any

from hooks.aruba.cloud.exchanges import Exchange
from hooks.aruba.cloud.masking import HIDDEN, confidential_values
from hooks.aruba.cloud.paths import PROJECTS
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.model.failure import Failure
from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line

OMITTED = "…"
_MAX_DEPTH = 12
_MAX_NUMBER = 9999
"""A larger number could be an ID."""

_WORD = r"[^\W\d_]{1,40}(?:\d{1,4}(?:[^\W\d_]{2,30}\d?)?)?"
"""Letters with a few digits, such as `ipv4Address` or `E1042`. An ID has more digits."""
_IDENTIFIER = re.compile(rf"[@$_]?{_WORD}(?:[-_.]{_WORD}){{0,5}}")
_PUBLIC_MEMBERS = ("state", "status", "type", "kind", "protocol", "direction", "billingPeriod")
_NAMING_MEMBER = re.compile(r"(name|id|tags|description|by|user|owner|customer|account|tenant|site)$", re.IGNORECASE)
_FIELD_MEMBER = re.compile(r"field|property|member|param", re.IGNORECASE)
_PUBLIC_PARAMETER = re.compile(r"\d{1,4}(\.\d)?|true|false")

_TEXT_TOKEN = re.compile(r"""[^\s,;()\[\]{}<>"`“”«»=]+""")
_QUOTES = tuple("'\"`“‘«")
_PUNCTUATION = "'‘’.:!?"
_PROSE = re.compile(r"[^\W\d_]{1,40}(['’][^\W\d_]{1,20})?|\d{1,4}|\W")
_FIELD_PATH = re.compile(rf"\$?\.?{_WORD}([._]{_WORD})*")
_INTRODUCES_TERM = frozenset({"field", "property", "member", "parameter", "state", "status"})


def anonymize(value: Any, name: str = "", depth: int = _MAX_DEPTH) -> Any:
    """Keeps of a body only what cannot identify anybody: members, types, flags, and a few words such as states."""
    if isinstance(value, Mapping):
        return {key: anonymize(item, key, depth - 1) for key, item in value.items() if depth and _is_member(key, item)}
    if isinstance(value, list):
        shapes = [anonymize(item, name, depth - 1) for item in value if depth]
        return [item for index, item in enumerate(shapes) if item not in shapes[:index]]
    if not isinstance(value, str):
        return value if value is None or isinstance(value, bool) else 0
    if name == "uri" and value.count("/") > 1 and _IDENTIFIER.fullmatch(collection := value.rstrip("/").split("/")[-2]):
        return f"{OMITTED}/{collection}/{OMITTED}"
    if name == "state":
        return anonymize_state(value)
    return value if not value or (name in _PUBLIC_MEMBERS and _IDENTIFIER.fullmatch(value)) else OMITTED


def anonymize_state(state: str) -> str:
    """Returns a state as the cloud has sent it, if it is a short number or consists of up to three words."""
    state = state.partition(" (declared ")[0]  # the ending that the setting cloud-overrides adds
    words = state.split(" ")
    is_public = len(words) <= 3 and all(_IDENTIFIER.fullmatch(word) or re.fullmatch(r"\d{0,3}", word) for word in words)
    return state if is_public else OMITTED


def _is_member(key: str, value: Any) -> bool:
    """Whether a key is the name of a member. In a map of resources, it is the name or the ID of its resource."""
    is_resource = isinstance(value, Mapping) and key in _find_names(value)
    return _IDENTIFIER.fullmatch(key) is not None and not is_resource


def _find_names(body: Any) -> Iterator[str]:
    """Yields the names, IDs and tags in a body."""
    for member, value in _walk(body):
        if isinstance(value, str) and value.strip() and _NAMING_MEMBER.search(member):
            yield value


def _walk(value: Any, name: str = "", depth: int = _MAX_DEPTH) -> Iterator[tuple[str, Any]]:
    """Yields each value at any depth, with the name of its member. A `category` only describes the kind."""
    yield name, value
    if depth and isinstance(value, Mapping) and name != "category":
        for key, item in value.items():
            yield from _walk(item, key, depth - 1)
    elif depth and isinstance(value, list):
        for item in value:
            yield from _walk(item, name, depth - 1)


def anonymize_path(path: str) -> str:
    """Returns the path from `/projects` on, without its IDs. Collections and IDs alternate in it."""
    segments = path[path.find(PROJECTS) :].split("/")[1:]
    for index in range(1, len(segments), 2):
        if segments[index - 1] != "providers":
            segments[index] = "{id}"
    return "/" + "/".join(segments)


class ExchangeAnonymizer:
    """Anonymizes exchanges. It learns the account's names from all exchanges, because an error may quote any of them.

    `terms` are words that identify nobody, such as kinds. `names` are private, such as the ID of the API key.
    """

    def __init__(self, terms: Iterable[str], names: Iterable[str]) -> None:
        phrases = [*terms, *(status.phrase for status in HTTPStatus)]
        self._terms = {word.lower() for phrase in phrases for word in phrase.split()}
        self._names = {name.lower() for name in names if name}
        self._seen_bodies: set[int] = set()

    def learn(self, exchange: Exchange) -> None:
        """Collects the names, the secrets and the members of a request and of a successful response."""
        bodies = [exchange.content or b""]
        if not exchange.failed and not isinstance(exchange.response, Failure):
            bodies.append(exchange.response.body)
        for body in bodies:
            if hash(body) in self._seen_bodies:  # most reads of a wait return the same
                continue
            self._seen_bodies.add(hash(body))
            document = read_json(body)
            self._names.update(
                name.lower() for name in (*_find_names(document), *confidential_values(document)) if name
            )
            for member, value in _walk(anonymize(document)):
                self._terms.add(member.lower())
                if isinstance(value, str):
                    self._terms.add(value.lower())

    def anonymize(self, exchange: Exchange) -> Raw:
        request, response = exchange.masked()
        if not exchange.failed:
            response = _shape_with_counts(response)
        elif isinstance(response, Mapping | list):
            response = self._anonymize_error(response)
        elif exchange.status:
            response = self.anonymize_text(exchange.error())
        query = {key: value if _PUBLIC_PARAMETER.fullmatch(value) else OMITTED for key, value in exchange.query.items()}
        return {
            "method": exchange.method,
            "path": anonymize_path(exchange.path),
            "query": query,
            "request": anonymize(request),
            "status": exchange.status,
            "response": response,
        }

    def _anonymize_error(self, value: Any, name: str = "") -> Any:
        """Keeps the text of every member, because the format may be unknown, unless the member holds a name."""
        if isinstance(value, Mapping):
            return {self.anonymize_text(key): self._anonymize_error(item, key) for key, item in value.items()}
        if isinstance(value, list):
            return [self._anonymize_error(item, name) for item in value]
        if value is None or isinstance(value, bool):
            return value
        if value == HIDDEN or self._holds_name(name, str(value)):
            return OMITTED
        if isinstance(value, str):
            return self.anonymize_text(value)
        return value if abs(value) <= _MAX_NUMBER else OMITTED

    def _holds_name(self, member: str, text: str) -> bool:
        """Whether a member of an error has a name or an ID, rather than a faulty field or a sentence about it."""
        if not _NAMING_MEMBER.search(member) or _FIELD_MEMBER.search(member) or text.lower() in self._terms:
            return False
        return not member.lower().endswith("description") and not any(word.islower() for word in text.split()[1:])

    def anonymize_text(self, text: str) -> str:
        """Omits the known names, and each word that is neither ordinary language nor a term of the API."""
        text = one_line(text)
        for name in sorted(self._names - self._terms, key=len, reverse=True):
            if name in text.lower():
                text = re.sub(rf"(?<![^\W_]){re.escape(name)}(?![^\W_])", OMITTED, text, flags=re.IGNORECASE)
        return _TEXT_TOKEN.sub(self._anonymize_token, text)

    def _anonymize_token(self, token: re.Match[str]) -> str:
        word = token[0].strip(_PUNCTUATION)
        start = token.start() + token[0].find(word)
        before, after = token.string[:start], token.string[start + len(word) :]
        return token[0] if not word or self._is_public(word, before, after) else token[0].replace(word, OMITTED, 1)

    def _is_public(self, word: str, before: str, after: str) -> bool:
        if word.lower() in self._terms or self._is_field(word):
            return True
        if not all(_PROSE.fullmatch(part) for part in word.split("_")):
            return False
        neighbours = {item.strip("'\"`:").lower() for item in (*before.split()[-2:], *after.split()[:2])}
        if neighbours & _INTRODUCES_TERM:
            return True
        begins_sentence = before.rstrip()[-1:] in ("", ".", ":", "!", "?")
        is_heading = f"{before}{word}{after}".istitle()
        is_proper_noun = word.istitle() and not begins_sentence and not is_heading
        return not is_proper_noun and not before.endswith(_QUOTES)

    def _is_field(self, word: str) -> bool:
        """Whether a word looks like a field or an error code, such as `billingPlan`, `properties.tier` or `E1042`."""
        if not _FIELD_PATH.fullmatch(word):
            return False
        begins_with_member = word.lstrip("$.").partition(".")[0].lower() in self._terms
        is_camel_case = re.search(r"[a-z]\d*[A-Z]", word) is not None
        return begins_with_member or is_camel_case or word.isupper()


def _shape_with_counts(response: Any) -> Any:
    """Returns the shape of a response with the numbers at its top level, such as the total of a list."""
    shape = anonymize(response)
    if not isinstance(shape, Mapping):
        return shape
    counts = {key: response[key] for key in shape if isinstance(response[key], int) and response[key] <= _MAX_NUMBER}
    return {**shape, **{key: count for key, count in counts.items() if not _NAMING_MEMBER.search(key)}}

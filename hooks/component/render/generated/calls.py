"""The stored calls of random functions, and what a render reports about them. The server and the worker share these."""

import hmac
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

OWN, OTHER = "\x01", "\x02"
"""In the line of a place: the call's own result, and the result of another call."""
GUESSED = "guessed"
"""The block of a place at which a result is only suspected, because no trial could show where it lands."""
MAX_LINE_PART = 80
"""How many characters of a line are kept on each side of a result."""
KEY_FUNCTION = "genPrivateKey"
CERT_FUNCTIONS = tuple(f"gen{kind}{key}" for kind in ("CA", "SelfSignedCert", "SignedCert") for key in ("", "WithKey"))
SALTED_FUNCTIONS = ("bcrypt", "htpasswd", "encryptAES")
"""Only their salt is random. Their result must follow their arguments, and another salt loses nothing."""

Field = tuple[str, str, str, str]
"""The kind, Namespace and name of an object, and a path in it."""


class Place(NamedTuple):
    """Where the result of a call lands."""

    kind: str
    namespace: str
    """As in the manifest, so it is often empty."""
    name: str
    path: str
    """The field. Secrets are decoded, and the items of a list go by their name."""
    line: str
    """The line of that field, with `OWN` and `OTHER` in place of the generated parts."""
    block: str = ""
    """A digest of the list item or the section that has the line. It tells equal lines of one field apart."""
    user: str = ""
    """A digest of the user's name, if a field next to this one has it, as `username` does for `password`."""

    @property
    def field(self) -> Field:
        return self.kind, self.namespace, self.name, self.path

    @property
    def holder(self) -> tuple[str, str, str]:
        return self.kind, self.namespace, self.name

    @property
    def key(self) -> str:
        return self.path.rpartition("/")[2]

    @property
    def label(self) -> str:
        """The text before the value, such as `password=`."""
        return self.line.partition(OWN)[0]

    def __str__(self) -> str:
        return f"{self.key} in {self.kind} {self.name}"


class Call(NamedTuple):
    """One execution of a random function. The table has it under its position: `site`, and a number."""

    function: str
    seed: str
    """In hexadecimal digits."""
    arguments: str = ""
    """A digest, which is too short to confirm a guess of a password among them."""
    result: str = ""
    """A digest that only the seed can confirm."""
    places: tuple[Place, ...] = ()
    value: str = ""
    """Replaces the result. It was in a live object before the operator had a seed for it, as after Helm."""
    is_retired: bool = False
    """The manifests no longer have its places. It is kept, so that a revert brings the value back."""


CallTable = Mapping[str, Call]
NO_CALLS: CallTable = {}


class GeneratedValues(NamedTuple):
    """What a render knows about its random values."""

    calls: CallTable = NO_CALLS
    placed: tuple[str, ...] = ()
    """The calls that fill their places in this render."""
    imprecise: tuple[str, ...] = ()
    """The calls that were not told apart from others. They have the places of their whole group."""
    value_words: tuple[str, ...] = ()
    """The words in the names of the places that the values have too."""
    lost_by_helm: tuple[str, ...] = ()
    """The keys of Secrets in which Helm had generated a value, and which no longer exist."""
    unsupplied: tuple[str, ...] = ()
    """The stored calls whose fields still exist, and have neither their result nor a value from the user."""


def fields_of(places: Iterable[Place]) -> set[Field]:
    return {place.field for place in places}


def is_text_function(function: str) -> bool:
    """Whether the function returns a password or token, rather than a key, a certificate or a hash."""
    return function not in (KEY_FUNCTION, *CERT_FUNCTIONS, *SALTED_FUNCTIONS)


def is_secret_call(call: Call) -> bool:
    """Whether another result of the call can lock somebody out. Outside a Secret, a number is a port or a minute."""
    if call.function == "randInt":
        return any(place.kind == "Secret" for place in call.places)
    return call.function not in SALTED_FUNCTIONS


def result_digest(seed: bytes, result: str) -> str:
    return hmac.digest(seed, result.encode(errors="replace"), "sha256").hex()[:16]


def site_of(position: str) -> str:
    """Returns the part of a position that all executions of one call in a template share."""
    return position.partition(".")[0]


def read_table(plain: Any) -> dict[str, Call]:
    """Reads a table from the form that JSON and `marshal` give it. Raises ValueError if it is none."""
    try:
        return {str(position): _read_call(*fields) for position, fields in plain.items()}
    except (AttributeError, TypeError) as error:
        raise ValueError("not a table of calls") from error


def _read_call(function: Any, seed: Any, arguments: Any, result: Any, places: Any, value: Any, is_retired: Any) -> Call:
    checked_seed = bytes.fromhex(seed).hex()
    found = tuple(Place(*map(str, fields)) for fields in places)
    return Call(str(function), checked_seed, str(arguments), str(result), found, str(value), bool(is_retired))


def plain_table(table: CallTable) -> dict[str, Any]:
    """Returns the table with built-in types only."""
    return {position: (*call[:4], tuple(map(tuple, call.places)), *call[5:]) for position, call in table.items()}


def read_generated(plain: Any) -> GeneratedValues:
    """Reads this part of a worker's reply."""
    calls, *lists = plain
    return GeneratedValues(read_table(calls), *(tuple(map(str, texts)) for texts in lists))

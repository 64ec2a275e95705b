"""The stored calls of random functions, and what a render reports about them. The server and the worker share these."""

import hmac
from collections.abc import Mapping
from typing import Any, NamedTuple

OWN, OTHER = "\x01", "\x02"
"""In the line of a place: the call's own result, and the result of another call."""
KEY_FUNCTION = "genPrivateKey"
CERT_FUNCTIONS = tuple(f"gen{kind}{key}" for kind in ("CA", "SelfSignedCert", "SignedCert") for key in ("", "WithKey"))
SALTED_FUNCTIONS = ("bcrypt", "htpasswd", "encryptAES")
"""Only their salt is random. Their result must follow their arguments, and another salt loses nothing."""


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
    def field(self) -> tuple[str, str, str, str]:
        return self.kind, self.namespace, self.name, self.path

    def __str__(self) -> str:
        return f"{self.path.rpartition('/')[2]} in {self.kind} {self.name}"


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


class Unverified(NamedTuple):
    """A place for which the table cannot tell whether the live object has this value there."""

    call: str
    function: str
    place: Place
    may_keep: bool
    """The live value may replace the call's result, because no stored call has generated it for another user."""


class Review(NamedTuple):
    """What the server must check before it may apply a render with a new table."""

    unverified: tuple[Unverified, ...] = ()
    changed: tuple[Place, ...] = ()
    """They keep their seed, but the function has other arguments."""
    replaced: tuple[tuple[Place, Place], ...] = ()
    """An old place is gone, and a similar one is new. It may be another user, or the same one under a new name."""
    lost_by_helm: tuple[str, ...] = ()
    """The keys of Secrets in which Helm had generated a value, and which no longer exist."""


class GeneratedValues(NamedTuple):
    """What a render knows about its random values."""

    calls: CallTable = NO_CALLS
    placed: tuple[str, ...] = ()
    """The calls that fill their places in this render."""
    review: Review = Review()
    follows_positions: bool = True
    """Each value is the one that an operator without the table would derive from the position of its call."""


def is_text_function(function: str) -> bool:
    """Whether the function returns a password or token, rather than a key, a certificate or a hash."""
    return function not in (KEY_FUNCTION, *CERT_FUNCTIONS, *SALTED_FUNCTIONS)


def is_secret_function(function: str) -> bool:
    """Whether another result of the function can lock somebody out. A number is mostly a port or a minute."""
    return function not in (*SALTED_FUNCTIONS, "randInt")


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
    found = tuple(map(_read_place, places))
    return Call(str(function), checked_seed, str(arguments), str(result), found, str(value), bool(is_retired))


def _read_place(fields: Any) -> Place:
    return Place(*map(str, fields))


def plain_table(table: CallTable) -> dict[str, Any]:
    """Returns the table with built-in types only."""
    return {position: (*call[:4], tuple(map(tuple, call.places)), *call[5:]) for position, call in table.items()}


def read_generated(plain: Any) -> GeneratedValues:
    """Reads this part of a worker's reply."""
    calls, placed, (unverified, changed, replaced, lost), follows_positions = plain
    review = Review(
        tuple(Unverified(str(call), str(name), _read_place(at), bool(flag)) for call, name, at, flag in unverified),
        tuple(map(_read_place, changed)),
        tuple((_read_place(old), _read_place(new)) for old, new in replaced),
        tuple(map(str, lost)),
    )
    return GeneratedValues(read_table(calls), tuple(map(str, placed)), review, bool(follows_positions))

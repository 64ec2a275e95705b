"""Gives each call of a random function its seed in one render, and records the calls."""

import hmac
from collections import Counter
from collections.abc import Collection, Mapping
from hashlib import sha256
from types import MappingProxyType
from typing import NamedTuple

from hooks.component.render.generated.calls import Call, CallTable, Place, result_digest


class Drawn(NamedTuple):
    """An executed call."""

    function: str
    seed: bytes
    derived: bytes
    """The seed that follows from its position and arguments."""
    arguments: str
    texts: tuple[str, ...]
    """The result; for a certificate, its key and the certificate itself."""
    value: str = ""
    """Set if an existing value has replaced the result."""
    lost_source: str = ""
    """The key of the Secret in which Helm had generated the value, if that key no longer exists."""

    def other_seed(self) -> str:
        return _vary(self.seed).hex()

    def as_call(self, places: tuple[Place, ...]) -> Call:
        result = result_digest(self.seed, self.texts[0])
        return Call(self.function, self.seed.hex(), self.arguments, result, places, self.value)


class Seeds:
    """The seeds of one render.

    A call that `assigned` lacks gets the seed of its position, unless that is `reserved`. `found` has values that
    replace results. With `throw_away`, no seed is a real one, and the calls in that set get a second variant.
    """

    def __init__(
        self,
        assigned: CallTable,
        reserved: Collection[str] = (),
        found: Mapping[str, str] = MappingProxyType({}),
        throw_away: frozenset[str] | None = None,
    ) -> None:
        self._assigned = assigned
        self._reserved = reserved
        self._found = found
        self._throw_away = throw_away
        self._counts: Counter[str] = Counter()
        self._renewed: Collection[str] = ()
        self._renewal = 0
        self.drawn: dict[str, Drawn] = {}

    @property
    def is_trial(self) -> bool:
        return self._throw_away is not None

    def again(self, renewed: Collection[str] = (), renewal: int = 0) -> "Seeds":
        """Returns the same seeds for another render. The `renewed` calls get new ones for each number `renewal`."""
        other = Seeds(self._assigned, self._reserved, self._found)
        other._renewed, other._renewal = renewed, renewal
        return other

    def repeat(self) -> "Seeds":
        """Returns the seeds for another render with the same results, also for renewed calls."""
        return self.again(self._renewed, self._renewal)

    def next_position(self, site: str, *, is_shared: bool) -> str:
        """Returns the position of a call. With `is_shared`, all executions at this site are the same call."""
        name = sha256(site.encode(errors="replace")).hexdigest()[:16]
        self._counts[name] = 1 if is_shared else self._counts[name] + 1
        return f"{name}.{self._counts[name]}"

    def renewal_suffix(self, position: str) -> str:
        """Returns what makes a renewed call another one. It is empty for all other calls."""
        return f" renewal {self._renewal}" if position in self._renewed else ""

    def seed_for(self, position: str, derived: bytes) -> bytes:
        if self._throw_away is not None:
            return sha256(f"{position} {position in self._throw_away}".encode()).digest()
        if call := self._assigned.get(position):
            return bytes.fromhex(call.seed)
        while derived.hex() in self._reserved:
            derived = _vary(derived)
        return derived

    def value_for(self, position: str) -> str:
        call = self._assigned.get(position)
        return self._found.get(position) or (call.value if call else "")

    def would_repeat(self, earlier: "Seeds") -> bool:
        """Whether a render with these seeds would be the same as the earlier one."""
        return all(
            self.seed_for(position, drawn.derived) == drawn.seed
            and self.value_for(position) == earlier.value_for(position)
            for position, drawn in earlier.drawn.items()
        )


def _vary(seed: bytes) -> bytes:
    return hmac.digest(seed, b"another call", "sha256")

"""The type of a figure, and the purposes of cloud calls."""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple

from hooks.fakes.aruba_cloud import token_path
from tests.support.types import Object

ATTACH_ACTION = "attachDetachDataVolumes"


class Figure(NamedTuple):
    """Printed as `NAME VALUE UNIT`. `runs` has the values of a median."""

    name: str
    value: float
    unit: str
    limit: float | None = None
    """The highest acceptable value. The product keeps it today, so a miss is a regression."""
    runs: tuple[float, ...] = ()

    @property
    def missed(self) -> bool:
        """Whether the value exceeds its limit."""
        return self.limit is not None and self.value > self.limit

    def __str__(self) -> str:
        limit = "" if self.limit is None else f" (limit {self.limit:g}{', MISSED' if self.missed else ''})"
        spread = f" (runs: {_rounded(min(self.runs))} to {_rounded(max(self.runs))})" if len({*self.runs}) > 1 else ""
        return f"{self.name} {_rounded(self.value)} {self.unit}{limit}{spread}"


def _rounded(value: float) -> str:
    return format(value, ".4g" if value < 1000 else ".0f")


def limited(figures: list[Figure], **limits: float) -> list[Figure]:
    """Returns the figures with these limits, by name."""
    assert limits.keys() <= {figure.name for figure in figures}, f"a limit has no figure: {limits}"
    return [figure._replace(limit=limits.get(figure.name, figure.limit)) for figure in figures]


def collection(path: str) -> str:
    """Returns the name of the collection in a path. Actions count for their resource."""
    if path == token_path():
        return "token"
    segments = [word for word in path.split("/") if word and not _is_id(word) and word != ATTACH_ACTION]
    return segments[-1]


def _is_id(word: str) -> bool:
    return len(word) >= 20 and all(letter in "0123456789abcdef-" for letter in word)


def purposes(calls: list[Object], deleting_from: int) -> Counter[str]:
    """Counts the calls by purpose. `deleting_from` is the number of the first call of the deletion.

    A list before a create is a `look` for an existing resource. During the deletion, a 404 or a list of the projects
    is a `proof` that a resource is gone. Every other read is a `poll`.
    """
    return Counter(_purpose(call, calls[i + 1 :], call["n"] >= deleting_from) for i, call in enumerate(calls))


def _purpose(call: Object, later: list[Object], deleting: bool) -> str:
    path, method = call["path"], call["method"]
    if path == token_path():
        return "token"
    if method != "GET":
        return {"DELETE": "delete"}.get(method, "attach" if path.endswith(ATTACH_ACTION) else "create")
    if deleting:
        return "proof" if call["status"] == 404 or path == "/projects" else "poll"
    following = next((c["method"] for c in later if c["path"].rstrip("/") == path), "")
    return "look" if following == "POST" else "poll"

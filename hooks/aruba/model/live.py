"""`Live`, a resource as the API returns it. Missing, null and unknown members never raise (api §3, §4)."""

import re
from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import raw_at
from hooks.common.text import one_line
from hooks.common.times import format_time, parse_time

Ids = frozenset[str]
ANY_OWNER_TAG = re.compile("k8s-[a-z2-7]{16}")
COPIES = ("snapshots", "backups", "restores")
MAX_REASON_LENGTH = 300
"""It leaves room in a condition for the next step."""
_CODE = re.compile("([A-Z][a-z]+){1,6}|[A-Z]+(_[A-Z]+){0,5}")
_LONG_WORD = re.compile(r"[\w.+=-]{40,}")


def last_segment(uri: object) -> str:
    """Returns the ID at the end of a URI, in lower case. The rest of a URI has several spellings (api §3.2)."""
    return uri.rstrip("/").rsplit("/", 1)[-1].lower() if isinstance(uri, str) else ""


class Live(NamedTuple):
    """One resource, from a GET or from a listing."""

    body: Mapping[str, Any]
    known: Mapping[str, Any] = MappingProxyType({})
    """Values of spec fields that the response does not show, from other sources."""
    assumed: frozenset[str] = frozenset()
    """The fields among them that nothing in the cloud confirms."""

    @property
    def id(self) -> str:
        """`metadata.id`, or the `id` at the top level of older responses (api §8.6)."""
        return str(self._section("metadata").get("id") or self.body.get("id") or "")

    @property
    def name(self) -> str:
        return str(self._section("metadata").get("name") or "")

    @property
    def unremovable(self) -> bool:
        """Whether the cloud deletes it only together with its owner, like some preset rules (api §8.5)."""
        return raw_at(self.body, "data.private.unremovable") is True

    @property
    def is_mirror(self) -> bool:
        """Whether it only shows a peering that was made in another VPC (api §8.16)."""
        return raw_at(self.body, "data.private.originalRequest") is False

    @property
    def mirror(self) -> object:
        """The ID or URI under which the other VPC shows this peering or route."""
        private = raw_at(self.body, "data.private")
        return raw_at(private, "reversedVpcPeeringId") or raw_at(private, "reversedVpcPeeringRoute.uri")

    @property
    def tags(self) -> tuple[str, ...]:
        tags = self._section("metadata").get("tags")
        return tuple(str(tag) for tag in tags) if isinstance(tags, list) else ()

    @property
    def identifiers(self) -> tuple[str, ...]:
        """The values by which an object can recognise its resource: the ID in lower case, the name and the tags."""
        return self.id.lower(), self.name, *self.tags

    @property
    def state(self) -> str:
        return str(self._section("status").get("state") or "")

    def with_state(self, state: str) -> "Live":
        return self._replace(body={**self.body, "status": {**self._section("status"), "state": state}})

    def failure_reason(self, *, may_quote_secret: bool = False) -> str:
        """Returns why the resource failed or was disabled, in the API's words, or "" if it gives no reason (api §4.3).

        The error is about an earlier request, whose confidential values are not at hand to compare it with. So with
        `may_quote_secret`, only a reason that is a code is shown. A word that is long enough for a token never is.
        """
        members = ("failureReason", "error.reason", "error.message")
        reasons = raw_at(self.body, "status.disableStatusInfo.reasons")
        found = [raw_at(self.body, f"status.{member}") for member in members]
        texts = _texts(*found, *(reasons if isinstance(reasons, list) else ()))
        codes = [text for text in texts if _CODE.fullmatch(text)]
        if may_quote_secret and texts != codes:
            texts = [*codes, "the explanation is hidden, because it may quote a secret"]
        return one_line(_LONG_WORD.sub("(hidden)", ", ".join(texts)), MAX_REASON_LENGTH)

    def _section(self, name: str) -> Mapping[str, Any]:
        part = self.body.get(name)
        return part if isinstance(part, (dict, Mapping)) else {}

    def get(self, path: str) -> Any:
        """Returns a property by its dotted path, or None if the API does not return it."""
        return raw_at(self.body.get("properties"), path)

    def meta(self, path: str) -> Any:
        """Returns a metadata member by its dotted path."""
        return raw_at(self.body.get("metadata"), path)

    def linked(self, collection: str) -> Ids | None:
        """Returns the IDs of the linked resources of one collection, or None if the response has no links."""
        links = self.get("linkedResources")
        if not isinstance(links, list):
            return None
        uris = [link.get("uri") for link in links if isinstance(link, Mapping)]
        marker = f"/{collection.lower()}/"
        return frozenset(last_segment(uri) for uri in uris if isinstance(uri, str) and marker in uri.lower())


def _texts(*values: object) -> list[str]:
    """Returns the different texts among the values, each on one line."""
    lines = (one_line(value) for value in values if isinstance(value, str))
    return list(dict.fromkeys(filter(None, lines)))


def creation_time(live: Live) -> str | None:
    """Returns the time of the creation in whole seconds, because a list and a GET may differ in the fraction."""
    created = parse_time(live.meta("creationDate"))
    return format_time(created) if created else None


def linked(live: Live) -> list[str]:
    """Returns the sorted URIs of the resources that this one is bound to (api §4.4). Copies do not occupy it."""
    links = live.get("linkedResources")
    uris = [link.get("uri") for link in links if isinstance(link, Mapping)] if isinstance(links, list) else []
    paths = [uri for uri in uris if isinstance(uri, str) and uri.rstrip("/").count("/") > 1]
    paths = [uri.replace("/containerRegistries/", "/registries/") for uri in paths]  # as requests spell it (api §8.21)
    return sorted(uri for uri in paths if uri.rstrip("/").rsplit("/", 2)[-2].lower() not in COPIES)


def users(live: Live) -> Ids:
    """Returns the IDs of the resources that this one is bound to. An empty set may mean "not shown"."""
    return frozenset(map(last_segment, linked(live)))


def in_use(live: Live) -> bool | None:
    """Returns what the state of a volume or an address says about its use, or None if it says nothing (api §6)."""
    return {"used": True, "inuse": True, "notused": False}.get(live.state.lower())


def holders(live: Live) -> list[str]:
    """Returns the resources that this one is bound to, as `<collection>/<id>`."""
    return ["/".join(uri.rstrip("/").rsplit("/", 2)[-2:]) for uri in linked(live)]

"""Resources without ID, tags and state, such as a database: the API knows each by its name (protocol §17).

A name can be used again, and in many collections. So the operator makes an ID of the name and a suffix, which follows
from the collection and the time of creation. The suffix never reaches the API.

An example is `shop~3f09c1d2ab45`. Without the suffix, two services would share `shop`, and so would a database and its
successor, and `shop` would be `Shop`. An accepted POST records the name and the first read adds the suffix, because a
response without a date would never match a read.

After a lost answer, only a resource from within the window counts, and a refusal claims nothing. Otherwise any later
namesake would be taken. Data that is found this way is `Adopted`, or a person's database from that minute would be
deleted. It stays when its object is deleted alone, and is deleted with its owner. After a `kubectl replace`, the owner
asks first. A DBaaS with a database that has no object waits for `delete-policy: delete`, because the cloud deletes all
of its databases.
"""

import re
from collections.abc import Mapping
from hashlib import sha256
from typing import Any, NamedTuple

from hooks.aruba.model.live import Live
from hooks.common.kube_types.objects import raw_at
from hooks.common.times import format_time, parse_time

_SECONDS = len("2000-01-01T00:00:00")
_SUFFIX = re.compile(r"~[0-9a-f]{12}(?=/|$)")


class ByName(NamedTuple):
    """Bodies are flat, and the member `at` is unique in the collection.

    `field` of the spec has that name. If it is a reference, the name is that of the referenced resource.
    """

    field: str
    at: str

    def live(self, path: str, body: Mapping[str, Any]) -> Live:
        """Returns a response in the form that other resources have. `path` is that of its collection."""
        name, created = raw_at(body, self.at), parse_time(body.get("creationDate"))
        if not isinstance(name, str) or not name:
            return Live({"properties": body})
        date = format_time(created) if created else None  # a list and a GET may differ in the fraction
        created_text = date or str(body.get("creationDate"))[:_SECONDS]  # a time without a zone is still unique
        suffix = sha256(f"{strip_id_suffix(path)} {name} {created_text}".encode(errors="replace")).hexdigest()[:12]
        return Live({"metadata": {"id": f"{name}~{suffix}", "name": name, "creationDate": date}, "properties": body})


def strip_id_suffix(text: str) -> str:
    """Returns an ID or a path as the API knows it, without the suffixes that `ByName` adds to names."""
    return _SUFFIX.sub("", text)

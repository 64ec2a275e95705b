"""Resources with an ID but without tags, such as a key: the end of the name carries the owner tag (protocol §19)."""

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from hooks.aruba.model.live import ANY_OWNER_TAG, Live

_TAGGED = re.compile(f"(.+)-({ANY_OWNER_TAG.pattern})")


class TagInName(NamedTuple):
    """Bodies are flat, and names may repeat. The member `id` has the ID, and `status` the state."""

    id: str

    def live(self, path: str, body: Mapping[str, Any]) -> Live:
        """Returns a response in the form that other resources have."""
        tagged = _TAGGED.fullmatch(str(body.get("name")))
        name, tags = (tagged[1], [tagged[2]]) if tagged else (body.get("name"), [])
        metadata = {"id": body.get(self.id), "name": name, "tags": tags, "creationDate": body.get("creationDate")}
        return Live({"metadata": metadata, "status": {"state": body.get("status")}, "properties": body})

from __future__ import annotations

from datetime import datetime

from tests.support.history import History, arrival_time, first_in_phase


def create_and_delete_times(lifecycle: History, kind: str, name: str) -> tuple[datetime, datetime]:
    """Returns the times at which the POST and the DELETE of the object's resource arrived."""
    resource_id = first_in_phase(lifecycle.of(kind, name), "Active").status["resourceID"]
    row = next(row for row in lifecycle.resources if row["id"] == resource_id)
    collection, _, _ = row["uri"].rpartition("/")
    posts = [
        c for c in lifecycle.sent("POST") if c["path"] == collection and c["requestBody"]["metadata"]["name"] == name
    ]
    (delete,) = [c for c in lifecycle.sent("DELETE") if c["path"].endswith(f"/{resource_id}")]
    assert len(posts) == 1
    return arrival_time(posts[0]), arrival_time(delete)

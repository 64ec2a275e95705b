"""Builds and checks the URL paths of requests, so that no ID can change which resource a request reaches."""

import re

from hooks.aruba.model.paths import InvalidPath, segment

PROJECTS = "/projects"

_LABEL_PATTERN = re.compile(r"[A-Za-z]{1,40}")


def validate(path: str) -> str:
    """Returns the path unchanged. Raises InvalidPath if one of its segments is not allowed."""
    root, *segments = path.split("/")
    if root or not segments:
        raise InvalidPath(f"{path!r} is not a path of the Aruba API")
    for part in segments:
        segment(part)
    return path


def item_path(collection: str, resource_id: str) -> str:
    return f"{validate(collection)}/{segment(resource_id)}"


def project_of(path: str) -> str:
    """Returns the ID of the project that contains this path, or "" for the collection of projects."""
    _, root, *rest = path.split("/")
    return rest[0] if f"/{root}" == PROJECTS and rest else ""


def outermost_item(path: str) -> tuple[str, str]:
    """Returns the collection and ID of the first resource below the project, such as the VPC in a subnet's path."""
    segments = path.split("/")
    return "/".join(segments[:6]), "".join(segments[6:7])


def collection_label(path: str) -> str:
    """Returns the last collection or action in a path, as a label for metrics. It is never an ID."""
    segments = path.split("/")[1:]
    tail = segments[4:] if "providers" in segments[2:3] else segments
    name = tail[(len(tail) - 1) // 2 * 2] if tail else ""
    return name if _LABEL_PATTERN.fullmatch(name) else "other"

"""Parses Kubernetes paths: `/apis/<group>/<version>/namespaces/<ns>/<plural>/<name>/<subresource>`."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class ResourcePath:
    """The parts of a path; missing ones are empty."""

    group: str
    version: str
    namespace: str
    plural: str
    name: str = ""
    subresource: str = ""


def parse_path(path: str) -> ResourcePath | None:
    """Parses the path of a collection or an object; returns None for other paths."""
    steps = [step for step in path.split("/") if step]
    match steps:
        case ["api", version, *rest]:
            return _parse_resource("", version, rest)
        case ["apis", group, version, *rest]:
            return _parse_resource(group, version, rest)
    return None


def _parse_resource(group: str, version: str, rest: list[str]) -> ResourcePath | None:
    namespace = ""
    if len(rest) > 2 and rest[0] == "namespaces" and not (group == "" and rest[2] in ("status", "finalize")):
        namespace, rest = rest[1], rest[2:]
    return ResourcePath(group, version, namespace, *rest) if 1 <= len(rest) <= 3 else None

"""Parses Kubernetes paths: `/apis/<group>/<version>/namespaces/<ns>/<plural>/<name>/<subresource>`."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class ResourcePath:
    """The parts of a path; missing ones are empty."""

    group: str
    version: str
    namespace: str
    plural: str
    name: str
    subresource: str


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
    match rest:
        case ["namespaces", namespace, plural, *tail] if not (group == "" and plural in ("status", "finalize")):
            return _parse_object(group, version, namespace, plural, tail)
        case [plural, *tail]:
            return _parse_object(group, version, "", plural, tail)
    return None


def _parse_object(group: str, version: str, namespace: str, plural: str, tail: list[str]) -> ResourcePath | None:
    match tail:
        case []:
            return ResourcePath(group, version, namespace, plural, "", "")
        case [name]:
            return ResourcePath(group, version, namespace, plural, name, "")
        case [name, subresource]:
            return ResourcePath(group, version, namespace, plural, name, subresource)
    return None

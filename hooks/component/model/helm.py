"""The events and delete policies of Helm hooks, and helpers that read annotations and chart versions."""

import re

from hooks.common.kube_types.objects import Raw, dict_at

EVENTS = frozenset(f"{moment}-{action}" for moment in ("pre", "post") for action in ("install", "upgrade", "delete"))
ROLLBACK_EVENTS = frozenset({"pre-rollback", "post-rollback"})
TEST = "test"
TEST_EVENTS = frozenset({TEST, "test-success"})
"""The second name is that of Helm 2."""
BEFORE_CREATION, SUCCEEDED, FAILED = "before-hook-creation", "hook-succeeded", "hook-failed"
DELETE_EVENTS = ("pre-delete", "post-delete")


def annotations_of(obj: Raw) -> Raw:
    """Returns the annotations of an object, which can be any JSON that a template has rendered."""
    return dict_at(obj, "metadata", "annotations")


def annotation_values(obj: Raw, annotation: str) -> frozenset[str]:
    """Returns the lower-case entries of a comma-separated annotation."""
    text = annotations_of(obj).get(annotation)
    return frozenset(word.strip().lower() for word in str(text).split(",")) - {""} if text else frozenset()


def plain_version(version: object) -> str:
    """Returns a chart version as Flux writes it before it appends a digest: `v1.2+build` becomes `1.2.0`."""
    text = str(version).partition("+")[0]
    found = re.fullmatch(r"v?(\d+)(\.\d+)?(\.\d+)?(-.*)?", text)
    return f"{found[1]}{found[2] or '.0'}{found[3] or '.0'}{found[4] or ''}" if found else text

"""Converts a gate whose status has the whole operation of each release. The CRD keeps those fields readable."""

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.digest import short_digest
from hooks.component.model.spec import ApiModel
from hooks.component.model.status import Artifact, Operation


class GatedRelease(ApiModel):
    """Only read, to convert the status of an earlier version of the operator."""

    operation: Operation
    """The operation that applies the release, as it begins."""
    source: Artifact | None = None
    """The version of the source."""
    inputs: str = ""
    """Short digest of the approved templates and values."""
    inputSecrets: dict[str, str] | None = None
    """Short digest of each Secret among the inputs."""
    chart: str | None = None
    """Name and version of the chart."""
    secret: str | None = None
    """Secret with the manifests."""
    digest: str | None = None
    """Digest of that Secret's content."""
    message: str | None = None
    """Why the manifests could not be stored."""


def convert_gate(component: Raw) -> Raw:
    """Returns the Component with pointers in place of `gate.running` and `gate.waiting.release`."""
    gate = dict(dig(component, "status", "gate") or {})
    waiting = dict(gate.get("waiting") or {})
    passed, following = gate.pop("running", None), waiting.pop("release", None)
    if passed:
        result = dig(passed, "operation", "result") or {}
        manifests = short_digest(result.get("objects"), result.get("hooks"))
        source = {"sourceDigest": dig(passed, "source", "digest"), "sourceRevision": dig(passed, "source", "revision")}
        gate["passed"] = _to_pointer(passed, manifests=manifests, **source)
    if following:
        gate["waiting"] = waiting | {"next": _to_pointer(following, inputSecrets=None)}
        gate["convertedRevision"] = dig(following, "operation", "revision")
    return component | {"status": component["status"] | {"gate": gate}} if passed or following else component


def _to_pointer(release: Raw, **fields: object) -> Raw:
    pointer = {name: release.get(name) for name in ("secret", "digest", "message", "inputs", "inputSecrets")}
    pointer["revision"] = dig(release, "operation", "revision")
    return {name: value for name, value in (pointer | fields).items() if value is not None}

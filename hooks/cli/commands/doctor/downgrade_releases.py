"""Finds the Components for which it is unsafe to go back to an operator that cannot read what is stored for them."""

from collections.abc import AsyncIterator, Iterator, Sequence

from hooks.cli.connection.cluster import ApiClient, meta, path_name
from hooks.cli.inspection.finding import Finding, fail, not_checked, warn
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.component.stored import read_record, release_secret_name
from hooks.kube.transport import path_of


def lacks_stored_releases(crd: Raw) -> bool:
    """Whether this is the Component CRD of an operator without `status.release`."""
    return dig(crd, "spec", "names", "kind") == "Component" and "release" not in _status_fields(crd)


def _status_fields(crd: Raw) -> Raw:
    return dig(crd, "spec", "versions", 0, "schema", "openAPIV3Schema", "properties", "status", "properties") or {}


def check_encrypted_revisions(crd: Raw, items: Sequence[Raw]) -> Iterator[Finding]:
    """`crd` is that of the older version, which takes an encrypted revision for a missing one."""
    if dig(_status_fields(crd), "history", "items", "properties", "encrypted"):
        return
    for item in items:
        entries = [entry for entry in dig(item, "status", "history") or () if entry.get("encrypted")]
        numbers = [number for entry in entries for number in (*entry.get("sameAs", ()), entry["revision"])]
        name = f"Component {path_name(item)}"
        if (in_use := dig(item, "status", "operation", "rollback", "to")) in numbers:
            text = f"{name} is rolled back to revision {in_use}, which the older version cannot decrypt"
            yield fail(text, "revert or correct its source before you downgrade")
        elif numbers:
            text = f"{name}: the older version cannot roll back to its encrypted revisions"
            yield warn(text, "revert the source instead of a rollback")


async def check_stored_releases(cluster: ApiClient, items: Sequence[Raw]) -> AsyncIterator[Finding]:
    for item in (item for item in items if dig(item, "status", "release")):
        name = f"Component {path_name(item)}"
        if dig(item, "status", "keyFingerprint") and (finding := await _check_values(cluster, item, name)):
            yield finding
        if dig(item, "status", "operation", "storedHooks"):
            text = f"{name}: the older version cannot read its stored hooks, and renders them again"
            yield warn(
                text, "let a running upgrade finish first, and delete the Component only after it is Ready again"
            )


async def _check_values(cluster: ApiClient, item: Raw, name: str) -> Finding | None:
    secret = await cluster.get(
        path_of("/api/v1", "secrets", meta(item)["namespace"], release_secret_name(meta(item)["name"]))
    )
    if isinstance(secret, KubeFailure):
        return not_checked(f"the generated values of {name}", secret)
    if (record := read_record(secret)) and not record.follows_positions:
        fix = "pass them to the chart in spec.valuesFrom before you downgrade"
        return fail(f"{name}: the older version would generate other passwords or keys", fix)
    return None

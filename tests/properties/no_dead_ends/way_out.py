"""Leads an object out of any state, pass by pass: to Active if the world allows it, or to the end of its deletion.

If a person must act first, the test does so only if the object's message asks for it, with the words in `FIXES`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    ALLOW_DELETE,
    DELETE_POLICY,
    INSTALLATION,
    MODE,
    PROTECTION,
    RESOURCE_ID,
    SUSPEND,
)
from hooks.aruba.model.installation import THIS
from hooks.aruba.model.live import last_segment
from tests.properties.no_dead_ends.moves import heal
from tests.properties.no_dead_ends.ports import step
from tests.properties.no_dead_ends.user import FIXED, deleted, parts
from tests.properties.no_dead_ends.world import REST, SPECS, World, ref
from tests.support.types import Object

PASSES, SECONDS = 90, 3 * 3600.0
"""The most passes and the longest time until the end is reached."""


class Fix(NamedTuple):
    """An action of a person, and the words with which the message must ask for it."""

    words: str
    do: Callable[[World], None]


def put_right(world: World) -> None:
    assert world.subject is not None
    if f"check the annotation {RESOURCE_ID}" in str(world.status["message"]):
        unclaimed(world)
        return
    if "NameFits" in str(world.status["message"]):
        world.annotations.pop("arubacloud.com/resource-name", None)
    if "overlaps" in str(world.status["message"]):
        world.subject["spec"]["cidr"] = "10.20.2.0/24"
    world.subject["spec"]["tenant"] = "t-100"
    for field in (FIXED.get(world.kind, "tags"), "tags"):
        world.subject["spec"][field] = SPECS[world.kind][field]
    world.edited()


def another_value(world: World) -> None:
    """Writes another spec than the one that the cloud refused; for a server, one without a change."""
    assert world.subject is not None
    row = world.known()
    if world.kind == "CloudServer" and row is not None:
        links = [last_segment(link["uri"]).removeprefix("of-") for link in row["properties"]["linkedResources"]]
        world.subject["spec"]["dataVolumeReferences"] = [
            ref(link) for link in links if link in ("data-a", "data-b")
        ] or None
        world.subject["spec"]["elasticIPReference"] = ref("eip-a") if "eip-a" in links else None
    else:
        world.subject["spec"]["tags"] = ["white", str(world.subject["metadata"]["generation"]) + "-th"]
    world.edited()


def old_value(world: World) -> None:
    """Restores the old value: in the spec if the schema allows it, for example a size, else in the cloud."""
    row = world.known()
    if row is None or world.subject is None:
        return
    spec = world.subject["spec"]
    row["region"] = spec.get("region", row["region"])
    if "sizeGb" in row["properties"]:
        spec["sizeGB"] = row["properties"]["sizeGb"]
    if world.kind == "CloudServer":
        spec["tags"] = [tag for tag in row["tags"] if not tag.startswith("k8s-")]
    world.edited()


def another_name(world: World) -> None:
    world.annotations["arubacloud.com/resource-name"] = "unit-b"
    world.touched()


def make_again(world: World) -> None:
    world.annotations["arubacloud.com/on-external-delete"] = "recreate"
    world.touched()


def put_back(world: World) -> None:
    """Removes the policy that prevents the correction."""
    world.annotations.pop("arubacloud.com/drift-policy", None)
    world.touched()


def repaired(world: World) -> None:
    """Does what the provider's support would do."""
    known = world.known()
    for row in (*world.mine(), *((known,) if known else ())):
        row["state"] = REST.get(row["kind"], "Active")


def emptied(world: World) -> None:
    """Deletes only the resources that the message names."""
    named = str(world.status["message"])
    world.rows = [row for row in world.rows if not (row.get("inside") and row["id"] in named)]


def given_up(world: World) -> None:
    """Deletes the object that still uses this one, if the message names it."""
    if "kin-a" in str(world.status["message"]):
        parts(world)


def unclaimed(world: World) -> None:
    """Removes the annotation, and sets another name if the message asks for it."""
    world.annotations.pop(RESOURCE_ID, None)
    if "arubacloud.com/resource-name=" in str(world.status["message"]):
        world.annotations["arubacloud.com/resource-name"] = "unit-b"
    world.touched()


def taken(world: World) -> None:
    """Confirms that nobody else manages the resource."""
    world.annotations[ADOPTION_POLICY] = "always"
    world.touched()


def one_named(world: World) -> None:
    """Chooses one of the resources that the message names."""
    named = str(world.status["message"])
    world.annotations[RESOURCE_ID] = next(row["id"] for row in world.rows if row["id"] in named)
    world.touched()


def resumed(world: World) -> None:
    world.annotations.pop(SUSPEND, None)
    world.touched()


def managed(world: World) -> None:
    world.annotations.pop(MODE, None)
    world.touched()


def unblocked(world: World) -> None:
    """Changes the annotation that the message asks for, on the dependent that it names or on the object itself."""
    named, kin = str(world.status["message"]), world.others.get("kin-a")
    if kin is not None and "kin-a is protected" in named:
        kin["metadata"]["annotations"].pop(PROTECTION, None)
    elif kin is not None and "kin-a" in named:
        kin["metadata"].setdefault("annotations", {})[DELETE_POLICY] = "delete"
    elif "this object is protected" in named:
        world.annotations.pop(PROTECTION, None)
    world.touched()


def brought_home(world: World) -> None:
    for row in world.rows:
        row.pop("strayed", None)


def unprotected(world: World) -> None:
    """Removes the protection of the objects that the message names."""
    for name, item in world.others.items():
        if f"/{name} is protected" in str(world.status["message"]):
            item["metadata"].setdefault("annotations", {}).pop(PROTECTION, None)
    world.touched()


def unnamed(world: World) -> None:
    """Removes a volume from the spec that is being deleted: its deletion waits as long as the spec names it."""
    assert world.subject is not None
    volumes = world.subject["spec"].get("dataVolumeReferences") or ()
    staying = [volume for volume in volumes if "deletionTimestamp" not in world.others[volume["name"]]["metadata"]]
    world.subject["spec"]["dataVolumeReferences"] = staying or None
    world.edited()


def confirmed(world: World) -> None:
    """No pass runs for the owner here, so its deletion never begins."""
    assert world.subject is not None
    world.annotations[ALLOW_DELETE] = world.subject["metadata"]["name"]
    world.touched()


def handed_over(world: World) -> None:
    world.annotations[INSTALLATION] = THIS
    world.touched()


FIXES = {
    "IntentionValidationFailed": Fix("validation failed: [", put_right),
    "ValidationFailed": Fix("Correct the spec", another_value),
    "ChangeRefused": Fix("The cloud cannot change this", old_value),
    "AlreadyExists": Fix("arubacloud.com/resource-name=", another_name),
    "Ambiguous": Fix("arubacloud.com/resource-id=", one_named),
    "ExternallyDeleted": Fix("arubacloud.com/on-external-delete=recreate", make_again),
    "PostValidationFailed": Fix("the cloud shows it in", brought_home),
    "CloudFailed": Fix("Repair the resource in the cloud", repaired),
    "Drifted": Fix("arubacloud.com/drift-policy", put_back),
    "DeleteRefused": Fix("Delete these resources in the cloud", emptied),
    "SnapshotsExist": Fix("snapshot", emptied),
    "InUse": Fix("Still used by", given_up),
    "Adopted by another": Fix("arubacloud.com/resource-id-", unclaimed),
    "A stranger's": Fix("if nobody manages it any more", taken),
    "Suspended": Fix("until arubacloud.com/suspend is removed", resumed),
    "Observing": Fix("arubacloud.com/mode is observe", managed),
    "ManagedElsewhere": Fix("arubacloud.com/installation=this", handed_over),
    "DeletionBlocked": Fix("The deletion is blocked", unblocked),
    "WaitingForOwner": Fix("It was deleted together with", confirmed),
    "WaitingForSource": Fix("It was deleted together with", confirmed),
    "DetachBlocked": Fix("arubacloud.com/deletion-protection=false", unprotected),
    "A volume leaves": Fix("Refer to another object in spec.dataVolumeReferences", unnamed),
}
"""By the reason of Ready. After a timeout the reason differs, but the text is the same."""
ASKING = frozenset(
    {
        "Drifted",
        "InUse",
        "Timeout",
        "Observing",
        "Suspended",
        "DetachBlocked",
        "WaitingForReferences",
        "WaitingForOwner",
        "WaitingForSource",
    }
)
"""Reasons that a person can resolve although Stalled is False."""
PASSING = frozenset(
    {
        "ApiUnreachable",
        "Forbidden",
        "CredentialsUnavailable",
        "Throttled",
        "TenantUnreadable",
        "KubernetesRefused",
        "UnknownState",
        "DependencyInUse",
        "WaitingForReferences",
        "DependencyFailed",
    }
)
"""Reasons that must disappear soon in a world that allows everything."""
LONGEST = 360.0
"""Seconds after which they must be gone: the longest backoff and one lookup."""


def _held_by_schema(world: World) -> bool:
    row, field = world.known(), FIXED.get(world.kind)
    if row is None or field is None or world.subject is None:
        return False
    shown = {
        "region": row["region"],
        "type": row["properties"].get("type"),
        "zone": row["properties"].get("dataCenter"),
        "flavorName": (row["properties"].get("flavor") or {}).get("name"),
    }[field]
    return bool(world.subject["spec"][field] != shown)


PERSON: dict[str, Callable[[World], bool]] = {
    "AlreadyExists": lambda world: bool(world.status.get("resourceID")),
    "ChangeRefused": _held_by_schema,
}
"""States without a way to Active, in which the object must be Stalled with a true message.

Either the recorded resource belongs to another object now, or an immutable value was edited during the creation.
"""


Seen = Callable[[World], bool]


def to_active(world: World, seen: Seen) -> str:
    """Runs passes until the object is Active and Ready, and returns what is wrong. `seen`: states already checked."""

    def there() -> bool:
        held = PERSON.get(str(world.ready().get("reason")))
        return active(world) or (world.stalled() and held is not None and held(world))

    return _walk(world, seen, there, "Active")


def to_gone(world: World, seen: Seen) -> str:
    """Deletes the object and runs passes until its finalizer is removed. Nothing may be left in the cloud."""
    if not world.deleting and not deleted(world):
        step(world)  # which brings the finalizer
        deleted(world)
    orphan = world.subject is not None and world.annotations.get(DELETE_POLICY) == "orphan"
    kept = _to_stay(world)
    fault = _walk(world, seen, lambda: world.subject is None, "gone")
    left = [row for row in world.mine() if world.subject is None and not row.get("twin")]
    lost = kept - {row["id"] for row in world.rows}
    if lost:
        return f"what was to stay is gone: {lost}"
    return f"gone, but left behind: {left}" if left and not orphan else fault


def _to_stay(world: World) -> set[str]:
    """Returns the resources that must survive the deletion: those that the object did not create."""
    if world.subject is None or world.annotations.get(DELETE_POLICY) == "delete":
        return set()
    orphan, mine = world.annotations.get(DELETE_POLICY) == "orphan", {row["id"] for row in world.mine()}
    rows = [row for row in world.rows if row["state"] != "Deleting" and not row.get("lingers")]
    return {row["id"] for row in rows if row.get("foreign") or (orphan and row["id"] in mine)}


def _walk(world: World, seen: Seen, there: Callable[[], bool], goal: str) -> str:
    fixed: list[str] = []
    began, since, word = world.now, world.now, ""
    for _ in range(PASSES):
        heal(world)
        if there() or seen(world):
            return ""
        fixed += _fixed(world, fixed)
        step(world)
        if word != str(world.ready().get("reason")):
            word, since = str(world.ready().get("reason")), world.now
        if word in PASSING and world.now - since > LONGEST:
            return f"still {told(world)}, though the world has allowed all for {world.now - since:.0f} s"
        world.now = max(world.now + 0.01, world.appointed)
        if world.now - began > SECONDS:
            break
    return f"not {goal} after {world.now - began:.0f} s: {told(world)} (done: {', '.join(fixed) or 'nothing'})"


def _fixed(world: World, before: list[str]) -> list[str]:
    """A person acts on what the message says, once it says so of the newest spec and says that one must act; not for
    ever.
    """
    newest = world.subject is not None and world.subject["metadata"]["generation"]
    suspended = world.suspended()
    if newest not in (world.ready().get("observedGeneration"), suspended.get("observedGeneration")):
        return []
    urgent = world.stalled() or suspended or world.ready().get("reason") in ASKING
    message = str(world.status.get("message"))
    for name, fix in FIXES.items():
        if urgent and fix.words in message and before.count(name) < 3:
            fix.do(world)
            return [name]
    return []


def active(world: World) -> bool:
    """Active, Ready for this generation, and true: the cloud has it at rest, with the tags that were asked for."""
    if world.subject is None:
        return False
    ready, row = world.ready(), world.known()
    fulfilled = (world.status.get("phase"), ready.get("status")) == ("Active", "True")
    if not fulfilled or ready.get("observedGeneration") != world.subject["metadata"]["generation"] or row is None:
        return False
    return row["state"] == REST.get(world.kind, "Active") and _as_asked(world, row)


def _as_asked(world: World, row: Object) -> bool:
    assert world.subject is not None
    spec = world.subject["spec"]
    if world.kind == "CloudServer":
        return _attached(world, spec, row)
    tags = {tag for tag in row["tags"] if not tag.startswith("k8s-")}
    return tags == set(spec["tags"]) and spec.get("sizeGB") in (None, row["properties"].get("sizeGb"))


def _attached(world: World, spec: Object, row: Object) -> bool:
    """What is on its way out is not wanted any more."""
    links = {last_segment(link["uri"]) for link in row["properties"]["linkedResources"]}
    address = spec.get("elasticIPReference")
    wanted = [*(spec.get("dataVolumeReferences") or ()), *([address] if address else [])]
    staying = [item for item in wanted if "deletionTimestamp" not in world.others[item["name"]]["metadata"]]
    return {f"of-{item['name']}" for item in staying} <= links


def told(world: World) -> str:
    status, ready = world.status, world.ready()
    return f"{status.get('phase')}/{ready.get('reason')} ({status.get('message')})"

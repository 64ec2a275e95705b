"""The states of the cluster that drills wait for and observe."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import NamedTuple

from comparisons.incidents.manifests import image
from comparisons.incidents.namespace import DrillNamespace
from comparisons.incidents.sides import Progress, Side
from tests.support.checks import condition
from tests.support.types import Object

APP = "app"
"""The name of a drill's application, unless the drill gives another name."""


class Condition(NamedTuple):
    text: str
    is_met: Callable[[DrillNamespace, Side], Awaitable[bool]]

    def qualified(self, words: str) -> Condition:
        """Returns the condition with a longer text, which tells two observations of one state apart."""
        return self._replace(text=f"{self.text} {words}")


def serves(app: str, tag: str = "1") -> Condition:
    """The workload has a ready Pod with this image."""

    async def is_met(namespace: DrillNamespace, _side: Side) -> bool:
        ready = (pod for pod in await namespace.pods(app) if condition(pod, "Ready").get("status") == "True")
        return any(_image_of(pod) == image(tag) for pod in ready)

    return Condition(f"{app}:{tag} serves", is_met)


def has_pod(app: str, tag: str = "1") -> Condition:
    """The workload has a Pod with this image, in any state."""

    async def is_met(namespace: DrillNamespace, _side: Side) -> bool:
        return any(_image_of(pod) == image(tag) for pod in await namespace.pods(app))

    return Condition(f"{app}:{tag} has a Pod", is_met)


def pods_are_refused() -> Condition:
    return Condition("Pods are refused", lambda namespace, _side: namespace.refuses_pods())


def matches(obj: Object, text: str, predicate: Callable[[Object], object]) -> Condition:
    """`predicate` is true for the live object, which is empty if the object does not exist."""

    async def is_met(namespace: DrillNamespace, _side: Side) -> bool:
        return bool(predicate(await namespace.get(obj)))

    return Condition(f"{obj['kind']} {text}", is_met)


def exists(obj: Object) -> Condition:
    return matches(obj, "exists", lambda live: live and "deletionTimestamp" not in live["metadata"])


def is_removed(obj: Object) -> Condition:
    return matches(obj, "is removed", lambda live: not live)


def is_terminating(obj: Object) -> Condition:
    return matches(obj, "is terminating", lambda live: live and "deletionTimestamp" in live["metadata"])


def has_spec(obj: Object) -> Condition:
    """The live object has each field of the manifest's spec."""
    return matches(obj, "has its new spec", lambda live: obj["spec"].items() <= live.get("spec", {}).items())


def are_unwritten(*earlier: Object) -> Condition:
    """Nobody has written the manifests of these live objects since they were read, not even to restore them."""

    async def is_met(namespace: DrillNamespace, _side: Side) -> bool:
        return all([_version_of(await namespace.get(obj)) == _version_of(obj) for obj in earlier])

    return Condition("nothing is written", is_met)


def leaves_no_gap(versions: Mapping[tuple[str, str, str], int], old: Object, *new: Object) -> Condition:
    """The old object was deleted after the new objects were created. `versions` is from `DrillNamespace.recording`."""

    def version_of(change: str, obj: Object) -> int | None:
        return versions.get((change, obj["kind"], obj["metadata"]["name"]))

    async def is_met(_namespace: DrillNamespace, _side: Side) -> bool:
        deleted = version_of("DELETED", old)
        created = [version_of("ADDED", obj) for obj in new]
        return deleted is not None and all(version is not None and version < deleted for version in created)

    return Condition("is replaced without a gap", is_met)


def is_ready(name: str = APP) -> Condition:
    return _has_progress(name, "is Ready", Progress.READY)


def is_stopped(name: str = APP) -> Condition:
    return _has_progress(name, "reports a failure", Progress.STOPPED)


def is_rolled_back(name: str = APP) -> Condition:
    return _has_progress(name, "is rolled back", Progress.ROLLED_BACK)


def is_not_rolled_back(name: str = APP) -> Condition:
    return _has_progress(name, "is not rolled back", Progress.READY, Progress.STOPPED)


def has_result(name: str = APP) -> Condition:
    """The application has finished with the newest commit, or has reported that it cannot."""
    return _has_progress(name, "has a result", Progress.READY, Progress.STOPPED, Progress.ROLLED_BACK)


def message_names(text: str, name: str = APP) -> Condition:
    async def is_met(_namespace: DrillNamespace, side: Side) -> bool:
        return text in (await side.report(name)).message

    return Condition(f"the message names {text}", is_met)


def _has_progress(name: str, text: str, *accepted: Progress) -> Condition:
    async def is_met(_namespace: DrillNamespace, side: Side) -> bool:
        return (await side.report(name)).progress in accepted

    return Condition(f"{name} {text}", is_met)


def _image_of(pod: Object) -> str:
    return str(pod["spec"]["containers"][0]["image"])


def _version_of(live: Object) -> object:
    """The resource version of an object with a generation also changes with its status."""
    meta = live.get("metadata", {})
    return meta.get("uid"), meta.get("generation") or meta.get("resourceVersion")

"""Restarts a workload when a ConfigMap or Secret that its Pods use has changed.

An annotation on the workload has a digest of each of them. If one differs, another annotation in the Pod template
gets a new value. So switching the policy on or off restarts nothing, and both are written in one request.
"""

from collections.abc import Mapping

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.digest import digest
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import CONFIG_DIGESTS, RESTARTED_FOR
from hooks.component.model.workloads import config_sources, pod_annotations, with_pod_annotations

_ABSENT = "absent"


def with_restart_marks(dependent: Dependent, live: Raw | None, sources: Mapping[Key, Raw]) -> Dependent:
    """Returns the manifest with both annotations. `sources` has the ConfigMaps and Secrets that exist."""
    trigger = pod_annotations(live or {}).get(RESTARTED_FOR)
    if dependent.restarts:
        before = _recorded_digests(live or {})
        current = _current_digests(dependent, sources, before)
        if any(before.get(name, text) != text for name, text in current.items()):
            trigger = digest([trigger, current])[:16]
        dependent = dependent.with_annotations({CONFIG_DIGESTS: ",".join(map("=".join, sorted(current.items())))})
    if trigger is None:
        return dependent
    return dependent._replace(body=with_pod_annotations(dependent.body, {RESTARTED_FOR: trigger}))


def has_new_config(dependent: Dependent, live: Raw) -> bool:
    """Says whether a manifest from `with_restart_marks` must be applied, even if it has not changed otherwise."""
    return dependent.restarts and _recorded_digests(dependent.body) != _recorded_digests(live)


def _current_digests(dependent: Dependent, sources: Mapping[Key, Raw], before: Mapping[str, str]) -> dict[str, str]:
    """A deleted source keeps its digest, because new Pods could not start without it."""
    digests = {}
    for key, optional in config_sources(dependent.body).items():
        name = f"{key.kind}/{key.name}"
        if key in sources:
            digests[name] = _content_digest(sources[key])
        elif name in before or optional:
            digests[name] = before.get(name, _ABSENT)
    return digests


def _content_digest(source: Raw) -> str:
    """Salts the digest of a Secret with its UID, so that the annotation alone does not allow guessing a password."""
    salt = source["metadata"].get("uid") if source["kind"] == "Secret" else None
    return digest([salt, source.get("data") or {}, source.get("binaryData") or {}])[:12]


def _recorded_digests(workload: Raw) -> dict[str, str]:
    entries = (entry.partition("=") for entry in str(annotations_of(workload).get(CONFIG_DIGESTS, "")).split(","))
    return {name: text for name, _, text in entries if text}

"""Reads the policies that a person set: on the object, else on its Namespace, else in the settings.

An invalid value counts as the safest value, even if a valid one is set elsewhere, and the status reports it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import timedelta
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    DELETE_POLICY,
    DRIFT_POLICY,
    MODE,
    ON_EXTERNAL_DELETE,
    PROTECTION,
    SUSPEND,
    TIMEOUT,
    is_copy,
    read_duration,
)
from hooks.aruba.model.phases import DEFAULT_PHASE_TIMEOUT
from hooks.aruba.model.wire import DEFAULT_LISTING_AGE
from hooks.common.kube_types.object_meta import ObjectMeta

PRUNE_FACTOR = 6
"""Multiplies the deletion delay to give `EngineSettings.prune_duration`."""


class EngineSettings(NamedTuple):
    """The settings of the installation that the engine needs; the defaults are those of the operator's settings."""

    phase_timeout: timedelta = DEFAULT_PHASE_TIMEOUT
    create_window: timedelta = timedelta(seconds=60)
    listing_age: timedelta = DEFAULT_LISTING_AGE
    default_policies: Mapping[str, str] = MappingProxyType({})
    """Default values of policies, by annotation."""
    vault: bool = False
    """Each tenant has its own credentials, in Vault."""
    act_within: timedelta = timedelta(seconds=5)
    """Maximum time between the fenced write and the POST."""
    hook_timeout: timedelta = timedelta(seconds=30)
    cluster_name: str = ""
    all_events: bool = False
    """Also records the Normal Events that only repeat the status."""
    deletion_delay: timedelta = timedelta(seconds=5)
    """How long a deletion waits for the other changes of the same commit."""
    confirms_deletion: bool = False
    """The deletion of data needs a confirmation also if no tool has applied the object."""
    protects_old_volumes: bool = True
    """A rebuild protects the old boot volume if the new one may only be its new name."""
    lets_children_settle: bool = True
    """A new object reports its unmanaged contents only after a while. A plan shows only the final status anyway."""

    @property
    def prune_duration(self) -> timedelta:
        """The time that a tool may need to apply and delete the objects of one commit."""
        return PRUNE_FACTOR * self.deletion_delay


ALLOWED_VALUES = MappingProxyType(
    {
        ADOPTION_POLICY: ("restore", "always", "if-unowned", "never"),
        DELETE_POLICY: ("delete", "orphan"),
        ON_EXTERNAL_DELETE: ("recreate", "report"),
        DRIFT_POLICY: ("correct", "report"),
        MODE: ("manage", "observe"),
        SUSPEND: ("false", "true"),
        PROTECTION: ("false", "true"),
    }
)
"""The values of each policy; the last one is the safest."""

NO_ANNOTATIONS: Mapping[str, str] = MappingProxyType({})


class Policies(NamedTuple):
    """The policies in force; an empty string where none is set."""

    adoption: str = ""
    deletion: str = ""
    own_deletion: str = ""
    """The object's own annotation: only it can delete an adopted resource."""
    external_delete: str = ""
    drift: str = ""
    observing: bool = False
    suspended: bool = False
    protected: bool = False
    timeout: timedelta | None = None
    invalid: tuple[tuple[str, str], ...] = ()
    """For each invalid value, its annotation and a clause that describes it."""
    restoring: bool = False
    """`adoption-policy: restore`: like `always`, and what an operator has created counts as created."""

    def invalid_remark(self, annotation: str) -> str:
        """Returns a remark in brackets for each invalid value of this annotation."""
        return "".join(f" ({text})" for key, text in self.invalid if key == annotation)


def read_policies(meta: ObjectMeta, namespace: Mapping[str, str], defaults: Mapping[str, str]) -> Policies:
    """Combines the annotations of the object and of its Namespace with the defaults of the settings."""
    values = dict.fromkeys(ALLOWED_VALUES, "")
    for key in values.keys() & {*meta.annotations, *namespace, *defaults}:
        values[key] = _first_value(key, meta.annotations, namespace, defaults)
    if ADOPTION_POLICY in meta.annotations and is_copy(meta):  # copied too, so nobody has asked for it here
        values[ADOPTION_POLICY] = _first_value(ADOPTION_POLICY, namespace, defaults)
    timeout = meta.annotations.get(TIMEOUT) or namespace.get(TIMEOUT) or ""
    return Policies(
        adoption="always" if values[ADOPTION_POLICY] == "restore" else values[ADOPTION_POLICY],
        restoring=values[ADOPTION_POLICY] == "restore",
        deletion=values[DELETE_POLICY],
        own_deletion=own_deletion_policy(meta),
        external_delete=values[ON_EXTERNAL_DELETE],
        drift=values[DRIFT_POLICY],
        observing=values[MODE] == "observe",
        suspended=values[SUSPEND] == "true",
        protected=values[PROTECTION] == "true",
        timeout=read_duration(timeout),
        invalid=(
            *find_invalid_values(meta.annotations, "the annotation"),
            *find_invalid_values(namespace, "the annotation of the Namespace,"),
        ),
    )


def inherited_policies(policies: Policies, meta: ObjectMeta) -> dict[str, str]:
    """Returns the policies against a deletion that the object's own annotations do not show, by their short names."""
    active = {
        PROTECTION: policies.protected,
        DELETE_POLICY: policies.deletion == "orphan",
        SUSPEND: policies.suspended,
        MODE: policies.observing,
    }
    inherited = (key for key, is_on in active.items() if is_on and key not in meta.annotations)
    return {key.partition("/")[2]: ALLOWED_VALUES[key][-1] for key in inherited}


def own_deletion_policy(meta: ObjectMeta) -> str:
    """Returns the delete policy on the object itself, or an empty string."""
    return _first_value(DELETE_POLICY, meta.annotations)


def _first_value(key: str, *sources: Mapping[str, str]) -> str:
    for source in sources:
        if key in source:
            return source[key] if source[key] in ALLOWED_VALUES[key] else ALLOWED_VALUES[key][-1]
    return ""


def find_invalid_values(annotations: Mapping[str, str], prefix: str) -> Iterator[tuple[str, str]]:
    """Yields each policy with an invalid value, and a clause that begins with `prefix` and describes it."""
    for key, values in ALLOWED_VALUES.items():
        if key in annotations and annotations[key] not in values:
            cause = f"{prefix} {key} has the invalid value {annotations[key][:40]!r}"
            yield key, f"{cause}, so {values[-1]} applies: set {' or '.join(values)}"
    timeout = annotations.get(TIMEOUT)
    if timeout is not None and read_duration(timeout) is None:
        cause = f"{prefix} {TIMEOUT} has the invalid value {timeout[:40]!r}"
        yield TIMEOUT, f"{cause}, so the default applies: set a duration such as 30m"


def namespace_annotations(raw: Mapping[str, Any] | None) -> Mapping[str, str]:
    """Returns the annotations of a Namespace; values that are not text are skipped."""
    found = ((raw or {}).get("metadata") or {}).get("annotations")
    return {str(k): v for k, v in found.items() if isinstance(v, str)} if isinstance(found, Mapping) else NO_ANNOTATIONS


def keeps_resource(policies: Policies, origin: Origin) -> bool:
    """Whether the cloud resource is kept when its object is deleted. An adopted resource is kept by default."""
    if origin is Origin.ADOPTED:
        return policies.own_deletion != "delete"
    return policies.deletion == "orphan"

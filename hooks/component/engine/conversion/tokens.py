"""Computes the confirmations and attempt IDs that earlier releases have stored or printed for the same state.

They are digests, so they cannot be converted. The current one is computed again in each earlier way instead.
"""

from collections.abc import Iterable, Sequence

from hooks.common.kube_types.objects import Raw
from hooks.component.model.annotations import applied_digest
from hooks.component.model.confirmation import Confirmation
from hooks.component.model.digest import short_digest
from hooks.component.model.status import Artifact, Operation


def equivalent_attempts(operation: Operation) -> tuple[str, ...]:
    """Returns the other IDs under which a Helm hook may have failed in the current attempt."""
    return (operation.version,)


def equivalent_gate_inputs(
    spec: Raw, annotations: Raw, artifact: Artifact | None, values: Sequence[str], variables: Raw
) -> tuple[str, ...]:
    """Returns the other digests under which a gate may have recorded the same templates."""
    return (short_digest(spec, annotations, artifact and artifact.digest, values, variables),)


def equivalent_password_confirmations(
    component_uid: str, overwritten: Iterable[Raw], lost_by_helm: Sequence[str]
) -> list[Confirmation]:
    """Returns the other answers to a question about new passwords. `overwritten` are the live objects in question."""
    confirmations = []
    versions = {(live["metadata"]["uid"], applied_digest(live) or "") for live in overwritten}
    if versions:
        confirmations.append(Confirmation("new-key", sorted(versions)))
    if lost_by_helm:
        confirmations.append(Confirmation("helm-passwords", [component_uid, list(lost_by_helm)]))
    return confirmations

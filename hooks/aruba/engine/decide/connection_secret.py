"""Decides whether a pass may write the connection Secret, and which of its values are known."""

from datetime import timedelta

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.fingerprint import UNSENT, Fingerprint
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.secrets import advise_confirmation, rotated_key
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import CONNECTION, At
from hooks.aruba.model.moves import moved_from
from hooks.aruba.model.output import Accepted, Download, Output, Written
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, raw_at

DOWNLOAD_INTERVAL = timedelta(days=1)


def secret_name(assessment: Assessment) -> str:
    return str(raw_at(assessment.parent.spec, "connectionSecret.name") or "")


def recorded_secret(assessment: Assessment) -> Written:
    return Written.model_validate(assessment.previous.raw.get("connection") or {})


def may_write(step: Step, assessment: Assessment) -> bool:
    """Whether the object has proven that it owns the resource: in this pass, or when it wrote the Secret before."""
    live, state = assessment.observation.live, assessment.situation.resource
    if assessment.violations or live is None or state not in (ResourceState.READY, ResourceState.IN_PROGRESS):
        return False
    same_resource = live.id == assessment.previous.text_of("resourceID")
    return step is Step.DONE or (bool(recorded_secret(assessment).version) and same_resource)


def is_obsolete(step: Step, assessment: Assessment, output: Output) -> bool:
    """Whether the Secret has a download from a resource that is lost. It is then deleted, so that consumers notice.

    Only the deletion of a kubeconfig tells a Component with `clusterGoesWithSecret` that its objects are gone. A
    cluster that merely does not answer may come back.
    """
    lost = assessment.situation.resource is ResourceState.GONE and step in (Step.BLOCKED, Step.RECORD_INTENT)
    return lost and isinstance(output.confidential, Download) and bool(recorded_secret(assessment).version)


def is_ours(assessment: Assessment, secret: Raw) -> bool:
    """Whether this object owns the Secret. The type is immutable, so checking it protects Secrets of other purposes."""
    owners = secret["metadata"].get("ownerReferences") or ()
    return secret.get("type") == CONNECTION and any(ref.get("uid") == assessment.parent.metadata.uid for ref in owners)


def may_take_ownership(assessment: Assessment, secret: Raw) -> bool:
    """Whether the Secret belongs to this object's predecessor in a rename or a restore.

    A backup tool may drop the owner reference. Such a Secret is accepted only if this object never sent a create.
    """
    meta, owners = assessment.parent.metadata, secret["metadata"].get("ownerReferences") or ()
    old_name = moved_from(meta)
    names = {meta.name, *([old_name.name] if old_name and old_name.namespace == meta.namespace else [])}
    of_predecessor = all(owner.get("kind") == str(assessment.kind) and owner.get("name") in names for owner in owners)
    return secret.get("type") == CONNECTION and of_predecessor and assessment.attempt.at is None


def version_of(secret: Raw) -> str:
    return f"{secret['metadata']['uid']}/{secret['metadata']['resourceVersion']}"


def plain_values(assessment: Assessment, output: Output) -> dict[str, bytes] | str:
    """Returns the non-confidential values from referenced objects, or a text that says what the Secret waits for."""
    values = {}
    for key in output.plain:
        other = next(iter(assessment.references.for_field(key.reference)), None)
        if other is None or not _matches_resource(assessment, other):
            return f"{other or key.reference} has the resource that this {assessment.kind} was created with"
        is_contradicted = key.path.removeprefix("spec.") in (other.status.get("differingFields") or ())
        value = "" if is_contradicted else key.convert(str(raw_at(other.raw, key.path) or ""))
        if value:
            values[key.key] = value.encode()
        elif key.required:
            return f"{other} shows the {key.key} in {key.path}{_describe_source(other.kind, key.path)}"
    return values


def _describe_source(kind: Kind, path: str) -> str:
    """Names the member of the cloud's response from which a status field is read, if there is one."""
    paths = [mark.path for name, mark in kind.status_marks if isinstance(mark, At) and path == f"status.{name}"]
    return f", which it reads from the cloud's properties.{paths[0]}" if paths else ""


def _matches_resource(assessment: Assessment, other: OtherObject) -> bool:
    """Whether a referenced object still matches this resource. After an edit, it may be an unrelated object."""
    kind, ids = other.kind, assessment.kind.collection.ids(assessment.path or "")
    other_ids = {name: other.status.get(kind.parent_field(name).id_field) for name in kind.collection.placeholders}
    other_ids[kind.names.singular] = other.id
    by_name = assessment.kind.collection.by_name
    same_name = by_name is None or assessment.references.resource_name(assessment.kind) == assessment.name
    # A database that a restore has created again has another suffix, but the same values in the Secret.
    pairs = ((strip_id_suffix(str(other_ids[key])), strip_id_suffix(ids[key])) for key in other_ids.keys() & ids.keys())
    return same_name and all(theirs.lower() == ours.lower() for theirs, ours in pairs)


def value_version(assessment: Assessment, key: Accepted | Download) -> str:
    """Returns a text that changes with the confidential value."""
    if isinstance(key, Accepted):
        return str(assessment.references.for_field(key.reference)[0].status.get("sentSecret") or "")
    if assessment.observation.ready is None:  # the cloud shows the new version while the upgrade still runs
        return recorded_secret(assessment).source or ""
    return f"{assessment.observation.ready.id}/{assessment.observation.ready.get(key.version) or ''}"


def withheld_reason(assessment: Assessment, key: Accepted | Download) -> Message | None:
    """Returns why the Secret cannot get the confidential value even by waiting."""
    if isinstance(key, Download):
        return None
    other, source = assessment.references.for_field(key.reference)[0], value_version(assessment, key)
    if other.namespace != assessment.parent.metadata.namespace:
        return Message(f"{other} is in another Namespace")
    unknown = source.endswith(UNSENT) or (not source and other.status.get("origin") == "Adopted")
    if not unknown:
        return None
    text = f"{other} was adopted with a {key.key} that the operator does not know"
    if key_ref := rotated_key(other.kind, other.spec):
        advice = advise_confirmation(other.namespace, key_ref[1], Fingerprint.from_status(other.status))
        return Message(f"{text}: change the value in the Secret, or confirm it", (advice,))
    return Message(f"{text}: specify a Secret in its spec to set a new value")


def needs_refresh(assessment: Assessment, key: Accepted | Download) -> bool:
    """Whether the confidential value must be read again although nobody has touched the Secret."""
    written = recorded_secret(assessment)
    if value_version(assessment, key) != (written.source or ""):
        return True
    return isinstance(key, Download) and (
        assessment.reconcile_requested or written.time is None or assessment.now - written.time >= DOWNLOAD_INTERVAL
    )

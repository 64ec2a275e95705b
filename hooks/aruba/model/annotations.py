"""The annotations and labels of the operator, with functions that read and build their values.

Records about one object end with its UID. Under another UID they are ignored, for example in a copied manifest
(protocol §4.1).
"""

import base64
import hashlib
from collections.abc import Iterable
from datetime import datetime, timedelta
from enum import Enum, auto
from functools import lru_cache
from typing import NamedTuple

from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.kind import Collection
from hooks.aruba.model.live import ANY_OWNER_TAG
from hooks.aruba.model.paths import is_id
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.times import format_precise, parse_duration, parse_time


class CreateMark(Enum):
    """The state of the last attempt to create the resource, from the annotation `create-pending`."""

    MISSING = auto()
    """No annotation, or one that belongs to another object."""
    INTENT = auto()
    """The intent is recorded; no request was sent yet."""
    REFUSED = auto()
    """The API refused the last request. A lookup that began later shows whether it created something anyway."""
    RECENT = auto()
    """A request was sent within the window, so it may still create the resource."""
    EXPIRED = auto()
    """A request was sent before the window, so a lookup now shows its result."""


NOTHING_PENDING = frozenset({CreateMark.INTENT, CreateMark.REFUSED})
"""No earlier request can still create the resource."""

OWNER_REFERENCES = "arubacloud.com/owner-references"
CREATE_PENDING = "arubacloud.com/create-pending"
"""`none` before a create request, the time of the last attempt, or both if that attempt was refused."""
RESOURCE_TENANT = "arubacloud.com/resource-tenant"
"""The tenant under which the resource was created or adopted."""
RESOURCE_PATH = "arubacloud.com/resource-path"
"""The collection of the resource. An invalid value is ignored."""
RESOURCE_NAME = "arubacloud.com/resource-name"
RESOURCE_ID = "arubacloud.com/resource-id"
RESOURCE_ACCOUNT = "arubacloud.com/resource-account"
"""The account of the resource, as a digest of the API key's ID."""
CREATED_ID = "arubacloud.com/created-id"
"""The resource that the operator created. An invalid value is ignored."""
UNPROVEN_ID = "arubacloud.com/unproven-id"
"""The resource in a response to a create that did not prove whose resource it is."""
REQUESTED = "arubacloud.com/requested"
"""The values that were sent for a kind that an edit replaces, or their digest."""
REPLACED = "arubacloud.com/replaced"
RESIZING = "arubacloud.com/resizing"
"""The server that a resize deletes, and the time of that request."""
OWNER_TAG = "arubacloud.com/owner-tag"
"""The resource's tag, if it comes from the object's UID before a restore. An invalid value is ignored."""
INSTALLATION = "arubacloud.com/installation"
ADOPTION_POLICY = "arubacloud.com/adoption-policy"
ADOPTING = "arubacloud.com/adopting"
"""The resource that the object is about to adopt, while the operator checks other objects."""
DELETE_POLICY = "arubacloud.com/delete-policy"
ON_EXTERNAL_DELETE = "arubacloud.com/on-external-delete"
DRIFT_POLICY = "arubacloud.com/drift-policy"
MODE = "arubacloud.com/mode"
SUSPEND = "arubacloud.com/suspend"
PROTECTION = "arubacloud.com/deletion-protection"
RECONCILE_AT = "arubacloud.com/reconcile-at"
TIMEOUT = "arubacloud.com/timeout"
UNDELETE = "arubacloud.com/undelete"
"""The previous `mode` and `suspend`, while the command `undelete` runs."""
USED_BY = "arubacloud.com/used-by"
ATTACHMENTS = "arubacloud.com/attachments"
"""The IDs that the operator attached to a server, because the cloud may not show them."""
ITEMS_REQUESTED = "arubacloud.com/items-requested"
"""The node pools that the operator requested. It removes no others."""
SECRET_REPLACED = "arubacloud.com/secret-replaced"  # noqa: S105 - the name of an annotation
"""A digest of the last password or key that a request was about to replace."""
ALLOW_RESTORE = "arubacloud.com/allow-restore"
OVERWRITTEN_BY = "arubacloud.com/overwritten-by"
OVERWRITTEN_AT = "arubacloud.com/overwritten-at"
ALLOW_DELETE = "arubacloud.com/allow-delete"
ALLOW_FLAVOR = "arubacloud.com/allow-flavor"
MOVED_FROM = "arubacloud.com/moved-from"
MOVED_TO = "arubacloud.com/moved-to"
HANDED_OVER = "arubacloud.com/handed-over"
RESTORED = "arubacloud.com/restored"
"""Marks a database user that a restore adopted, so that the operator sets its password from the Secret."""
RUN_AT = "arubacloud.com/run-at"
SCHEDULED_FOR = "arubacloud.com/scheduled-for"
OPERATOR_ANNOTATIONS = (
    OWNER_REFERENCES,
    CREATE_PENDING,
    CREATED_ID,
    UNPROVEN_ID,
    REQUESTED,
    REPLACED,
    RESIZING,
    OWNER_TAG,
    RESOURCE_TENANT,
    RESOURCE_PATH,
    RESOURCE_ACCOUNT,
    INSTALLATION,
    ADOPTING,
    USED_BY,
    ATTACHMENTS,
    ITEMS_REQUESTED,
    SECRET_REPLACED,
    OVERWRITTEN_BY,
    OVERWRITTEN_AT,
    HANDED_OVER,
    RESTORED,
)
"""The annotations that only the operator writes. `finalizers` removes them."""
ALL_ANNOTATIONS = (
    *OPERATOR_ANNOTATIONS,
    *(RESOURCE_NAME, RESOURCE_ID, RECONCILE_AT, UNDELETE, ALLOW_RESTORE, ALLOW_DELETE, MOVED_FROM, MOVED_TO),
    *(ADOPTION_POLICY, DELETE_POLICY, ON_EXTERNAL_DELETE, DRIFT_POLICY, MODE, SUSPEND, PROTECTION, TIMEOUT),
    *(ALLOW_FLAVOR, RUN_AT, SCHEDULED_FOR),
)
SCHEDULE_LABEL = "arubacloud.com/schedule"
"""On a copy: the name of its schedule. It is no owner reference, so deleting the schedule deletes no copy."""
USER_LABEL = "arubacloud.com/uses-"
OWNER_LABEL = "arubacloud.com/owner-"
TAG = "k8s-"


@lru_cache(10_000)
def owner_tag(uid: str) -> str:
    """Returns the tag of the resources that this object creates: `k8s-` and 16 characters derived from the UID.

    The tag is not random, because the operator must be able to find the resource after the annotations are lost.
    """
    digest = base64.b32encode(hashlib.sha256(uid.encode()).digest()[:10])
    return TAG + digest.decode().lower()


def tag_of(meta: ObjectMeta) -> str:
    """Returns the owner tag on this object's resource: the recorded one after a restore, else that of its UID."""
    recorded = recorded_value(meta, OWNER_TAG) or ""
    return recorded if is_owner_tag(recorded) else owner_tag(meta.uid)


def is_owner_tag(tag: str) -> bool:
    """Whether this is the owner tag of any object."""
    return bool(ANY_OWNER_TAG.fullmatch(tag))


@lru_cache(1024)
def user_label(uid: str) -> str:
    """Returns the label of objects that refer to the object with this UID: `uses-`, eight letters, and the UID.

    The letters are derived from the UID and give the labels a stable order. kubectl sorts digits in names as numbers,
    which puts some UIDs in a changing order, so that `kubectl diff` shows differences.
    """
    letters = "".join(chr(ord("a") + byte % 26) for byte in hashlib.sha256(uid.encode()).digest()[:8])
    return f"{USER_LABEL}{letters}-{uid}"


MAX_SKEW = timedelta(seconds=5)
"""The largest clock error that the create window allows for (protocol §6)."""


def listing_delay(window: timedelta) -> timedelta:
    """Returns the part of the create window after which a listing shows every resource that exists (protocol §6)."""
    return window / 4


class CreateAttempt(NamedTuple):
    """The annotation `create-pending`. `at` is the time of the last attempt, or None if only the intent is recorded.

    `refused`: the API refused that attempt, or it never left. `at` is then the time from which a lookup shows whether
    it created something anyway.
    """

    present: bool
    at: datetime | None
    refused: bool = False

    def mark(self, now: datetime, window: timedelta) -> CreateMark:
        """Returns the state of the attempt. With a time in the future, from a wrong clock, the mark counts as lost."""
        ahead = MAX_SKEW + listing_delay(window) if self.refused else MAX_SKEW
        if not self.present or (self.at is not None and self.at - now > ahead):
            return CreateMark.MISSING
        if self.at is None:
            return CreateMark.INTENT
        if self.refused:
            return CreateMark.REFUSED
        return CreateMark.RECENT if now - self.at < window else CreateMark.EXPIRED


def create_attempt(meta: ObjectMeta) -> CreateAttempt:
    """Reads the annotation `create-pending`. An invalid value counts as missing, which is the safe choice."""
    value = recorded_value(meta, CREATE_PENDING) or ""
    if value == "none":
        return CreateAttempt(True, None)
    refused = value.startswith("none ")
    at = parse_time(value.removeprefix("none "))
    return CreateAttempt(at is not None, at, refused)


def mark_intent(meta: ObjectMeta, tenant: str, installation: str = "") -> dict[str, str | None]:
    """Returns the annotations that record the intent to create."""
    intent: dict[str, str | None] = {CREATE_PENDING: f"none {meta.uid}", RESOURCE_TENANT: f"{tenant} {meta.uid}"}
    return {**intent, INSTALLATION: f"{installation} {meta.uid}"} if installation else intent


class ResourceLocation(NamedTuple):
    """Where the operator looks for a resource later, even if the spec was edited or the status lost."""

    tenant: str
    path: str
    """The cloud path of its collection."""
    account: str
    """The account whose API key was used: another one cannot see the resource."""

    def to_annotations(self, meta: ObjectMeta) -> dict[str, str | None]:
        keys = (RESOURCE_TENANT, RESOURCE_PATH, RESOURCE_ACCOUNT)
        return {key: f"{value} {meta.uid}" for key, value in zip(keys, self, strict=True)}


def mark_attempt(meta: ObjectMeta, now: datetime, location: ResourceLocation) -> dict[str, str | None]:
    """Returns the annotations that record an attempt to create: its time and its place."""
    return {CREATE_PENDING: f"{format_precise(now)} {meta.uid}", **location.to_annotations(meta)}


def restore_mark(meta: ObjectMeta, now: datetime, path: str | None) -> dict[str, str | None]:
    """Returns the annotations for a lost mark: as if the last attempt had been now, in the last known collection."""
    mark: dict[str, str | None] = {CREATE_PENDING: f"{format_precise(now)} {meta.uid}"}
    return mark if path is None else {**mark, RESOURCE_PATH: f"{path} {meta.uid}"}


def mark_refused(meta: ObjectMeta, now: datetime) -> dict[str, str | None]:
    """Returns the annotation after an attempt that was refused or never sent: only a lookup after this time counts.

    The annotation has only milliseconds, so the time is rounded up.
    """
    return {CREATE_PENDING: f"none {format_precise(now + timedelta(milliseconds=1))} {meta.uid}"}


def mark_created(meta: ObjectMeta, resource_id: str) -> dict[str, str | None]:
    """Returns the annotation that names the resource which a request of this object created."""
    return {CREATED_ID: f"{resource_id} {meta.uid}"}


def mark_unproven(meta: ObjectMeta, resource_id: str) -> dict[str, str | None]:
    """Returns the annotation that names a resource which the response to a create showed with other values."""
    return {UNPROVEN_ID: f"{resource_id} {meta.uid}"}


def mark_adopting(meta: ObjectMeta, resource_id: str) -> dict[str, str | None]:
    """Returns the annotation that announces an adoption, while the operator checks for other owners."""
    return {ADOPTING: f"{resource_id} {meta.uid}"}


def mark_adopted(meta: ObjectMeta, resource_id: str, location: ResourceLocation, tag: str) -> dict[str, str | None]:
    """Returns the annotations that record an adoption: the resource and its place.

    With a `tag` that proves that this object created the resource, they record a creation instead.
    """
    identity: dict[str, str | None] = {RESOURCE_ID: resource_id}
    if tag:
        tag_record = f"{tag} {meta.uid}" if tag != owner_tag(meta.uid) else None
        identity = {**mark_created(meta, resource_id), OWNER_TAG: tag_record}
    elif created_id(meta) not in ("", resource_id, strip_id_suffix(resource_id)):
        identity |= {CREATED_ID: None, OWNER_TAG: None}  # they describe a resource that is gone, and would prevail
    return {ADOPTING: None, **location.to_annotations(meta), **identity}


def recorded_value(meta: ObjectMeta, annotation: str) -> str | None:
    """Returns the value of an annotation that ends with the UID, or None if it is missing or has another UID."""
    value, found, uid = meta.annotations.get(annotation, "").rpartition(" ")
    return value if found and uid == meta.uid else None


def created_id(meta: ObjectMeta) -> str:
    """Returns the ID in the annotation `created-id`. A text that is no ID counts as missing."""
    recorded = recorded_value(meta, CREATED_ID) or ""
    return recorded if is_id(recorded) else ""


def recorded_path(meta: ObjectMeta, collection: Collection) -> str:
    """Returns the path in the annotation `resource-path`, or an empty text if it is not a path of this kind.

    It can be edited by hand. So it is ignored for kinds without tags, where nothing could confirm it.
    """
    recorded = recorded_value(meta, RESOURCE_PATH) or ""
    return recorded if collection.has(recorded) and not collection.by_name else ""


def is_copy(meta: ObjectMeta) -> bool:
    """Whether the manifest comes from another object that had a resource: a copy, or a restored backup."""
    records = (meta.annotations.get(name, meta.uid) for name in (CREATED_ID, RESOURCE_PATH))
    return any(record.rpartition(" ")[2] != meta.uid for record in records)


def proven_tag(meta: ObjectMeta, tags: Iterable[str]) -> str:
    """Returns the tag which proves that this object created the resource with these tags, or an empty text.

    A restored object has another UID than before. Its annotation `created-id` still ends with the earlier one.
    """
    earlier_uid = meta.annotations.get(CREATED_ID, "").rpartition(" ")[2]
    recorded, _, recorded_uid = meta.annotations.get(OWNER_TAG, "").rpartition(" ")
    earlier_tag = owner_tag(earlier_uid) if earlier_uid else ""
    own_tags = {tag_of(meta), earlier_tag, recorded if recorded_uid == earlier_uid else ""}
    return next((tag for tag in tags if is_owner_tag(tag) and tag in own_tags), "")


def reconcile_at(meta: ObjectMeta) -> str:
    """Returns the value of `reconcile-at`. It is cut because the status repeats it."""
    return meta.annotations.get(RECONCILE_AT, "")[:128]


def read_duration(text: str) -> timedelta | None:
    """Parses a Go duration such as `30m`. Returns None if it is invalid."""
    try:
        return parse_duration(text) if text else None
    except ValueError:
        return None


def named_resource_id(meta: ObjectMeta) -> str:
    """Returns the ID in the annotation `resource-id`: the resource that the object should adopt."""
    return meta.annotations.get(RESOURCE_ID, "").strip()


def go_finalizer(singular: str) -> str:
    """Returns the finalizer of the Go operator, whose objects this operator takes over (go §1.1)."""
    return f"{singular}.arubacloud.com/finalizer"


def resource_name(meta: ObjectMeta) -> str:
    return meta.annotations.get(RESOURCE_NAME) or meta.name

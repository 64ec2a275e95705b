"""Decides which values of a Component's changes a plan hides, because they may depend on secret inputs.

The secret fields of the new manifests come from their decoy render. Those of the live objects come from the stored
release, because the commit may have removed the very input. A text that no known manifest has is hidden too.
"""

from collections.abc import Iterator, Sequence

from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.stores.releases import Release, ReleaseStore, point_at
from hooks.component.model.component import Component
from hooks.component.model.diff import HiddenFields
from hooks.component.model.field_paths import differences
from hooks.component.model.secret_fields import SecretFields, find_unknown_texts, object_id
from hooks.component.planning.changes import ObjectChange
from hooks.component.sources.secrets import SECRET, referenced_objects
from hooks.component.stored.revision import StoredRevision

_MIN_COPY_LENGTH = 8
_NO_DECOY = "all values are hidden, because it cannot be rendered without its secret inputs"


async def read_versions(live: Component, store: ReleaseStore) -> list[StoredRevision]:
    """Returns the versions that the live objects can have, as far as the user can read them."""
    stored = live.status.release
    if stored is None:
        return []
    release = Release(await store.get_secret(live))
    found = [await store.find(live, release, point_at(live, digest)) for digest in (stored.target, stored.applied)]
    return list(filter(None, found))


def hide_secret_fields(
    changes: Sequence[ObjectChange], live: Component, stored: Sequence[StoredRevision], new: StoredRevision | None
) -> list[ObjectChange]:
    """`stored` are the versions in the release of the `live` Component."""
    versions = [*stored, *filter(None, [new])]
    is_known = bool(stored) and all(version.secret_fields is not None for version in versions)
    if not (any(map(_has_secret_inputs, versions)) or (_names_secret_inputs(live) and not is_known)):
        return list(changes)
    return [_with_hidden(change, stored, new) for change in changes]


def find_secret_texts(new: StoredRevision) -> Iterator[str]:
    """Yields the secret one-line values, so that they are hidden where a message or another object repeats them."""
    for obj in new.objects:
        fields = (new.secret_fields or {}).get(object_id(obj))
        for path, _, value in differences(None, obj) if fields and not fields.hides_all else ():
            is_text = isinstance(value, str) and len(value) >= _MIN_COPY_LENGTH and "\n" not in value
            if fields and is_text and path in fields.public_parts and not fields.public_parts[path]:
                yield value


def _has_secret_inputs(version: StoredRevision) -> bool:
    """If only the secret fields are unknown, a decoy render was needed and took too long."""
    if version.secret_fields is None:
        return version.passwords is not None
    return bool(version.secret_fields)


def _names_secret_inputs(component: Component) -> bool:
    references = referenced_objects(component.spec.model_copy(update={"kubeConfig": None})) if component.spec else ()
    return bool(component.status.keyFingerprint) or any(kind == SECRET.kind for kind, _ in references)


def _with_hidden(change: ObjectChange, stored: Sequence[StoredRevision], new: StoredRevision | None) -> ObjectChange:
    if not change.after:
        return change
    if new is None or new.secret_fields is None:
        new_fields = find_unknown_texts(change.after, {})
    else:
        new_fields = new.secret_fields.get(object_id(change.after), SecretFields())
    if not change.before:  # only the plan for the cloud shows the values of a new object
        return change._replace(hidden=HiddenFields(new=new_fields))
    candidates = _find_old_fields(change.before, stored)
    old_fields = min(candidates, key=lambda found: found[0], default=(0, find_unknown_texts(change.before, {})))[1]
    remarks = (*change.remarks, _NO_DECOY) if new_fields.hides_all else change.remarks
    return change._replace(hidden=HiddenFields(old_fields, new_fields), remarks=remarks)


def _find_old_fields(live: Raw, stored: Sequence[StoredRevision]) -> Iterator[tuple[int, SecretFields]]:
    """Yields the secret fields by each stored manifest of the object, after the number of texts that it lacks."""
    name = object_id(live)
    for version in stored:
        for manifest in (obj for obj in version.objects if object_id(obj) == name):
            if version.secret_fields is not None:
                unknown = find_unknown_texts(live, manifest)
                yield len(unknown.public_parts), unknown.union(version.secret_fields.get(name, SecretFields()))

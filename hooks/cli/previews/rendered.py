"""The cloud objects that Components would write, as an input for the plan of Aruba Cloud."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from hooks.aruba.model.phases import GROUP
from hooks.aruba.planning.simulation import PlannedAction
from hooks.aruba.planning.values import FieldChange
from hooks.cli.connection.cluster import path_name
from hooks.cli.previews.secrets import is_cloud_secret
from hooks.cli.previews.warnings import ObjectWarning
from hooks.common.kube_types.objects import Raw
from hooks.component.model.diff import HiddenFields
from hooks.component.model.redaction import REDACTED
from hooks.component.model.secret_fields import SecretFields


class RenderedObjects(NamedTuple):
    """`applied` are whole objects as they would be afterwards, with the Secrets that have passwords."""

    applied: tuple[Raw, ...] = ()
    deleted: tuple[Raw, ...] = ()
    delayed: frozenset[tuple[str, str]] = frozenset()
    """The kind and `namespace/name` of those that are written only after something is resumed."""
    hidden: Mapping[tuple[str, str], HiddenFields] = {}
    """The fields that depend on secret inputs, by the kind and `namespace/name` of their objects."""
    warnings: Sequence[ObjectWarning] = ()
    """The warnings of the Components' other cloud objects, which need no plan."""

    def without_secrets(self, action: PlannedAction) -> PlannedAction:
        """Hides the values of those fields in an action of the cloud plan."""
        hidden, fields = self.hidden.get((action.kind, action.path), HiddenFields()), []
        for name, old, new in action.fields:
            hides_new = new is not None and _is_secret(hidden.new, name)
            hides_old = old is not None and (hides_new or _is_secret(hidden.old, name))
            fields.append(FieldChange(name, REDACTED if hides_old else old, REDACTED if hides_new else new))
        return action._replace(fields=tuple(fields))

    def with_unchanged(self, live: Iterable[Raw]) -> "RenderedObjects":
        """Adds objects that are to be compared with the cloud, although no Component would write them."""
        return self._replace(applied=(*self.applied, *map(_as_manifest, live)))

    @classmethod
    def of(cls, applied: Iterable[Raw], deleted: Iterable[Raw]) -> "RenderedObjects":
        relevant = (obj for obj in applied if is_cloud_object(obj) or is_cloud_secret(obj))
        return cls(tuple(map(_as_manifest, relevant)), tuple(filter(is_cloud_object, deleted)))

    @property
    def names(self) -> set[tuple[str, str]]:
        """The kind and `namespace/name` of each applied object."""
        return {(obj["kind"], path_name(obj)) for obj in self.applied}

    def __bool__(self) -> bool:
        return bool(self.applied or self.deleted)


NOTHING_RENDERED = RenderedObjects()


def is_cloud_object(obj: Raw) -> bool:
    return bool(obj["apiVersion"].partition("/")[0] == GROUP)


def _is_secret(fields: SecretFields, name: str) -> bool:
    """The cloud plan names the items of a list in its own way, so a list counts as one field."""
    path = f"spec.{name.partition('[')[0]}"
    return fields.covers(path) or fields.has_field_inside(path)


def _as_manifest(obj: Raw) -> Raw:
    meta = {
        name: obj["metadata"][name]
        for name in ("name", "namespace", "labels", "annotations")
        if name in obj["metadata"]
    }
    return {name: value for name, value in obj.items() if name != "status"} | {"metadata": meta}

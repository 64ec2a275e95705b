"""Derives the description of each kind for Components from its declaration. Called by `crd` and `files`."""

from collections.abc import Iterator

from hooks.aruba.manifests.cel_rules import Mutability, mutability_of
from hooks.aruba.manifests.text import BANNER
from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    ALLOW_DELETE,
    DELETE_POLICY,
    HANDED_OVER,
    MODE,
    MOVED_FROM,
    PROTECTION,
    RESOURCE_NAME,
    SUSPEND,
)
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.model import SCHEDULE, SCHEDULE_GROUP, SOURCE_FIELDS
from hooks.common.kube_types.kind_description import (
    RESTORE,
    IrreversibleField,
    KindDescription,
    ObjectSwitch,
    Reference,
    Rename,
)

_COPY_PATH = "hooks/component/model/cloud_kinds.json"
_INSTRUCTIONS = (f"{GROUP}/",)


def describe_for_components(kind: Kind, catalog: Catalog) -> KindDescription:
    parents = [kind.parent_field(name) for name in kind.collection.placeholders]
    used = [field for field in kind.references if field not in parents and not field.seed]
    secrets = [field for field in kind.fields if field.confidential and field.name.endswith("secretKeyRef")]
    return KindDescription(
        data=kind.may_contain_data,
        external=not kind.overwrites,
        unsafeToCreate=bool(kind.overwrites),
        endsAt=tuple(f"spec.{name}" for name in kind.ends),
        instructions=_INSTRUCTIONS,
        protectedBy=(_policy(PROTECTION),),
        pausedBy=(_policy(SUSPEND), _policy(MODE, off="manage", on="observe")),
        orphanedBy=(
            _policy(DELETE_POLICY, off="delete", on="orphan"),
            ObjectSwitch(annotation=DELETE_POLICY, off="delete", field="status.origin", on="Adopted", inherited=False),
            ObjectSwitch(annotation=DELETE_POLICY, off="delete", field="status.origin", on="Observed", inherited=False),
        ),
        adoptWith={} if kind.overwrites else {ADOPTION_POLICY: "always"},
        partOf=tuple(found for field in parents for found in _references(kind, field, catalog)),
        uses=(
            *(
                found
                for field in used
                if not _is_implied(field, used, catalog)
                for found in _references(kind, field, catalog)
            ),
            *(
                Reference(field=f"spec.{field.name}", kind="Secret", group="", follows=field.name in kind.mutable)
                for field in secrets
            ),
        ),
        idField="status.resourceID",
        releasedBy=ALLOW_DELETE,
        irreversible=tuple(filter(None, (_irreversible(kind, field) for field in kind.fields))),
        rename=Rename.model_validate({"from": MOVED_FROM, "done": HANDED_OVER, "externalName": RESOURCE_NAME}),
        optionalKinds={} if kind.owner else _optional_kinds(catalog),
    )


def describe_schedule_for_components() -> KindDescription:
    """A schedule is a part of its source, so that a kept volume or database still gets copies."""
    return KindDescription(
        unsafeToCreate=True,  # an older value of `keep` would delete the copies of its predecessor
        instructions=_INSTRUCTIONS,
        partOf=tuple(Reference(field=f"spec.template.spec.{name}", kind=kind) for name, kind in SOURCE_FIELDS.items()),
        irreversible=(
            IrreversibleField(field="spec.keep", grows=True),
            IrreversibleField(field="spec.schedule", ifFailed=RESTORE),  # more frequent runs displace older copies
            IrreversibleField(field="spec.template", ifFailed=RESTORE),
        ),
        rename=Rename.model_validate({"from": MOVED_FROM, "done": HANDED_OVER}),
    )


def descriptions_file(catalog: Catalog) -> dict[str, str]:
    """Returns the file from which the Component operator describes the cloud kinds where it has no CRDs to read."""
    descriptions = {str(kind): describe_for_components(kind, catalog) for kind in catalog}
    descriptions[SCHEDULE.kind] = describe_schedule_for_components()
    lines = ",\n".join(f'"{kind}.{GROUP}": {description.to_json()}' for kind, description in descriptions.items())
    return {_COPY_PATH: f'{{"note": "{BANNER}", "kinds": {{\n{lines}\n}}}}\n'}


def _policy(annotation: str, off: str = "false", on: str = "true") -> ObjectSwitch:
    default = f"status.inheritedPolicies.{annotation.removeprefix(f'{GROUP}/')}"
    return ObjectSwitch(annotation=annotation, off=off, namespace=True, field=default, on=on)


def _references(kind: Kind, field: FieldSpec, catalog: Catalog) -> Iterator[Reference]:
    """The status has the references that the spec may omit."""
    target = catalog.get(field.target_kind)
    is_content = field is kind.owner and kind.holds_data and target is not None and target.holds_data
    is_content = is_content or (bool(field.source) and target is not None and _may_outlive(kind, target))
    for part in ("spec", "status") if field.inherited else ("spec",):
        path = f"{part}.{field.name}"
        yield Reference(field=path, kind=field.target_kind, content=is_content, idField=f"status.{field.id_field}")


def _may_outlive(copy: Kind, source: Kind) -> bool:
    """Whether the cloud deletes a source that still has such copies. It refuses that for a volume with snapshots."""
    return any(holder.risk and copy.collection.path.endswith(holder.collection) for holder in source.held_by)


def _is_implied(field: FieldSpec, used: list[FieldSpec], catalog: Catalog) -> bool:
    """Whether the field names the parent of another used object. A kept server needs its subnet, not the whole VPC."""
    target = field.to and catalog.get(field.to.kind)
    below = {str(kind) for kind in catalog.below(target)} if target else set()
    return any(other.to and other.to.kind in below and not other.optional for other in used)


def _irreversible(kind: Kind, field: FieldSpec) -> IrreversibleField | None:
    """Describes a field whose older value the API server would refuse, or would remove or replace something."""
    mutability, path = mutability_of(kind, field), f"spec.{field.name}"
    if mutability in (Mutability.GROWS, Mutability.RESIZES):
        actual = f"status.{field.name}" if field.name in kind.status.model_fields else None
        return IrreversibleField(field=path, grows=field.grows, ifFailed=actual)
    is_password = field.confidential and field.name in kind.mutable
    needs_new_resource = mutability in (Mutability.REPLACES, Mutability.RENAMES, Mutability.REBUILDS)
    if needs_new_resource or field.keyed or field.exclusive or is_password or field in kind.edit_only:
        return IrreversibleField(field=path, ifFailed=RESTORE)
    return IrreversibleField(field=path) if mutability is not Mutability.FREE or field.on_delete else None


def _optional_kinds(catalog: Catalog) -> dict[str, str]:
    groups = {str(kind): kind.group for kind in catalog if kind.group} | {SCHEDULE.kind: SCHEDULE_GROUP}
    return {
        kind: f"the group {group} of the Aruba Cloud operator (chart value enableGroups.{group}=true)"
        for kind, group in groups.items()
    }

"""A server-side apply can empty every object in a spec. tests/e2e/test_reverts.py shows that on a real API server."""

from __future__ import annotations

from hooks.aruba.kinds import discover
from hooks.aruba.schedules.model import BackupScheduleSpec
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.spec import ComponentSpec
from hooks.manifests.crd import allow_emptying
from tests.manifests.edits import edited_kinds, edits_of

TEXT = {"type": "string"}
MAP = {"type": "object", "additionalProperties": TEXT}
NULLABLE_MAP = MAP | {"nullable": True}


def object_of(*required, **fields):
    return {"type": "object", "properties": fields} | ({"required": list(required)} if required else {})


def keyed_list_of(item):
    return {"type": "array", "x-kubernetes-list-type": "map", "items": item}


def test_only_a_spec_without_required_fields_gets_a_default():
    assert allow_emptying(object_of(name=TEXT)) == object_of(name=TEXT) | {"default": {}}
    assert allow_emptying(object_of("name", name=TEXT)) == object_of("name", name=TEXT)


def test_objects_that_can_be_emptied_are_nullable_at_every_depth_and_get_no_default():
    def spec(labels, nullable):
        named = object_of("name", name=TEXT, labels=labels)
        options = object_of(labels=labels) | nullable
        return object_of("main", main=object_of(options=options), named=named, pools=keyed_list_of(named))

    assert allow_emptying(spec(MAP, {})) == spec(NULLABLE_MAP, {"nullable": True})


def test_the_operators_read_a_spec_in_which_any_object_has_been_emptied():
    models = {str(kind): kind.spec for kind in discover()}
    models |= {"BackupSchedule": BackupScheduleSpec, "Component": ComponentSpec, "Blueprint": BlueprintSpec}
    for name, kind in edited_kinds().items():
        schema = allow_emptying(kind.spec)
        for spec in (edit.after for edit in edits_of(kind)):
            models[name].model_validate(with_nulls(spec, schema))


def with_nulls(value, schema):
    """Returns a value as the API server stores it after an apply has removed the fields of its empty objects."""
    if value == {} and schema.get("nullable"):
        return None
    if not isinstance(value, dict):
        return value
    return {name: with_nulls(item, schema.get("properties", {}).get(name, {})) for name, item in value.items()}

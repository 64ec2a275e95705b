"""The conversion of pydantic's schemas to Kubernetes schemas."""

from __future__ import annotations

from typing import Annotated, Any, Literal

import pytest
from pydantic import BaseModel, Field

from hooks.manifests.schema import strip_keyword, structural_schema


class Inner(BaseModel):
    """What an inner part is."""

    name: str


def schema_with_field(annotation: Any, **defaults: Any) -> dict[str, Any]:
    model = type("Model", (BaseModel,), {"__annotations__": {"x": annotation}, "__module__": __name__, **defaults})
    return structural_schema(model)


def field_schema(annotation: Any, **defaults: Any) -> dict[str, Any]:
    return schema_with_field(annotation, **defaults)["properties"]["x"]


def test_an_optional_field_is_not_required_and_has_no_null():
    assert schema_with_field(str | None, x=None) == {"type": "object", "properties": {"x": {"type": "string"}}}


def test_a_field_without_a_default_is_required():
    assert schema_with_field(str)["required"] == ["x"]


def test_a_default_makes_a_field_optional():
    schema = schema_with_field(bool, x=False)
    assert "required" not in schema
    assert schema["properties"]["x"] == {"type": "boolean", "default": False}


def test_a_literal_becomes_an_enum():
    assert field_schema(Literal["a"]) == {"type": "string", "enum": ["a"]}


def test_references_are_replaced_by_their_schema():
    inner = {"type": "object", "properties": {"name": {"type": "string"}}, "required": ["name"]}
    assert field_schema(Inner) == {"description": "What an inner part is.", **inner}
    assert field_schema(list[Inner])["items"]["properties"] == inner["properties"]


def test_the_description_of_a_field_overrides_that_of_its_model():
    assert field_schema(Annotated[Inner, Field(description="This one\n  here.")])["description"] == "This one here."


def test_exclusive_bounds_become_bounds_with_boolean_keywords():
    schema = field_schema(Annotated[int, Field(gt=0, lt=10)])
    assert schema["minimum"] == 0
    assert schema["exclusiveMinimum"] is True
    assert schema["maximum"] == 10
    assert schema["exclusiveMaximum"] is True


def test_a_map_keeps_the_type_of_its_values():
    assert field_schema(dict[str, int])["additionalProperties"] == {"type": "integer", "format": "int64"}


def test_a_field_of_type_any_is_accepted_with_preserve_unknown_fields():
    keep = {"x-kubernetes-preserve-unknown-fields": True}
    assert field_schema(Annotated[Any, Field(json_schema_extra=keep)], x=None) == keep


def test_strip_keyword_removes_a_keyword_at_all_levels_but_no_property_of_that_name():
    inner = {"type": "string", "default": "a"}
    outer = {"type": "array", "items": {"type": "object", "properties": {"default": inner}}, "default": []}
    assert strip_keyword(outer, "default") == {
        "type": "array",
        "items": {"type": "object", "properties": {"default": {"type": "string"}}},
    }


@pytest.mark.parametrize("annotation", [int | str, Any, tuple[int, str], dict[str, Any]])
def test_types_that_a_crd_cannot_have_are_rejected(annotation):
    with pytest.raises(ValueError, match="a CRD does not support"):
        schema_with_field(annotation)

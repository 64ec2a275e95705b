"""What a pass may rely on in the objects of a call.

Only types are checked, and only those that the API server enforces: an object that it can store is never refused.
"""

from __future__ import annotations

from typing import Any

from pydantic_core import CoreSchema, SchemaValidator
from pydantic_core import core_schema as schema


def _mapping(**fields: CoreSchema) -> CoreSchema:
    """Returns the schema of a mapping that may have other fields too. Only `metadata` is required."""
    return schema.typed_dict_schema(
        {name: schema.typed_dict_field(field, required=name == "metadata") for name, field in fields.items()}
    )


_TEXT, _NUMBER = schema.str_schema(), schema.int_schema()
_TEXTS = schema.dict_schema(values_schema=_TEXT, fail_fast=True)
_TIME = schema.nullable_schema(schema.str_schema(pattern=r"^[12][0-9]{3}-.*(Z|[+-][0-9]{2}:[0-9]{2})$"))
"""A time from the API server's own clock."""
_METADATA = _mapping(
    name=_TEXT,
    namespace=_TEXT,
    uid=_TEXT,
    resourceVersion=_TEXT,
    generation=_NUMBER,
    labels=_TEXTS,
    annotations=_TEXTS,
    finalizers=schema.list_schema(_TEXT, fail_fast=True),
    creationTimestamp=_TIME,
    deletionTimestamp=_TIME,
)
_CONDITION = _mapping(
    type=_TEXT,
    status=_TEXT,
    reason=_TEXT,
    message=_TEXT,
    observedGeneration=_NUMBER,
    lastTransitionTime=schema.nullable_schema(_TEXT),
)
_STATUS = schema.nullable_schema(_mapping(conditions=schema.list_schema(_CONDITION, fail_fast=True)))
_OWN = SchemaValidator(_mapping(metadata=_METADATA, spec=_mapping(), status=_STATUS))
_FOREIGN = SchemaValidator(_mapping(metadata=_METADATA))
"""The CRD of another API group may allow anything beside the metadata."""


def check_types(raw: Any, own: bool) -> None:
    """Raises ValidationError for wrong types in an object. `own` says that it is of the operator's API group."""
    (_OWN if own else _FOREIGN).validate_python(raw, strict=True)

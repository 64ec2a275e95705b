"""Checks the field types of the objects in a webhook call, so that a pass can rely on them.

Only types are checked, and only those that the API server enforces: an object that it can store is never refused.
"""

from typing import Any

from pydantic_core import CoreSchema, SchemaValidator
from pydantic_core import core_schema as schema


def _mapping_schema(**fields: CoreSchema) -> CoreSchema:
    """Returns the schema of a mapping that may have other fields too. Only `metadata` is required."""
    typed_fields = {name: schema.typed_dict_field(field, required=name == "metadata") for name, field in fields.items()}
    return schema.typed_dict_schema(typed_fields)


_STRING, _NUMBER = schema.str_schema(), schema.int_schema()
_STRING_MAP = schema.dict_schema(values_schema=_STRING, fail_fast=True)
_TIME = schema.nullable_schema(schema.str_schema(pattern=r"^[12][0-9]{3}-.*(Z|[+-][0-9]{2}:[0-9]{2})$"))
"""A time from the API server's own clock."""
_METADATA = _mapping_schema(
    name=_STRING,
    namespace=_STRING,
    uid=_STRING,
    resourceVersion=_STRING,
    generation=_NUMBER,
    labels=_STRING_MAP,
    annotations=_STRING_MAP,
    finalizers=schema.list_schema(_STRING, fail_fast=True),
    creationTimestamp=_TIME,
    deletionTimestamp=_TIME,
)
_CONDITION = _mapping_schema(
    type=_STRING,
    status=_STRING,
    reason=_STRING,
    message=_STRING,
    observedGeneration=_NUMBER,
    lastTransitionTime=schema.nullable_schema(_STRING),
)
_STATUS = schema.nullable_schema(_mapping_schema(conditions=schema.list_schema(_CONDITION, fail_fast=True)))
_OWN_OBJECT = SchemaValidator(_mapping_schema(metadata=_METADATA, spec=_mapping_schema(), status=_STATUS))
_FOREIGN_OBJECT = SchemaValidator(_mapping_schema(metadata=_METADATA))
"""Checks only the metadata, because the CRD of another API group may allow anything in the other fields."""


def check_types(raw: Any, own: bool) -> None:
    """Raises ValidationError for wrong types in an object. `own` says that it is of the operator's API group."""
    (_OWN_OBJECT if own else _FOREIGN_OBJECT).validate_python(raw, strict=True)

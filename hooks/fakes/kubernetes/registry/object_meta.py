"""Validates metadata: schema, names, labels, annotations, finalizers, immutable fields."""

import re

from hooks.fakes.kubernetes.kinds.builders import ANY, INTEGER, TEXT, TEXT_MAP, TIME, fields, list_of, required
from hooks.fakes.kubernetes.objects import Object, finalizers, is_terminating, metadata
from hooks.fakes.kubernetes.schema.field_errors import FieldError, field_error, immutable_error, invalid_value

_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_SUBDOMAIN = rf"{_LABEL}(\.{_LABEL})*"
_WORD = "(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?"
_OWNER = required("apiVersion kind name uid", fields("apiVersion kind name uid", flags="controller blockOwnerDeletion"))
METADATA: Object = {"description": "Standard object's metadata."} | fields(
    "name generateName namespace uid resourceVersion selfLink",
    numbers="generation",
    creationTimestamp=TIME,
    deletionTimestamp=TIME,
    deletionGracePeriodSeconds={**INTEGER, "nullable": True},
    labels={**TEXT_MAP, "nullable": True},
    annotations={**TEXT_MAP, "nullable": True},
    finalizers={**list_of(TEXT), "nullable": True, "x-kubernetes-list-type": "set"},
    ownerReferences={**list_of(_OWNER, "uid"), "nullable": True},
    managedFields={**list_of({"type": "object", **ANY}), "nullable": True, "x-kubernetes-list-type": "atomic"},
)
"""`ObjectMeta` as a structural schema."""


def validate_object_name(group: str, kind: str, name: str) -> list[FieldError]:
    if not name:
        return [field_error("metadata.name", "FieldValueRequired", "name or generateName is required")]
    if group == "rbac.authorization.k8s.io":  # names such as system:viewer are usual here
        return [invalid_value("metadata.name", name, f"may not contain '{sign}'") for sign in "/%" if sign in name]
    is_label = (group, kind) == ("", "Namespace")
    if len(name) > (63 if is_label else 253):
        return [invalid_value("metadata.name", name, f"must be no more than {63 if is_label else 253} characters")]
    if re.fullmatch(_LABEL if is_label else _SUBDOMAIN, name):
        return []
    return [invalid_value("metadata.name", name, _LABEL_RULE if is_label else _SUBDOMAIN_RULE)]


_LABEL_RULE = (
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with"
    f" an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '{_LABEL}')"
)
_SUBDOMAIN_RULE = (
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and"
    f" end with an alphanumeric character (e.g. 'example.com', regex used for validation is '{_SUBDOMAIN}')"
)
_VALUE_RULE = (
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and"
    " end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is"
    f" '{_WORD}')"
)
_MAX_ANNOTATION_BYTES = 256 << 10
"""Bytes of all keys and values together."""
_KEY_RULE = (
    "name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric"
    " character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is"
    " '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
)


def _is_valid_key(key: str) -> bool:
    prefix, slash, name = key.rpartition("/")
    name_ok = re.fullmatch(_WORD, name) and 0 < len(name) <= 63
    return bool(name_ok and (not slash or re.fullmatch(_SUBDOMAIN, prefix)))


def validate_metadata(obj: Object) -> list[FieldError]:
    """Returns the invalid labels, annotations and finalizers."""
    meta = metadata(obj)
    errors = []
    for key, value in (meta.get("labels") or {}).items():
        if not _is_valid_key(key):
            errors.append(invalid_value("metadata.labels", key, _KEY_RULE))
        if len(value) > 63:
            errors.append(invalid_value("metadata.labels", value, "must be no more than 63 characters"))
        elif not re.fullmatch(_WORD, value):
            errors.append(invalid_value("metadata.labels", value, _VALUE_RULE))
    annotations = meta.get("annotations") or {}
    errors += [invalid_value("metadata.annotations", key, _KEY_RULE) for key in annotations if not _is_valid_key(key)]
    size = sum(len(f"{key}{value or ''}".encode(errors="replace")) for key, value in annotations.items())
    if size > _MAX_ANNOTATION_BYTES:
        detail = f"may not be more than {_MAX_ANNOTATION_BYTES} bytes"
        errors.append(field_error("metadata.annotations", "FieldValueTooLong", detail))
    invalid_finalizers = [name for name in finalizers(obj) if not _is_valid_key(name)]
    errors += [invalid_value("metadata.finalizers", name, _KEY_RULE) for name in invalid_finalizers]
    return errors


def validate_metadata_update(new: Object, old: Object) -> list[FieldError]:
    """Returns the metadata changes that an update must not make."""
    immutable = ("name", "namespace", "uid")
    after, before = metadata(new), metadata(old)
    changed_fields = [name for name in immutable if after.get(name) != before.get(name)]
    errors = [immutable_error(f"metadata.{name}", after[name]) for name in changed_fields]
    added = [name for name in finalizers(new) if name not in finalizers(old)]
    if is_terminating(old) and added:
        listed = ", ".join(f'"{name}"' for name in added)
        rule = "no new finalizers can be added if the object is being deleted"
        detail = f"{rule}, found new finalizers []string{{{listed}}}"
        errors.append(field_error("metadata.finalizers", "FieldValueForbidden", detail))
    return errors

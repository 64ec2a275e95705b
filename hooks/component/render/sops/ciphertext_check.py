"""Refuses values that are still SOPS ciphertext. They would replace the passwords that they stand for."""

import json
import re
from base64 import b64decode
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any

from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.model.kinds import is_custom
from hooks.component.model.names import GROUP
from hooks.component.render.fault import BadInput
from hooks.component.render.generated.fields import FieldPath, decoded_fields
from hooks.component.render.sops import stays_encrypted
from hooks.component.render.text_warnings import manifest_name

_CIPHERTEXT = re.compile(r"ENC\[AES256_GCM,data:[\w+/=]*+(?:,iv:[\w+/=]{40}|[,iv:]*[\w+/=]*\s*\Z)|\AENC\[A[\w,]*\Z")
"""A value, also one that is cut off. An example with dots in place of the data does not match."""
_MAC = re.compile(r"(?:\b|sops_)mac\W{1,8}ENC\[AES256_GCM,")
_BASE64_FIELDS = ("data", "binaryData")
_RESTORE_METADATA = (
    "restore the end of its file, with the metadata of SOPS, and do not let kustomize copy or rename an encrypted value"
)
_PASS_THROUGH_KINDS = ("Blueprint", "BlueprintVersion", "Component")
"""They pass files and values on to a render, which checks them."""


def check_objects_decrypted(objects: Sequence[dict[str, Any]], decrypts: bool) -> None:
    """Raises BadInput for ciphertext. A SopsSecret, or a whole encrypted file in a value, is meant for other tools."""
    for item in objects:
        if _passes_through(item) or stays_encrypted(item):
            continue
        if decrypts and item.get("kind") == "ConfigMap" and "sops_mac" in dict_at(item, "data"):
            continue  # a generator has read an encrypted dotenv file, which Flux passes on too
        meta = item.get("metadata")
        subject = f"{item.get('kind')} {meta.get('name') if isinstance(meta, dict) else ''}"
        if "sops" in item and not is_custom(manifest_name(item)):
            raise BadInput(f"{subject} is still encrypted with SOPS: set spec.decryption")
        if not _may_have_ciphertext(item):
            continue
        for field, _ in _find_ciphertexts(item, ""):
            advice = _RESTORE_METADATA if decrypts else "set spec.decryption"
            raise BadInput(
                f"{subject}: {field} is still encrypted with SOPS: {advice}. "
                "If the value comes from a Secret or from the spec, store it there as plain text"
            )


def find_encrypted_fields(obj: Raw) -> set[FieldPath]:
    """Returns the fields with ciphertext, also those that `check_objects_decrypted` lets pass."""
    if _passes_through(obj) or not _may_have_ciphertext(obj):
        return set()
    texts = {path: str(value).replace("\0", "") for path, value in decoded_fields(obj).items()}  # also in UTF-16
    return {path for path, text in texts.items() if _CIPHERTEXT.search(text)}


def _passes_through(obj: Raw) -> bool:
    return manifest_name(obj).group == GROUP and obj.get("kind") in _PASS_THROUGH_KINDS


def _may_have_ciphertext(obj: Raw) -> bool:
    """This is much faster than a search, which visits each field of a large CRD."""
    return not obj.keys().isdisjoint(_BASE64_FIELDS) or "ENC[" in json.dumps(obj)


def without_unknown_metadata(obj: Raw) -> Raw:
    """Removes the field `sops` from an object that stays encrypted, if its kind has no such field. So does Flux."""
    if "sops" in obj and stays_encrypted(obj) and not is_custom(manifest_name(obj)):
        return {name: value for name, value in obj.items() if name != "sops"}
    return obj


def check_values_decrypted(values: dict[str, Any], objects: Sequence[dict[str, Any]]) -> None:
    """Raises BadInput for an encrypted value that no object passes on. A template may have made a hash of it."""
    found = [pair for name, value in values.items() if name != "sops" for pair in _find_ciphertexts(value, name)]
    passed_on = json.dumps(objects) if found else ""
    for field, ciphertext in found:
        if ciphertext not in passed_on:
            raise BadInput(
                f"the value {field} is still encrypted with SOPS: store it as plain text in the Secret of "
                "spec.valuesFrom or in spec.values. The operator decrypts only the files of the source"
            )


def _find_ciphertexts(value: Any, field: str, encoded: bool = False) -> Iterator[tuple[str, str]]:
    """Yields each field with its ciphertext, except in documents that still have the metadata to decrypt them."""
    if isinstance(value, str):
        text = _decode_base64(value) if encoded else value
        found = _CIPHERTEXT.search(text) if "ENC[" in text else None
        if found and not ("lastmodified" in text and _MAC.search(text)):
            yield field, found[0]
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from _find_ciphertexts(item, f"{field}[{index}]")
    elif isinstance(value, dict) and not (isinstance(value.get("sops"), dict) and "mac" in value["sops"]):
        for name, item in value.items():
            yield from _find_ciphertexts(item, f"{field}.{name}" if field else name, field in _BASE64_FIELDS)


def _decode_base64(text: str) -> str:
    with suppress(ValueError):
        return b64decode("".join(text.split()), validate=True).decode(errors="replace")
    return text

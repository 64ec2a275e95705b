"""Names the types of SOPS keys that Flux can use and the operator cannot."""

import json
from collections.abc import Iterable, Iterator

from hooks.common.kube_types.objects import Raw
from hooks.component.importing.result import ImportNote
from hooks.component.render.generated.fields import decode_field
from hooks.component.render.sops import stays_encrypted
from hooks.component.render.sops.key_types import ADD_SUPPORTED_KEY, has_supported_key, name_unsupported_keys


def note_encrypted_objects(objects: Iterable[Raw]) -> Iterator[ImportNote]:
    """Yields a note for each built object that has a SOPS document without a supported recipient."""
    for obj in (obj for obj in objects if not stays_encrypted(obj)):
        values = decode_field(obj, "data") if obj["kind"] == "Secret" else {}
        documents = [text for text in values.values() if "ENC[AES256_GCM," in text]
        documents.append("\n".join(f"{key}={text}" for key, text in values.items() if key.startswith("sops_")))
        documents.append(json.dumps(obj.get("sops")))
        for document in documents:
            if not has_supported_key(document) and (types := name_unsupported_keys(document)):
                yield _blocking_note(f"it has files that are encrypted only for {types}")


def note_private_keys(secret: Raw) -> list[ImportNote]:
    """Returns the notes about the Secret of `spec.decryption`. Only the files show whether they need such a key."""
    text = "\n".join(f"{key}={value}" for key, value in decode_field(secret, "data").items())
    if not (types := name_unsupported_keys(text)):
        return []
    if not has_supported_key(text):
        return [_blocking_note(f"its Secret is only for {types}")]
    return [ImportNote(f"spec.decryption: the operator does not support {types}, so each file needs another key too")]


def _blocking_note(cause: str) -> ImportNote:
    return ImportNote(
        f"spec.decryption: {cause}, which the operator does not support: {ADD_SUPPORTED_KEY}", blocks=True
    )

"""Decrypts what Flux's kustomize-controller decrypts, and nothing else.

Before the build, that is the files of each `secretGenerator` and of `patches`. After the build, it is the encrypted
objects, and the whole files in the `data` of the other Secrets. So a file in a ConfigMap stays encrypted.
"""

import posixpath
from base64 import b64decode, b64encode
from collections.abc import Iterator, Mapping
from typing import Any

from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.parsing.text import decode_text
from hooks.component.render.documents import check_aliases, read_map
from hooks.component.render.fault import BadInput
from hooks.component.render.files import resolve_path
from hooks.component.render.kustomize_paths import field_entries, kustomization_in
from hooks.component.render.sops import Keyring, has_ciphertext, stays_encrypted
from hooks.component.render.text_warnings import manifest_name

_FORMAT_BY_SUFFIX = {
    ".yaml": "yaml",
    ".yml": "yaml",
    ".json": "json",
    ".dockerconfigjson": "json",
    ".env": "dotenv",
    ".ini": "ini",
}
_MARKERS = {
    "json": '"mac": "ENC[',
    "binary": '"mac": "ENC[',
    "yaml": "mac: ENC[",
    "dotenv": "sops_mac=ENC[",
    "ini": "[sops]",
}
"""The texts by which Flux recognises the formats."""


def decrypt_sources(keyring: Keyring, tree: Mapping[str, bytes], folder: str) -> dict[str, bytes]:
    """Returns the files of a build, with the inputs of Secret generators and the patches as plain text."""
    result = dict(tree)
    folders = [folder]
    for current in folders:
        file = kustomization_in(tree, current)
        if file is None:
            continue
        kustomization = read_map(file, tree[file])
        for field, entry, file_format in _find_sources(kustomization):
            path = resolve_path(current, entry)
            if path in result and _has_format(result[path], file_format):
                result[path] = _decrypt_file(path, result[path], file_format, file_format, keyring)
                if field == "patches.path":
                    check_aliases(path, result[path])
        for _, entry in field_entries(kustomization, ("resources", "components")):
            base = resolve_path(current, entry)
            if base is not None and base not in folders:
                folders.append(base)
    return result


def _find_sources(kustomization: Raw) -> Iterator[tuple[str, str, str]]:
    """Yields the field, the path and the format of each file. In `key=path`, the key decides the format."""
    for field, entry in field_entries(kustomization, ("secretGenerator.files",)):
        key, _, path = entry.partition("=")
        yield field, path or key, _format_of(key)
    for field, path in field_entries(kustomization, ("secretGenerator.envs",)):
        yield field, path, _format_of(path, default="dotenv")
    for field, path in field_entries(kustomization, ("patches.path",)):
        yield field, path, _format_of(path)


def decrypt_objects(keyring: Keyring, objects: list[Raw]) -> list[Raw]:
    """Returns the built objects as plain text. Raises BadInput."""
    result = []
    for obj in objects:
        try:
            result.append(_decrypt_object(obj, keyring))
        except BadInput as fault:
            _, kind, _, name = manifest_name(obj)
            subject = "an object whose name is encrypted" if "ENC[" in name else f"{kind} {name}"
            raise BadInput(f"{subject}: {fault}") from None
    return result


def _decrypt_object(obj: Raw, keyring: Keyring) -> Raw:
    if stays_encrypted(obj):
        return obj
    if dig(obj, "sops", "mac"):
        from hooks.component.render.sops import formats  # noqa: PLC0415 - see the docstring of the package

        return formats.decrypt_object(obj, keyring)
    if obj["kind"] == "Secret" and (data := dict_at(obj, "data")):
        return obj | {"data": {key: _decrypt_value(key, value, keyring) for key, value in data.items()}}
    return obj


def _decrypt_value(key: str, value: Any, keyring: Keyring) -> Any:
    """Decrypts a whole file in a Secret's data, and converts it to the format that its key implies."""
    try:
        content = b64decode(str(value))
    except ValueError:
        return value  # the API server reports it
    source_format = next((name for name in _MARKERS if _has_format(content, name)), None)
    if source_format is None:
        return value
    return b64encode(_decrypt_file(f"data.{key}", content, source_format, _format_of(key), keyring)).decode()


def _format_of(name: str, default: str = "binary") -> str:
    suffix = "." + posixpath.basename(name).rpartition(".")[2] if "." in name else ""
    return _FORMAT_BY_SUFFIX.get(suffix, default)


def _has_format(content: bytes, file_format: str) -> bool:
    return has_ciphertext(content) and _MARKERS[file_format] in decode_text(content)


def _decrypt_file(name: str, content: bytes, source_format: str, target_format: str, keyring: Keyring) -> bytes:
    from hooks.component.render.sops import conversion  # noqa: PLC0415 - see the docstring of the package

    try:
        return conversion.decrypt_and_convert(content, source_format, target_format, keyring)
    except BadInput as fault:
        raise BadInput(f"{name}: {fault}") from None

"""Writes a decrypted file in a given format, with the bytes that SOPS writes.

The bytes matter, because the file becomes a value of a Secret, and kustomize puts a hash of it into the Secret's name.
"""

import json
import re
from typing import Any

import yaml

from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes
from hooks.component.render.sops import Keyring, formats
from hooks.component.render.sops.yaml_files import read_scalar
from hooks.component.render.sops.yaml_output import rewrite_yaml


def decrypt_and_convert(content: bytes, source_format: str, target_format: str, keyring: Keyring) -> bytes:
    """Returns the plain file. Raises BadInput."""
    if source_format == "binary":  # it is stored as the field `data` of a JSON document
        source_format = "json"
    plain = formats.decrypt_format(content, source_format, keyring)
    if source_format == target_format and source_format in ("dotenv", "ini"):
        return as_bytes(plain)
    if source_format != "ini":
        as_yaml = _dotenv_as_yaml(plain) if source_format == "dotenv" else plain
        if target_format == "yaml":
            return as_bytes(rewrite_yaml(as_yaml))
        is_json = source_format == "json"
        tree = json.loads(plain) if is_json else _read_node(next(yaml.compose_all(as_yaml, yaml.BaseLoader), None))
        if (text := _write_tree(tree, target_format)) is not None:
            return as_bytes(text)
    suffix = ".env" if source_format == "dotenv" else f".{source_format}"
    raise BadInput(
        f"the file is encrypted as {source_format}, and cannot be converted to the format {target_format} that its "
        f"key in the Secret implies: use a key that ends in {suffix}, or encrypt the file with --input-type binary"
    )


def _dotenv_as_yaml(text: str) -> str:
    lines = []
    for line in filter(None, text.split("\n")):
        key, _, value = line.partition("=")
        pair = (json.dumps(part, ensure_ascii=False) for part in (key, value.replace("\\n", "\n")))
        lines.append(line if line.startswith("#") else ": ".join(pair))
    return "\n".join(lines)


def _read_node(node: yaml.Node | None) -> Any:
    if isinstance(node, yaml.MappingNode):
        return {key.value: _read_node(value) for key, value in node.value}
    if isinstance(node, yaml.SequenceNode):
        return [_read_node(item) for item in node.value]
    return read_scalar(node) if node else {}


def _write_tree(tree: dict[str, Any], target_format: str) -> str | None:
    """Returns None if the format cannot hold these values."""
    if target_format == "json":
        text = json.dumps(tree, indent="\t", ensure_ascii=False)
        return re.sub("[<>&\u2028\u2029]", lambda found: f"\\u{ord(found[0]):04x}", text) + "\n"
    if target_format == "binary" and isinstance(data := tree.get("data"), str):
        return data
    if target_format == "dotenv" and not any(isinstance(value, dict | list) for value in tree.values()):
        texts = {key: value if isinstance(value, str) else json.dumps(value) for key, value in tree.items()}
        return "".join(f"{key}={text}".replace("\n", "\\n") + "\n" for key, text in texts.items())
    return None

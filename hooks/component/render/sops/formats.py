"""Recognises the format of a SOPS document by its content, and decrypts JSON, dotenv and INI.

The function of a format returns None if the text has no SOPS metadata, and raises ValueError if it is malformed.
Unless it is `literal`, a document that has only the text `data` stands for a file that was encrypted as a whole.
"""

import json
import re
from collections.abc import Callable
from functools import partial
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.text import decode_text
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes
from hooks.component.render.sops import Keyring, stays_encrypted, yaml_files
from hooks.component.render.sops.cipher import Comment, DocumentCipher, KeyPath, is_metadata

_MALFORMED = "the SOPS document is malformed; restore it, and edit it only with sops"
_INI_ENTRY = re.compile(
    r"""\s*(?: [;\#][ ]*(?P<comment>.*)
             | \[(?P<section>.*)\]
             | (?P<key>`[^`\n]+`|[^=\n]+)=[ ]*(?P<value>"{3}(?s:.*?)"{3}|.*) )\n""",
    re.VERBOSE,
)


def decrypt_document(name: str, content: bytes, keys: Keyring) -> bytes:
    """Returns the plain content, or the same content if it is no SOPS document."""
    text = decode_text(content).replace("\r\n", "\n")
    for read, suffixes, marker in (
        (_decrypt_json, (".json",), r'(?s)\A\s*\{.*"sops"\s*:'),
        (yaml_files.decrypt_yaml, (".yaml", ".yml"), r"(?m)^sops:"),
        (_decrypt_ini, (".ini",), r"(?m)^\[sops\]$"),
        (_decrypt_dotenv, (".env",), r"(?m)^sops_(mac|lastmodified)="),
    ):
        try:
            if re.search(marker, text) and (plain := read(text, keys)) is not None:
                return as_bytes(plain)
        except (ValueError, RecursionError):
            if name.endswith(suffixes):  # any other file may be a page that shows an example
                raise BadInput(_MALFORMED) from None
    return content


def decrypt_format(content: bytes, file_format: str, keys: Keyring) -> str:
    """Returns the plain text of a document whose format is known. An annotation in it has no meaning."""
    readers: dict[str, Callable[[str, Keyring], str | None]] = {
        "json": partial(_decrypt_json, literal=True),
        "yaml": partial(yaml_files.decrypt_yaml, literal=True),
        "ini": _decrypt_ini,
        "dotenv": _decrypt_dotenv,
    }
    try:
        plain = readers[file_format](decode_text(content).replace("\r\n", "\n"), keys._replace(obeys_annotation=False))
    except (ValueError, RecursionError):
        plain = None
    if plain is None:
        raise BadInput(_MALFORMED)
    return plain


def decrypt_object(obj: Raw, keys: Keyring) -> Raw:
    """Decrypts an object that kustomize has built."""
    try:
        cipher = DocumentCipher(obj["sops"], keys, allows_plain=True)
    except ValueError:
        raise BadInput(_MALFORMED) from None
    return {name: _decrypt_tree(value, (name,), cipher) for name, value in obj.items() if name != "sops"}


def _decrypt_json(text: str, keys: Keyring, literal: bool = False) -> str | None:
    tree = json.loads(text)
    if not isinstance(tree, dict) or not is_metadata(tree.get("sops")):
        return None
    if keys.obeys_annotation and stays_encrypted(tree):
        return None
    cipher = DocumentCipher(tree.pop("sops"), keys)
    plain = _decrypt_tree(tree, (), cipher)
    if list(plain) == ["data"] and isinstance(plain["data"], str) and not literal:
        return plain["data"]
    written = json.dumps(plain, indent=2, ensure_ascii=False)
    # A YAML parser may read this, and it rejects or changes these characters.
    return re.sub("[\x7f-\x9f\u2028\u2029]", lambda found: f"\\u{ord(found[0]):04x}", written) + "\n"


def _decrypt_tree(value: Any, path: KeyPath, cipher: DocumentCipher) -> Any:
    if isinstance(value, dict):
        return {key: _decrypt_tree(item, (*path, key), cipher) for key, item in value.items()}
    if isinstance(value, list):
        items = (_decrypt_tree(item, path, cipher) for item in value)
        return [item for item in items if not isinstance(item, Comment)]
    return cipher.decrypt_value(value, path)


def _decrypt_dotenv(text: str, keys: Keyring) -> str:
    lines = [line for line in text.split("\n") if line]
    fields = dict(line.split("=", 1) for line in lines if not line.startswith("#"))
    metadata = {key.removeprefix("sops_"): value for key, value in fields.items() if key.startswith("sops_")}
    plain = []
    cipher = DocumentCipher(metadata, keys)
    for line in lines:
        if line.startswith("#"):
            plain.append("#" + cipher.decrypt_comment(line[1:], [()]))
        elif not line.startswith("sops_"):
            key, stored = line.split("=", 1)
            value = cipher.decrypt_value(stored.replace("\\n", "\n"), (key,))
            plain.append(f"{key}={value}")
    return "".join(line.replace("\n", "\\n") + "\n" for line in plain)


def _decrypt_ini(text: str, keys: Keyring) -> str | None:
    entries = _ini_entries(text.rstrip() + "\n")
    fields = (entry for name, entry in entries if name == "sops" and entry["key"])
    metadata = {_unquote(entry["key"]): _unquote(entry["value"]) for entry in fields}
    if not is_metadata(metadata):
        return None
    sections = {(section,) for section, _ in entries}
    plain = []
    cipher = DocumentCipher(metadata, keys)
    for section, entry in entries:
        if section == "sops":
            continue
        line = entry[0]
        if entry["comment"]:
            comment = re.sub(r"\n(?![;#])", "\n; ", cipher.decrypt_comment(entry["comment"], sections))
            line = line.removesuffix(entry["comment"] + "\n") + comment + "\n"
        elif entry["key"]:
            value = cipher.decrypt_value(_unquote(entry["value"]), (section, _unquote(entry["key"])))
            line = line.removesuffix(entry["value"] + "\n") + _quote_ini(str(value)) + "\n"
        plain.append(line)
    return "".join(plain)


def _ini_entries(text: str) -> list[tuple[str, re.Match[str]]]:
    """Returns each heading, comment and field with the name of its section."""
    entries, section, position = [], "DEFAULT", 0
    while position < len(text):
        entry = _INI_ENTRY.match(text, position)
        if entry is None:
            raise ValueError("not INI")
        section, position = entry["section"] or section, entry.end()
        entries.append((section, entry))
    return entries


def _unquote(text: str) -> str:
    quoted = re.fullmatch(r'(?s)("""|`|"(?=[^"]*"\Z))(.*)\1', text.strip())
    return quoted[2] if quoted else text.strip()


def _quote_ini(value: str) -> str:
    if "\n" in value or "`" in value:
        return f'"""{value}"""'
    if "#" in value or ";" in value:
        return f"`{value}`"
    return value if value == value.strip() else f'"{value}"'

"""Recognises the format of a SOPS document by its content, and decrypts JSON, dotenv and INI.

The function of a format returns None if the text has no SOPS metadata, and raises ValueError if it is malformed.
"""

from __future__ import annotations

import json
import re
from typing import Any

from hooks.component.render.fault import BadInput
from hooks.component.render.sops import Keyring, yaml_files
from hooks.component.render.sops.cipher import Cipher, Comment, Path, is_metadata, raw
from hooks.reading.text import BOM, decoded

_INI_ENTRY = re.compile(
    r"""\s*(?: [;\#][ ]*(?P<comment>.*)
             | \[(?P<section>.*)\]
             | (?P<key>`[^`\n]+`|[^=\n]+)=[ ]*(?P<value>"{3}(?s:.*?)"{3}|.*) )\n""",
    re.VERBOSE,
)


def decrypted(name: str, content: bytes, keys: Keyring) -> bytes:
    """Returns the plain content, or the same content if it is no SOPS document."""
    text = decoded(content).removeprefix(BOM).replace("\r\n", "\n")
    for read, suffixes, sign in (
        (_json, (".json",), r'(?s)\A\s*\{.*"sops"\s*:'),
        (yaml_files.decrypted, (".yaml", ".yml"), r"(?m)^sops:"),
        (_ini, (".ini",), r"(?m)^\[sops\]$"),
        (_dotenv, (".env",), r"(?m)^sops_(mac|lastmodified)="),
    ):
        try:
            if re.search(sign, text) and (plain := read(text, keys)) is not None:
                return raw(plain)
        except (ValueError, RecursionError):
            if name.endswith(suffixes):  # any other file may be a page that shows an example
                raise BadInput("the SOPS document is malformed; restore it, and edit it only with sops") from None
    return content


def _json(text: str, keys: Keyring) -> str | None:
    tree = json.loads(text)
    if not is_metadata(tree.get("sops")):
        return None
    with Cipher(tree.pop("sops"), keys) as cipher:
        plain = _tree(tree, (), cipher)
    if list(plain) == ["data"] and isinstance(plain["data"], str):
        return plain["data"]
    written = json.dumps(plain, indent=2, ensure_ascii=False)
    # A YAML parser may read this, and it rejects or changes these characters.
    return re.sub("[\x7f-\x9f\u2028\u2029]", lambda found: f"\\u{ord(found[0]):04x}", written) + "\n"


def _tree(value: Any, path: Path, cipher: Cipher) -> Any:
    if isinstance(value, dict):
        return {key: _tree(item, (*path, key), cipher) for key, item in value.items()}
    if isinstance(value, list):
        items = (_tree(item, path, cipher) for item in value)
        return [item for item in items if not isinstance(item, Comment)]
    return cipher.value(value, path)


def _dotenv(text: str, keys: Keyring) -> str:
    lines = [line for line in text.split("\n") if line]
    fields = dict(line.split("=", 1) for line in lines if not line.startswith("#"))
    metadata = {key.removeprefix("sops_"): value for key, value in fields.items() if key.startswith("sops_")}
    plain = []
    with Cipher(metadata, keys) as cipher:
        for line in lines:
            if line.startswith("#"):
                plain.append("#" + cipher.comment(line[1:], [()]))
            elif not line.startswith("sops_"):
                key, stored = line.split("=", 1)
                value = cipher.value(stored.replace("\\n", "\n"), (key,))
                plain.append(f"{key}={value}")
    return "".join(line.replace("\n", "\\n") + "\n" for line in plain)


def _ini(text: str, keys: Keyring) -> str | None:
    entries = _ini_entries(text.rstrip() + "\n")
    metadata = {_bare(entry["key"]): _bare(entry["value"]) for at, entry in entries if at == "sops" and entry["key"]}
    if not is_metadata(metadata):
        return None
    sections = {(section,) for section, _ in entries}
    plain = []
    with Cipher(metadata, keys) as cipher:
        for section, entry in entries:
            if section == "sops":
                continue
            line = entry[0]
            if entry["comment"]:
                comment = re.sub(r"\n(?![;#])", "\n; ", cipher.comment(entry["comment"], sections))
                line = line.removesuffix(entry["comment"] + "\n") + comment + "\n"
            elif entry["key"]:
                value = cipher.value(_bare(entry["value"]), (section, _bare(entry["key"])))
                line = line.removesuffix(entry["value"] + "\n") + _ini_quoted(str(value)) + "\n"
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


def _bare(text: str) -> str:
    quoted = re.fullmatch(r'(?s)("""|`|"(?=[^"]*"\Z))(.*)\1', text.strip())
    return quoted[2] if quoted else text.strip()


def _ini_quoted(value: str) -> str:
    if "\n" in value or "`" in value:
        return f'"""{value}"""'
    if "#" in value or ";" in value:
        return f"`{value}`"
    return value if value == value.strip() else f'"{value}"'

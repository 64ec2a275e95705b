"""Decrypts SOPS documents in YAML.

The result is a template, so its spelling matters. Only the encrypted parts of the text are replaced, comments stay,
and a value gets escapes only if it needs them.
"""

import json
import math
import re
from base64 import b64decode, b64encode
from bisect import bisect
from collections.abc import Iterator

import yaml
from yaml import CollectionNode, MappingNode, Node, ScalarNode

from hooks.component.render.files import as_bytes
from hooks.component.render.sops import Keyring, stays_encrypted
from hooks.component.render.sops.cipher import Comment, DocumentCipher, KeyPath, Scalar, is_metadata

Edit = tuple[int, int, str]
"""Start and end of a part of the text, and what replaces it."""

_COMMENT = re.compile(r"(?<=#)ENC\[\S+,type:comment\]")
_NON_STRING = re.compile(r"null|true|false|-?(0|[1-9][0-9]*)(\.[0-9]+)?(e[-+][0-9]{1,3})?")
_NEEDS_NO_QUOTES = re.compile(r"(?i)(?!(y|n|yes|no|on|off|true|false|null)\Z)(?!.*(: | #))[a-z/$].*(?<![: ])")


def decrypt_yaml(text: str, keys: Keyring, literal: bool = False) -> str | None:
    """Returns the decrypted text, or None if there is nothing to decrypt. Raises ValueError if it is malformed.

    Each document has its own metadata, because a file may have been joined from several. With `literal`, a document
    with only `data` remains a document, and a time remains a time.
    """
    try:
        roots = [root for root in yaml.compose_all(text, yaml.BaseLoader) if isinstance(root, MappingNode)]
        documents = [yaml.BaseLoader("").construct_document(root) for root in roots]
    except yaml.YAMLError:
        raise ValueError("not YAML") from None
    edits: list[Edit] = []
    start = 0
    for root, document in zip(roots, documents, strict=True):
        if is_metadata(document.get("sops")) and not (keys.obeys_annotation and stays_encrypted(document)):
            cipher = DocumentCipher(document.pop("sops"), keys)
            is_envelope = len(roots) == 1 and list(document) == ["data"] and not literal
            if is_envelope and str(document["data"]).endswith(",type:str]"):
                return str(cipher.decrypt_value(document["data"], ("data",)))
            editor = _Editor(text, cipher, literal)
            edits += editor.edit_values(root, ())
            edits += editor.edit_comments(start, root.end_mark.index)
        start = root.end_mark.index
    if not edits:
        return None
    parts, position = [], 0
    for start, end, new in sorted(edits):
        if start >= position:
            parts += [text[position:start], new]
            position = end
    return "".join(parts) + text[position:]


class _Editor:
    def __init__(self, text: str, cipher: DocumentCipher, keeps_times: bool) -> None:
        self._keeps_times = keeps_times
        self._text = text
        self._cipher = cipher
        self._positions: list[tuple[int, KeyPath]] = [(0, ())]

    def edit_values(self, parent: CollectionNode, path: KeyPath) -> Iterator[Edit]:
        pairs = parent.value if isinstance(parent, MappingNode) else [(None, item) for item in parent.value]
        comments = 0
        for key, node in pairs:
            node_path = (*path, str(key.value)) if key else path
            start, end = node.start_mark.index, node.end_mark.index
            self._positions.append((start, node_path))
            if key and node_path == ("sops",):
                yield key.start_mark.index, end, ""
            elif isinstance(node, CollectionNode):
                yield from self.edit_values(node, node_path)
            elif (plain := self._cipher.decrypt_value(stored := read_scalar(node), node_path)) is not stored:
                indent = " " * (parent.start_mark.column + 2)
                if isinstance(plain, Comment) and key is None:
                    comments += 1
                    empty = f"\n{indent}[]" if comments == len(pairs) else ""
                    yield self._text.rindex("-", 0, start), end, f"#{plain}{empty}"
                elif self._keeps_times and str(stored).endswith(",type:time]"):
                    yield start, end, str(plain)
                else:
                    ends_line = not parent.flow_style and self._text.startswith("\n", end)
                    yield start, end, _write_scalar(plain, indent if ends_line else None)

    def edit_comments(self, start: int, end: int) -> Iterator[Edit]:
        """Yields the edits for comments. Call `edit_values` first: a comment has the key path of a nearby value."""
        for found in _COMMENT.finditer(self._text, start, end):
            after = bisect(self._positions, (found.start(), ()))
            paths = {path[:size] for _, path in self._positions[after - 1 : after + 1] for size in range(len(path) + 1)}
            yield found.start(), found.end(), self._cipher.decrypt_comment(found[0], paths)


def read_scalar(node: Node) -> Scalar:
    """Reads a scalar. SOPS writes each type in one spelling, and quotes texts that look like another type."""
    assert isinstance(node, ScalarNode)
    text: str = node.value
    if node.tag.endswith(":binary"):
        return b64decode(text).decode(errors="surrogateescape")
    if node.style:
        return text
    if text in {".inf", "-.inf", ".nan"}:
        return float(text.replace(".", ""))
    return json.loads(text) if _NON_STRING.fullmatch(text) else text


def _write_scalar(value: Scalar, indent: str | None) -> str:
    """Writes a scalar for a YAML 1.1 parser. Without `indent`, more text follows on the line."""
    if not isinstance(value, str):
        return yaml.safe_dump(value).partition("\n")[0]
    if re.search("[\udc80-\udcff]", value):
        return f"!!binary {b64encode(as_bytes(value)).decode()}"
    if value.isprintable():
        return value if indent and _NEEDS_NO_QUOTES.fullmatch(value) else "'" + value.replace("'", "''") + "'"
    lines = value.removesuffix("\n").split("\n")
    if indent and lines[-1].strip() and "".join(lines).replace("\t", "").isprintable():
        header = "|" + ("2" if value[0].isspace() else "") + ("" if value.endswith("\n") else "-")
        return "\n".join([header, *(line and indent + line for line in lines)])
    return yaml.safe_dump(str(value), default_style='"', width=math.inf).rstrip("\n")

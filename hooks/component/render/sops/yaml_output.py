"""Writes YAML with the indentation and the quotes that SOPS chooses, which are those of Go's library yaml.v3."""

import io
import re
from collections.abc import Iterator
from typing import NamedTuple

import yaml
from yaml import CollectionNode, MappingNode, Node, ScalarNode
from yaml.emitter import Emitter

_INDENT = 4
_UNPRINTABLE = "[^\t\n -~\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]"
_OTHER_TYPE = re.compile(
    r"""| ~ | null|Null|NULL | true|True|TRUE | false|False|FALSE | [yYnN] | yes|Yes|YES | no|No|NO
        | on|On|ON | off|Off|OFF | [-+]?\.(inf|Inf|INF) | \.(nan|NaN|NAN)
        | [-+]?0([xX][0-9a-fA-F_]+|[oO][0-7_]+|[bB][01_]+)
        | [-+]?(\.[0-9_]+|[0-9][0-9_]*(\.[0-9_]*)?)([eE][-+]?[0-9]{1,2})?
        | [-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\.[0-9_]*)?
        | \d{4}-\d\d?-\d\d?([Tt]\d\d?:\d\d?:\d\d?(\.\d+)?(Z|[-+]\d\d:\d\d)|[ ]\d\d?:\d\d?:\d\d?(\.\d+)?)?""",
    re.VERBOSE | re.ASCII,
)
"""The texts that need quotes, because a parser would read them as another type."""


class _Entry(NamedTuple):
    """A key or an item of a list, with its value if that is a scalar."""

    start: int
    end: int
    """Where the key or the scalar ends in the original text."""
    column: int
    """The indentation in the original text."""
    indent: int
    text: str


def rewrite_yaml(text: str) -> str:
    """Returns the same documents and comments in the layout of SOPS."""
    documents = []
    start = 0
    for root in yaml.compose_all(text, yaml.BaseLoader):
        entries = list(_list_entries(root, 0)) if _has_entries(root) else [_Entry(start, start, 0, 0, "{}")]
        documents.append("".join(line + "\n" for line in _add_comments(entries, text, start, root.end_mark.index)))
        start = root.end_mark.index
    return "---\n".join(documents)


def _has_entries(node: Node) -> bool:
    return isinstance(node, CollectionNode) and bool(node.value)


def _list_entries(parent: Node, indent: int) -> Iterator[_Entry]:
    column = parent.start_mark.column
    if isinstance(parent, MappingNode):
        inner = (indent // _INDENT + 1) * _INDENT
        for key, value in parent.value:
            head = _write_leaf(key, inner) + ":"
            if _has_entries(value):
                yield _Entry(key.start_mark.index, key.end_mark.index, column, indent, head)
                yield from _list_entries(value, inner)
            else:
                text = f"{head} {_write_leaf(value, inner)}"
                yield _Entry(key.start_mark.index, value.end_mark.index, column, indent, text)
        return
    for item in parent.value:
        if _has_entries(item):
            first, *others = _list_entries(item, indent + 2)
            yield first._replace(column=column, indent=indent, text=f"- {first.text}")
            yield from others
        else:
            text = f"- {_write_leaf(item, indent + 2)}"
            yield _Entry(item.start_mark.index, item.end_mark.index, column, indent, text)


def _add_comments(entries: list[_Entry], text: str, start: int, end: int) -> list[str]:
    """Returns the lines of the entries, with the comments that the original text has between them."""
    lines: list[str] = []
    for number, entry in enumerate([*entries, None]):
        for comment in re.compile("#.*").finditer(text, start, entry.start if entry else end):
            before = text[text.rfind("\n", 0, comment.start()) + 1 : comment.start()]
            if lines and before.strip(" -"):
                lines[-1] += f" {comment[0]}"
            elif entry and ("-" in before or len(before) <= entry.column):
                lines.append(" " * entry.indent + comment[0])
            else:  # it ends a mapping or a list
                enclosing = (earlier for earlier in reversed(entries[:number]) if earlier.column <= len(before))
                lines.append(" " * next(enclosing, entries[0]).indent + comment[0])
        if entry:
            lines.append(" " * entry.indent + entry.text)
            start = entry.end
    return lines


def _write_leaf(node: Node, indent: int) -> str:
    if not isinstance(node, ScalarNode):
        return "{}" if isinstance(node, MappingNode) else "[]"
    text: str = node.value
    if node.tag.endswith(":binary"):
        return f"!!binary {text}"
    if not node.style:
        return text or "null"
    if re.search(_UNPRINTABLE, text) or _OTHER_TYPE.fullmatch(text):
        return _in_double_quotes(text)
    if "\n" in text:
        return _in_double_quotes(text) if re.search(r" (\n|\Z)", text) else _as_block(text, indent)
    if "\t" in text:
        return _in_double_quotes(text)
    if Emitter(io.StringIO(), allow_unicode=True).analyze_scalar(text).allow_block_plain:
        return text
    return "'" + text.replace("'", "''") + "'"


def _as_block(text: str, indent: int) -> str:
    header = f"|{_INDENT}" if text[0] in " \n" else "|"
    if not text.endswith("\n"):
        header += "-"
    elif text == "\n" or text.endswith("\n\n"):
        header += "+"
    lines = text.removesuffix("\n").split("\n")
    return "\n".join([header, *(line and " " * indent + line for line in lines)])


def _in_double_quotes(text: str) -> str:
    def escape(found: re.Match[str]) -> str:
        code = ord(found[0])
        if found[0] in Emitter.ESCAPE_REPLACEMENTS:
            return "\\" + Emitter.ESCAPE_REPLACEMENTS[found[0]]
        if code <= 0xFF:
            return f"\\x{code:02X}"
        return f"\\u{code:04X}" if code <= 0xFFFF else f"\\U{code:08X}"

    return '"' + re.sub(rf'{_UNPRINTABLE}|["\\\t\n]', escape, text) + '"'

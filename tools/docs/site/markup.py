"""Adapts lists, tables and commands, which are written for GitHub, to MkDocs and to phones."""

from __future__ import annotations

import re
import shlex
from html import escape, unescape
from itertools import cycle

_BLOCK_OR_ITEM = re.compile(r"^(```+)(?s:.*?)^\1|^(?P<mark>- |\d+\. ).*(?:\n+  .*)+", re.MULTILINE)


def indent_lists(markdown: str) -> str:
    """Indents the later lines of list items by four spaces, and ends long items with a blank line, for MkDocs."""

    def indent(match: re.Match[str]) -> str:
        if not match["mark"]:
            return match[0]
        return match[0].replace("\n" + " " * len(match["mark"]), "\n    ") + ("\n" if "\n\n" in match[0] else "")

    return _BLOCK_OR_ITEM.sub(indent, markdown)


def label_cells(html: str) -> str:
    """Gives each cell the title of its column, for site.css. Unescapes `|` in code, as GitHub does."""

    def label(table: re.Match[str]) -> str:
        titles = cycle(re.sub("<.*?>", "", title) for title in re.findall(r"<th\b.*?</th>", table[0]))
        return re.sub("<td", lambda _: f'<td data-title="{escape(unescape(next(titles)))}"', table[0]).replace(
            "\\|", "|"
        )

    return re.sub("<table>.*?</table>", label, html, flags=re.DOTALL)


def mark_copyable_commands(html: str) -> str:
    """Makes the copy button of a block with prompts copy only the commands, without prompts and output."""

    def mark(block: re.Match[str]) -> str:
        commands = _extract_commands(unescape(re.sub("<.*?>", "", block[0])))
        return block[0].replace("<code", f'<code data-copy="{escape(commands)}"', 1) if commands else block[0]

    return re.sub(r"<pre\b.*?</pre>", mark, html, flags=re.DOTALL)


def _extract_commands(text: str) -> str:
    commands: list[str] = []
    for line in text.splitlines():
        if commands and _is_incomplete(commands[-1]):
            commands[-1] += f"\n{line}"
        elif line.startswith("$ "):
            commands.append(line[2:])
    return "\n".join(commands)


def _is_incomplete(command: str) -> bool:
    if heredoc := re.search(r"<<-?\s*['\"]?(\w+)", command):
        return not command.endswith(f"\n{heredoc[1]}")
    try:
        shlex.split(command, comments=True)
    except ValueError:  # an open quote, or a backslash at the end
        return True
    return command.endswith(("|", "&&"))

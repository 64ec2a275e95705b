"""Finds the text and the anchors of a Markdown page."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

from tools.docs.contents import heading_anchor

BLOCK = re.compile(r"^( *)```.*?^\1```$", re.DOTALL | re.MULTILINE)


@cache
def prose(path: Path) -> str:
    """Returns the page without its code blocks, in which a `#` starts no heading."""
    return BLOCK.sub("", path.read_text())


def anchors(text: str) -> set[str]:
    """Returns the anchors that GitHub gives the headings of a page."""
    repeats: dict[str, int] = {}
    for title in re.findall(r"^#+ (.+)$", text, re.MULTILINE):
        anchor = heading_anchor(title)
        repeats[anchor] = repeats.get(anchor, -1) + 1
    return {f"{anchor}-{n}" if n else anchor for anchor, count in repeats.items() for n in range(count + 1)}

"""Collects the pages of the site: those in docs/, and one for each other file or folder that they link to.

Links are written for readers of the repository. This module rewrites them for the site. The site is for users, so a
link to a page for contributors becomes the path of that page.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

HOME = "README.md"
"""The README of the repository is the home page of the site."""
_FOR_CONTRIBUTORS = (
    "docs/architecture.md",
    "docs/background/",
    "docs/contributing/",
    "CONTRIBUTING.md",
    "RELEASING.md",
    "TESTING.md",
    "benchmarks/",
    "comparisons/",
    "tests/",
)
_CODE_OR_LINK = re.compile(
    r"(`+).*?\1|\[(?P<text>(?:`[^`]*`|[^][`])*)\]\((?P<target>[^)\s#:]+)(?P<anchor>#[^)\s]*)?\)", re.DOTALL
)
_FIRST_COMMENT = re.compile(r"\A<!--.*?-->\s*", re.DOTALL)


def is_for_contributors(path: str) -> bool:
    """Whether the site leaves out the file with this path in the repository."""
    return path.startswith(_FOR_CONTRIBUTORS)


def collect_pages(root: Path) -> dict[str, str]:
    """Returns the Markdown of all pages by their names in the site."""
    pages: dict[str, str] = {}
    queue = [path for path in (root / "docs").rglob("*.md") if not is_for_contributors(str(path.relative_to(root)))]
    while queue:
        path = queue.pop()
        name = _page_name(root, path)
        if name.endswith(".md") and name not in pages:
            pages[name], targets = _rewrite_links(root, path)
            queue += targets
    return pages


def _page_name(root: Path, path: Path) -> str:
    if path == root / HOME:
        return HOME
    in_docs = path.is_relative_to(root / "docs")
    name = str(path.relative_to(root / "docs") if in_docs else "repository" / path.relative_to(root))
    if path.is_dir():
        return f"{name}/README.md"
    return name if path.suffix in (".md", ".svg", ".png") else f"{name}.md"


def _to_markdown(root: Path, path: Path) -> str:
    if path.suffix == ".md":
        return _FIRST_COMMENT.sub("", path.read_text("utf-8"))  # MkDocs finds a title only in the first line
    head = f"---\nsearch: {{exclude: true}}\n---\n# `{path.relative_to(root)}`\n\n"
    if path.is_file():
        return f"{head}`````{path.suffix[1:]}\n{path.read_text('utf-8')}\n`````\n"
    names = sorted(child.name for child in path.iterdir() if child.name != "__pycache__")
    lines = [f"- [{name}]({name})\n" if name.endswith((".md", ".yaml")) else f"- `{name}`\n" for name in names]
    return f"{head}This folder of the repository contains:\n\n{''.join(lines)}"


def _rewrite_links(root: Path, path: Path) -> tuple[str, list[Path]]:
    """Returns a page and what it links to. A broken link is left as it is, and MkDocs reports it."""
    targets = []

    def rewrite(match: re.Match[str]) -> str:
        if not match["target"]:
            return match[0]
        target = ((path if path.is_dir() else path.parent) / match["target"]).resolve()
        if not (target.exists() and target.is_relative_to(root)):
            return match[0]
        if is_for_contributors(in_repository := str(target.relative_to(root))):
            return f"{match['text']} (`{in_repository}` in the repository)"
        targets.append(target / "README.md" if (target / "README.md").exists() else target)
        relative = os.path.relpath(_page_name(root, targets[-1]), Path(_page_name(root, path)).parent)
        return f"[{match['text']}]({relative}{match['anchor'] or ''})"

    return _CODE_OR_LINK.sub(rewrite, _to_markdown(root, path)), targets


def find_external_urls(html: str) -> list[str]:
    """Returns what a page would load from other hosts."""
    return re.findall(r"""<(?!a\s)\w+[^<>]*\s(?:src|href)=["']?((?:https?:)?//[^"'\s>]+)""", html)

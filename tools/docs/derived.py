"""Writes the pictures in both languages. `make generate` runs it."""

from __future__ import annotations

from functools import cache
from pathlib import Path

import yaml

from tools.docs.pictures import pictures

DOCS = Path(__file__).parents[2] / "docs"


@cache
def _phrases() -> dict[str, str]:
    return dict(yaml.safe_load(Path(__file__).with_name("italian.yaml").read_text("utf-8")))


def italian(phrase: str) -> str:
    if phrase not in _phrases():
        raise LookupError(f"{phrase!r} has no translation. Add it to tools/docs/italian.yaml and run `make generate`")
    return _phrases()[phrase]


def files() -> dict[str, str]:
    """Returns the contents by their paths below docs/."""
    return pictures() | {f"it/{name}": text for name, text in pictures(italian).items()}


def write() -> None:
    for name, text in files().items():
        (DOCS / name).write_text(text, "utf-8")


if __name__ == "__main__":
    write()

"""Writes the pictures, the list of all pages, and the reference pages that follow from the code.

`make generate` runs it.
"""

from __future__ import annotations

from pathlib import Path

from tools.docs import commands, component_spec, contents, flux_fields, kept_fields
from tools.docs.pictures import architecture, cascade, component, draw_pictures, life

DOCS = Path(__file__).parents[2] / "docs"


def generate_files() -> dict[str, str]:
    """Returns the contents by their paths below docs/."""
    pictures = draw_pictures(architecture, cascade, component, life)
    pages = {flux_fields.PATH: flux_fields.flux_guide_page(DOCS), kept_fields.PATH: kept_fields.kept_fields_page()}
    pages |= commands.command_pages(DOCS)
    pages[component_spec.PATH] = component_spec.spec_page(DOCS)
    pages[contents.PATH] = contents.contents_page(DOCS, pages)
    return pictures | pages


def write_files() -> None:
    for name, text in generate_files().items():
        (DOCS / name).write_text(text, "utf-8")


if __name__ == "__main__":
    write_files()

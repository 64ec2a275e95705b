"""Generates the end of the guide for users of Flux, which lists Flux's fields, from the table that `import` follows."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from hooks.component.importing.fields import OF_BOTH, OF_HELM_RELEASE, OF_KUSTOMIZATION, FluxField
from hooks.manifests.pages import markdown_table

PATH = "apps/from-flux.md"
_START = "<!-- Generated-below from hooks/component/importing/fields.py -->\n"


def flux_guide_page(docs: Path) -> str:
    """Returns the guide with its written text, followed by the current tables."""
    written, _ = (docs / PATH).read_text("utf-8").split(_START)
    sections = {"Both kinds": OF_BOTH, "Kustomization": OF_KUSTOMIZATION, "HelmRelease": OF_HELM_RELEASE}
    titles = ["Flux", "Component", "Remark"]
    tables = (f"\n### {title}\n\n{markdown_table(titles, map(_row, rows))}" for title, rows in sections.items())
    return written + _START + "".join(tables)


def _row(row: FluxField) -> list[str]:
    becomes = _as_code(row.becomes.split()) or ("none; **blocks**" if row.blocks else "none")
    return [_as_code(row.names), becomes, row.remark]


def _as_code(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)

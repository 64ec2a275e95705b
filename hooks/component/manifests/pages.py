"""Generates the reference pages of the kinds, in Markdown. Called by `files`."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from hooks.component.model.names import API_VERSION
from hooks.manifests import Served
from hooks.manifests.pages import (
    COLUMN_TITLES,
    STATUS_TITLES,
    column_rows,
    fields,
    kind_page,
    meaning,
    status_rows,
    table,
    type_of,
)

_FACTS = {
    "Component": "Its source can be a [Blueprint](blueprint.md).",
    "Blueprint": "[Components](component.md) use it as their source. It is deleted only when none of them uses it.",
    "BlueprintVersion": "It belongs to a [Blueprint](blueprint.md). Do not create or change such objects.",
}


def pages(banner: str, kinds: Sequence[Served]) -> dict[str, str]:
    """Returns the page of each kind and the page that lists them, by file name."""
    written = {f"{kind.names['singular']}.md": _page(banner, kind) for kind in kinds}
    return {**written, "README.md": _index(banner, kinds)}


def _index(banner: str, kinds: Sequence[Served]) -> str:
    rows = ([_link(kind), f"`{kind.names['plural']}`", kind.spec["description"]] for kind in kinds)
    text = f"All kinds are namespaced and belong to `{API_VERSION}`."
    head = f"<!-- {banner} -->\n# The kinds of the Component operator"
    return f"{head}\n\n{text}\n\n{table(['Kind', 'Plural', 'Description'], rows)}"


def _page(banner: str, kind: Served) -> str:
    sections = {"Spec": table(["Field", "Type", "Required", "Description"], _spec_rows(kind))}
    if kind.status is not None:
        sections["Status"] = table(STATUS_TITLES, status_rows(kind))
    sections["Columns"] = table(COLUMN_TITLES, column_rows(kind))
    return kind_page(banner, API_VERSION, kind, _FACTS[kind.names["kind"]], sections)


def _spec_rows(kind: Served) -> Iterable[list[str]]:
    for path, node, required in fields(kind.spec):
        yield [f"`{path}`", type_of(node), "yes" if required else "no", meaning(node)]


def _link(kind: Served) -> str:
    return f"[{kind.names['kind']}]({kind.names['singular']}.md)"

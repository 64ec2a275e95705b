"""Generates the reference pages of the kinds, in Markdown. Called by `files`."""

from collections.abc import Iterable, Sequence

from hooks.component.model.names import API_VERSION
from hooks.manifests import ServedKind
from hooks.manifests.pages import (
    COLUMN_TITLES,
    STATUS_TITLES,
    column_rows,
    describe_field,
    describe_type,
    iter_fields,
    kind_page,
    markdown_table,
    status_rows,
)

_INTRODUCTIONS = {
    "Component": "Its source can be a [Blueprint](blueprint.md).",
    "Blueprint": "[Components](component.md) use it as their source. It is deleted only when none of them uses it.",
    "BlueprintVersion": "It belongs to a [Blueprint](blueprint.md). Do not create or change such objects.",
}


def generate_pages(banner: str, kinds: Sequence[ServedKind]) -> dict[str, str]:
    """Returns the page of each kind and the page that lists them, by file name."""
    by_name = {f"{kind.names['singular']}.md": _page_of(banner, kind) for kind in kinds}
    return {**by_name, "README.md": _index_page(banner, kinds)}


def _index_page(banner: str, kinds: Sequence[ServedKind]) -> str:
    rows = ([_link(kind), f"`{kind.names['plural']}`", kind.spec["description"]] for kind in kinds)
    text = f"All kinds are namespaced and belong to `{API_VERSION}`."
    head = f"<!-- {banner} -->\n# The kinds of the Component operator"
    return f"{head}\n\n{text}\n\n{markdown_table(['Kind', 'Plural', 'Description'], rows)}"


def _page_of(banner: str, kind: ServedKind) -> str:
    sections = {"Spec": markdown_table(["Field", "Type", "Required", "Description"], _spec_rows(kind))}
    if kind.status is not None:
        sections["Status"] = markdown_table(STATUS_TITLES, status_rows(kind))
    sections["Columns"] = markdown_table(COLUMN_TITLES, column_rows(kind))
    return kind_page(banner, API_VERSION, kind, _INTRODUCTIONS[kind.names["kind"]], sections)


def _spec_rows(kind: ServedKind) -> Iterable[list[str]]:
    for path, node, required in iter_fields(kind.spec):
        yield [f"`{path}`", describe_type(node), "yes" if required else "no", describe_field(node)]


def _link(kind: ServedKind) -> str:
    return f"[{kind.names['kind']}]({kind.names['singular']}.md)"

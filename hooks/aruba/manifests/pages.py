"""Generates the reference pages of the kinds, in Markdown. Called by `files`."""

import json
import re
from collections import Counter
from collections.abc import Iterable

from hooks.aruba.manifests.cel_rules import mutability_of
from hooks.aruba.manifests.crd import describe_kind, spec_schema
from hooks.aruba.manifests.samples import samples, shorten_references
from hooks.aruba.manifests.text import BANNER
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION
from hooks.manifests import pages
from hooks.manifests.pages import join_words, markdown_table, short_names
from hooks.manifests.schema import Schema, is_required_at, node_at

_SPEC_TITLES = ["Field", "Type", "Default", "Required", "Can it change?", "Description"]
_TITLES = {"Spec": _SPEC_TITLES, "Status": pages.STATUS_TITLES, "Columns": pages.COLUMN_TITLES}
_COMMON_INTRO = (
    f"All [kinds](README.md) are namespaced and belong to `{API_VERSION}`. `kubectl get aruba` lists the objects of all"
    " kinds. The name of a resource in the cloud has 4 to 50 letters, digits and hyphens. All kinds take the same"
    " [annotations](../annotations.md).\n\n"
    "The status has the ID behind each reference, such as `vpcID` for `spec.vpcReference`. If the spec omits a"
    " reference that follows from another, the status has that reference too.\n\n"
    "If a row leaves a kind out, that kind lacks the field or describes it on its own page."
)
_INDEX_INTRO = (
    "The page of a kind has its own fields. [What the kinds share](common.md) has the others. A"
    " [group](../../how-to/install.md#groups-of-kinds) is off until you enable it.\n\n"
    "**No kind has run against the live cloud.** *OpenAPI* means Aruba's published files. *Clients* are its Go SDK and"
    " its Terraform provider, whose code we read. *Reports* are"
    " [what others saw in the live cloud](../../background/aruba-api.md#14-reports-from-the-live-cloud)."
    " [`probe`](../commands.md#probe) can try each kind with your account."
)
_UNSUPPORTED_TYPES = """## Types that are left out

Aruba's Terraform and Crossplane providers lack them too. The reasons are from the OpenAPI files and from reports.

| Type | Why |
|---|---|
| backup policy, assignment | The deletion of an assignment never ended, and a policy is useless without one |
| backup of a KaaS | The API cannot restore it, and the only reported one failed |
| folder | The create returns no ID, and a Project is the top of our tree |
| image | The only reported one never became ready, and could not be deleted |
| alert rule | Its values are undocumented, and its collection returned 404 |
| bare metal | The API cannot delete it |
| VPS | The create returns no body, and no client has it |
| load balancer, alert, metric, audit event | The API can only read them |
"""

Row = tuple[str, ...]
Tables = dict[str, list[Row]]
"""The rows below each heading."""


def kind_pages(catalog: Catalog) -> dict[str, str]:
    """Returns the page of each kind, that of the rows that most kinds share, and the list of kinds, by file name."""
    tables = {str(kind): _tables(kind) for kind in catalog}
    common = {title: _common_rows([item[title] for item in tables.values()]) for title in _TITLES}
    own = {f"{kind.names.singular}.md": _kind_page(catalog, kind, tables[str(kind)], common) for kind in catalog}
    return {**own, "common.md": _common_page(tables, common), "README.md": _index_page(catalog)}


def _tables(kind: Kind) -> Tables:
    crd = describe_kind(kind)
    implied = _reference_status_fields(kind)
    status = (row for row in pages.status_rows(crd) if re.sub(r"\..*`", "`", row[0]) not in implied)
    rows = {"Spec": _spec_rows(kind), "Status": status, "Columns": pages.column_rows(crd)}
    return {title: [tuple(row) for row in rows[title]] for title in _TITLES}


def _reference_status_fields(kind: Kind) -> list[str]:
    """Returns the status fields that the common page explains once for all references."""
    ids = [field.id_field for field in kind.references if not field.seed]
    return [f"`{name}`" for name in (*ids, *(field.name for field in kind.references if field.inherited))]


def _common_rows(tables: list[list[Row]]) -> list[Row]:
    """Returns the rows that are the same for more than half of the kinds. An inner field stays with its outer one."""
    counts = Counter(row for rows in tables for row in rows)
    frequent = [row for row, count in counts.items() if 2 * count > len(tables)]
    own = {row[0] for row in counts} - {row[0] for row in frequent}
    return [row for row in frequent if re.sub(r"[.\[].*`", "`", row[0]) not in own]


def _index_page(catalog: Catalog) -> str:
    rows = (
        [_link(k), short_names(describe_kind(k)), k.group, _owner_link(k), _kind_description(k), k.evidence]
        for k in catalog
    )
    kinds = markdown_table(["Kind", "Short names", "Group", "Owner", "Description", "Known from"], rows)
    return f"<!-- {BANNER} -->\n# The kinds\n\n{_INDEX_INTRO}\n\n{kinds}\n{_UNSUPPORTED_TYPES}"


def _common_page(tables: dict[str, Tables], common: Tables) -> str:
    parts = [f"<!-- {BANNER} -->\n# What the kinds share\n\n{_COMMON_INTRO}\n"]
    for title, rows in common.items():
        lines = ([*row, _all_but([kind for kind, own in tables.items() if row not in own[title]])] for row in rows)
        parts.append(f"## {title}\n\n{markdown_table([*_TITLES[title], 'Kinds'], lines)}")
    return "\n".join(parts)


def _all_but(kinds: list[str]) -> str:
    return f"all but {join_words(kinds)}" if kinds else "all"


def _kind_page(catalog: Catalog, kind: Kind, tables: Tables, common: Tables) -> str:
    sections = {title: _section(title, rows, common[title]) for title, rows in tables.items()}
    if implied := _reference_status_fields(kind):
        sections["Status"] = f"{sections['Status'].rstrip()}\n\nFrom its references: {', '.join(implied)}."
    full = samples(kind)["full"]
    served = describe_kind(kind)._replace(samples={"full": full | {"spec": shorten_references(kind, full["spec"])}})
    return pages.kind_page(BANNER, API_VERSION, served, _describe_relations(catalog, kind), sections)


def _section(title: str, rows: list[Row], common: list[Row]) -> str:
    """Returns a link to the common rows, and the table of the others."""
    own = [list(row) for row in rows if row not in common]
    if len(own) == len(rows):
        return markdown_table(_TITLES[title], own)
    text = f"It has the [common {'columns' if title == 'Columns' else 'fields'}](common.md#{title.lower()})"
    if title == "Spec":  # the author of a manifest needs every name
        text += f" {join_words([row[0] for row in rows if row in common])}"
    return f"{text}, and these:\n\n{markdown_table(_TITLES[title], own)}" if own else f"{text}."


def _describe_relations(catalog: Catalog, kind: Kind) -> str:
    enable = f"It needs the [group](../../how-to/install.md#groups-of-kinds) `{kind.group}`."
    sentences = [enable] if kind.group else []
    if kind.owner is not None:
        sentences.append(f"It is deleted with its owner, the {_owner_link(kind)} in `spec.{kind.owner.name}`.")
    children = (catalog.children(kind), f"Deleting a {kind} also deletes its")
    for others, text in (children, (catalog.users(kind), "It is used by")):
        if others:
            sentences.append(f"{text} {join_words([_link(other) for other in others])} objects.")
    sentences.append(f"API path: `{kind.collection.path}`.")
    if kind.patience:
        minutes = kind.patience.total_seconds() / 60
        sentences.append(f"The cloud may work on it for {minutes:.0f} minutes before the timeout starts.")
    if kind.overwrites:
        sentences.append("It [runs at most once](../../how-to/manifests.md#overwrite-a-volume-with-a-backup).")
    elif not kind.recreate:
        where = " on this very object" if kind.needs_own_consent else ""
        consent = f"`on-external-delete: recreate`{where}"
        sentences.append(f"A lost resource is reported, and created again only with {consent}.")
    return " ".join(sentences)


def _spec_rows(kind: Kind) -> Iterable[list[str]]:
    schema = spec_schema(kind)
    for field in kind.fields:
        node = node_at(schema, field.name)
        default = f"`{json.dumps(node['default'])}`" if "default" in node else ""
        required = "yes" if is_required_at(schema, field.name) else "no"
        mutability = mutability_of(kind, field)
        name = f"`{field.name}`"
        yield [name, _describe_type(node, field), default, required, mutability, _describe_field(node, field)]
        for part in field.parts:
            inner = node_at(node["items"], part.name)
            required = "yes" if is_required_at(node["items"], part.name) else "no"
            name = f"`{field.name}[].{part.name}`"
            yield [name, _describe_type(inner, part), "", required, mutability, _describe_field(inner, part)]


def _describe_type(node: Schema, field: FieldSpec) -> str:
    if field.to is not None:
        to = f"[{field.to.kind}]({field.to.kind.lower()}.md)"
        return f"references to {to}" if field.many else f"reference to {to}"
    return pages.describe_type(node)


def _describe_field(node: Schema, field: FieldSpec) -> str:
    ignored = f" Not compared with the cloud: {field.ignored.why}." if field.ignored is not None else ""
    return pages.describe_field(node) + ignored


def _kind_description(kind: Kind) -> str:
    return str(spec_schema(kind)["description"])


def _owner_link(kind: Kind) -> str:
    if kind.owner is None or kind.owner.to is None:
        return ""
    return f"[{kind.owner.to.kind}]({kind.owner.to.kind.lower()}.md)"


def _link(kind: Kind) -> str:
    return f"[{kind}]({kind.names.singular}.md)"

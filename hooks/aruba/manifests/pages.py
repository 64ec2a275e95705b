"""Generates the reference pages of the kinds, in Markdown. Called by `files`."""

import json
import re
from collections import Counter
from collections.abc import Iterable

from hooks.aruba.manifests.cel_rules import Mutability, mutability_of
from hooks.aruba.manifests.crd import describe_kind, schedule_kind, spec_schema
from hooks.aruba.manifests.page_guidance import example_of, link_field
from hooks.aruba.manifests.page_notes import notes_of
from hooks.aruba.manifests.samples import samples, shorten_references
from hooks.aruba.manifests.schedule import schedule_page
from hooks.aruba.manifests.text import BANNER
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.schedules.model import SCHEDULE
from hooks.manifests import pages
from hooks.manifests.pages import describe_columns, markdown_table
from hooks.manifests.schema import Schema, is_required_at, node_at

_SPEC_TITLES = ["Field", "Type", "Can it change?", "Description"]
_REPLACES_SERVER = "[replaces the server](../../cloud/servers.md#how-a-server-is-replaced)"
_MUTABILITY_LEGEND = {
    Mutability.BOUND: "The field is [immutable](../manifests.md#immutable-fields) once the cloud resource exists.",
    Mutability.RENAMES: (
        "Once the cloud resource exists, you can change the reference only to follow [a "
        "rename](../../cloud/rename.md) of the referenced object."
    ),
    Mutability.GROWS: "Once the resource exists, the value can only increase.",
    Mutability.REPLACES: "A change [replaces](../manifests.md#immutable-fields) the cloud resource.",
    Mutability.RESIZES: f"With `resizePolicy: Replace`, a change {_REPLACES_SERVER}.",
    Mutability.REBUILDS: f"With `rebuildPolicy: Replace`, a change {_REPLACES_SERVER}.",
    Mutability.SEEDS: "The field can change, but has no effect once the resource exists.",
}
_COMMON_INTRO = (
    f"All [kinds](README.md) are namespaced and belong to `{API_VERSION}`. `kubectl get aruba` lists the objects of all"
    " kinds. All kinds take the same"
    " [annotations](../annotations.md). Most objects have an *owner* that contains them, as a VPC contains a Subnet."
    " The page of each kind marks the reference to the owner. Deleting the owner also deletes the object.\n\n"
    "The [samples](../../reference/manifests.md#samples) in `docs/reference/samples` also show optional fields."
)
_SPEC_INTRO = (
    "A field is optional unless it is marked as required. A field whose type is a kind is a reference to an object of"
    " that kind. The column *Can it change?* says yes, no, or one of these:"
)
_BELONGS_TO = re.compile(r"^The \w+ that this [\w ]+ belongs to\. ?")
"""A sentence that the common page has for `projectReference`, and that the mark of an owner replaces."""
_STATUS_INTRO = (
    "The status also has the ID behind each reference, such as `vpcID` for `spec.vpcReference`. It also shows the"
    " references that the operator has inferred. For example, if a Subnet names only its VPC, `status.projectReference`"
    " names the Project of that VPC."
)
_COMMON_SPEC_INTRO = (
    "Not every kind has all of these fields. The page of each kind lists the fields that apply. A kind's "
    "`projectReference` names the Project that the resource belongs to."
)
_RECORDS = (
    "refusedSince",
    "missingSince",
    "readFailure",
    "remainingCopies",
    "conflict",
    "lastChange",
    "waitingChanges",
    "appliedSpec",
    "edits",
    "boundReferences",
    "account",
    "namesakes",
    "connection",
    "seenSecret",
    "sentSecret",
    "secretDigest",
    "pendingSecret",
    "nodePoolsMade",
)
"""Status fields that only the operator reads. The common page names them, and the CRDs describe them."""
_INDEX_INTRO = (
    "Each page describes the fields of one kind, except for the [common fields](common.md). If the table names a group"
    " for a kind, you must first [enable that group](../../operate/install.md#enable-more-kinds). One more kind,"
    " [BackupSchedule](backupschedule.md), has no cloud resource, but creates other objects.\n\n"
    "**No kind has run against the live cloud.** The last column says where our knowledge of each kind comes from."
    " *OpenAPI* means Aruba's published files. *Clients* are Aruba's Go SDK and"
    " Terraform provider, whose code we read. *Reports* are"
    " [what others saw in the live cloud](../../background/aruba-api.md#14-reports-from-the-live-cloud)."
    " [`probe`](../commands/probe.md) can try each kind with your account."
)
_UNSUPPORTED_TYPES = """## Types that are left out

The operator has no kind for the following types of cloud resource.
Aruba's Terraform and Crossplane providers lack them too. The reasons are from the OpenAPI files and from reports.

| Type | Why |
|---|---|
| backup policy, assignment | A policy needs an assignment, and a reported deletion of an assignment never finished |
| backup of a KaaS | The published API has no request to restore such a backup, and the only reported backup failed |
| folder | Creating one returns no ID, and a Project is the operator's top-level kind |
| image | In the only report, the image never became ready and could not be deleted |
| alert rule | Its values are undocumented, and the API path for alert rules returned 404 |
| bare metal | The published API has no request to delete it |
| VPS | Creating one returns no body, and no client supports it |
| load balancer, alert, metric, audit event | The published API only reads them |
"""

Row = tuple[str, ...]
Tables = dict[str, list[Row]]
"""The rows below each heading."""


def kind_pages(catalog: Catalog) -> dict[str, str]:
    """Returns the page of each kind, that of the rows that most kinds share, and the list of kinds, by file name."""
    tables = {str(kind): _tables(kind) for kind in catalog}
    common = {title: _common_rows([item[title] for item in tables.values()]) for title in ("Spec", "Status", "Columns")}
    own = {f"{kind.names.singular}.md": _kind_page(catalog, kind, tables[str(kind)], common) for kind in catalog}
    own[f"{SCHEDULE.singular}.md"] = schedule_page(schedule_kind())
    return {**own, "common.md": _common_page(common), "README.md": _index_page(catalog)}


def _tables(kind: Kind) -> Tables:
    crd = describe_kind(kind)
    omitted = {*_reference_status_fields(kind), *_RECORDS}
    return {
        "Spec": [*map(tuple, _spec_rows(kind))],
        "Status": [tuple(row) for row in pages.status_rows(crd) if _outer_field(row[0]) not in omitted],
        "Columns": [*map(tuple, pages.column_rows(crd))],
    }


def _outer_field(cell: str) -> str:
    return re.split(r"[.\[]", cell.strip("`"))[0]


def _reference_status_fields(kind: Kind) -> list[str]:
    """Returns the status fields that the common page explains once for all references."""
    ids = [field.id_field for field in kind.references if not field.seed]
    return [*ids, *(field.name for field in kind.references if field.inherited)]


def _common_rows(tables: list[list[Row]]) -> list[Row]:
    """Returns the rows that are the same for more than half of the kinds. An inner field stays with its outer one."""
    counts = Counter(row for rows in tables for row in rows)
    frequent = [row for row, count in counts.items() if 2 * count > len(tables)]
    own = {row[0] for row in counts} - {row[0] for row in frequent}
    return [row for row in frequent if f"`{_outer_field(row[0])}`" not in own]


def _index_page(catalog: Catalog) -> str:
    rows = ([_link(kind), kind.group, _summary(kind), kind.evidence] for kind in catalog)
    kinds = markdown_table(["Kind", "Group", "Description", "Known from"], rows)
    return f"<!-- {BANNER} -->\n# The kinds\n\n{_INDEX_INTRO}\n\n{kinds}\n{_UNSUPPORTED_TYPES}"


def _common_page(common: Tables) -> str:
    legend = markdown_table(["Value", "Meaning"], _MUTABILITY_LEGEND.items())
    records = f"{pages.describe_records(_RECORDS)} `kubectl explain` describes them."
    sections = {
        "Reading the tables": f"{_SPEC_INTRO}\n\n{legend}",
        "Spec": f"{_COMMON_SPEC_INTRO}\n\n{_spec_table('', common['Spec'])}",
        "Status": f"{markdown_table(pages.STATUS_TITLES, common['Status'])}\n{_STATUS_INTRO}\n\n{records}\n",
        "Columns": f"`kubectl get` shows {describe_columns(common['Columns'])}.\n",
    }
    parts = (f"## {title}\n\n{text}" for title, text in sections.items())
    return "\n".join([f"<!-- {BANNER} -->\n# Common fields\n\n{_COMMON_INTRO}\n", *parts])


def _kind_page(catalog: Catalog, kind: Kind, tables: Tables, common: Tables) -> str:
    own = {title: [row for row in rows if row not in common[title]] for title, rows in tables.items()}
    own["Spec"] = [_without_common_text(row, common["Spec"]) for row in own["Spec"]]
    shared = [row[0] for row in tables["Spec"] if row in common["Spec"]]
    spec = f"[Common fields](common.md#spec): {', '.join(shared)}.\n\n{_spec_table(str(kind), own['Spec'])}"
    sections = {
        "Example": _example_section(kind),
        "Details": _describe_relations(catalog, kind),
        "Spec": spec,
        **notes_of(str(kind)),
        "Status": _status_section(kind, own),
    }
    return pages.kind_page(BANNER, API_VERSION, describe_kind(kind), sections)


def _example_section(kind: Kind) -> str:
    example, minimal, full = example_of(kind), samples(kind)["minimal"], samples(kind)["full"]
    spec = minimal["spec"] | {name: full["spec"][name] for name in example.optional_fields}
    return pages.example_section(minimal | {"spec": shorten_references(kind, spec)}, example.name, example.explanation)


def _spec_table(kind: str, rows: list[Row]) -> str:
    """Returns the table of a spec, in which fields link to their behaviour, and restrictions to the legend."""
    legend = dict.fromkeys(map(str, _MUTABILITY_LEGEND), "common.md#reading-the-tables")
    linked = (
        [link_field(kind, field.strip("`")), type_name, pages.link(mutability, legend.get(mutability)), description]
        for field, type_name, mutability, description in rows
    )
    return markdown_table(_SPEC_TITLES, linked)


def _without_common_text(row: Row, common: list[Row]) -> Row:
    """Returns the row with a link in place of a description that the common page has too."""
    is_repeated = any((other[0], other[-1]) == (row[0], row[-1]) for other in common)
    return (*row[:-1], "See [common fields](common.md#spec).") if is_repeated else row


def _status_section(kind: Kind, own: Tables) -> str:
    """Returns a link to the shared status fields, and the kind's own fields and columns."""
    parts = ["[Common fields](common.md#status)."]
    if implied := _reference_status_fields(kind):
        names = ", ".join(f"`{name}`" for name in implied)
        parts[0] += f" The operator also derives these fields from the references: {names}."
    if own["Status"]:
        parts.append(markdown_table(pages.STATUS_TITLES, own["Status"]).rstrip())
    if own["Columns"]:
        parts.append(f"Additional [columns](common.md#columns): {describe_columns(own['Columns'])}.")
    return "\n\n".join(parts)


def _describe_relations(catalog: Catalog, kind: Kind) -> str:
    group = f"To use this kind, [enable the group](../../operate/install.md#enable-more-kinds) `{kind.group}`."
    facts = [group] if kind.group else []
    relations = {
        f"Deleting the {kind} also deletes its children": catalog.children(kind),
        "Used by": catalog.users(kind),
    }
    for title, others in relations.items():
        if others:
            facts.append(f"{title}: {', '.join(map(_link, others))}")
    action = f"/{{id}}/{kind.invocation.name}" if kind.invocation else ""
    facts.append(f"Path in Aruba's API: `{kind.collection.path}{action}`")
    if kind.unconfirmable:
        names = ", ".join(f"`{name}`" for name in kind.unconfirmable)
        facts.append(f"Fields that [cannot be confirmed](../needs.md#what-ready-confirms): {names}")
    if kind.max_job_duration:
        minutes = kind.max_job_duration.total_seconds() / 60
        exception = f" It is not extended when you create an empty {kind}." if kind.created_quickly else ""
        timeout = "[timeout](../phases.md#timeouts)"
        facts.append(
            f"While the cloud is still working on the resource, the operator's {timeout} is extended by up to"
            f" {minutes:.0f} minutes.{exception}"
        )
    if kind.overwrites:
        facts.append("The restore [runs at most once](../annotations.md#allow-restore).")
    elif not kind.recreate:
        facts.append(
            "If the resource disappears from the cloud, it is"
            " [not recreated by default](../annotations.md#on-external-delete)."
        )
    return "\n".join(f"- {fact}" for fact in facts)


def _spec_rows(kind: Kind) -> Iterable[list[str]]:
    schema = spec_schema(kind)
    for field in kind.fields:
        node, mutability = node_at(schema, field.name), mutability_of(kind, field)
        description = _BELONGS_TO.sub("", pages.describe_field(node))
        if field is kind.owner:
            description = f"**The owner of this object.** {description}".strip()
        if field.name == "connectionSecret.name":  # The outer field has no row, but lists the Secret's keys.
            description = node_at(schema, "connectionSecret")["description"]
        yield [f"`{field.name}`", _describe_type(schema, field), mutability, description]
        for part in field.parts:
            description = pages.describe_field(node_at(node["items"], part.name))
            yield [f"`{field.name}[].{part.name}`", _describe_type(node["items"], part), mutability, description]


def _describe_type(parent: Schema, field: FieldSpec) -> str:
    """Returns the type of a field, whether it is required, and its default."""
    node = node_at(parent, field.name)
    text = pages.describe_type(node)
    if field.to is not None:
        text = f"{'list of ' if field.many else ''}[{field.to.kind}]({field.to.kind.lower()}.md)"
    if is_required_at(parent, field.name):
        text += ", required"
    return f"{text}, default `{json.dumps(node['default'])}`" if "default" in node else text


def _summary(kind: Kind) -> str:
    """Returns the first sentence of the kind's description."""
    return re.split(r"(?<=\.) ", spec_schema(kind)["description"])[0]


def _link(kind: Kind) -> str:
    return f"[{kind}]({kind.names.singular}.md)"

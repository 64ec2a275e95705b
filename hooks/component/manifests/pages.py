"""Generates the reference pages of the kinds, in Markdown. Called by `files`, and for spec.md by `tools.docs`."""

from collections.abc import Iterator, Mapping, Sequence

from hooks.component.manifests.field_links import SPEC_GUIDES, STATUS_LINKS
from hooks.component.manifests.kinds import served_kinds
from hooks.component.model.names import API_VERSION
from hooks.component.model.spec import DURATION_PATTERN, ObjectRef
from hooks.manifests import ServedKind
from hooks.manifests.pages import (
    column_rows,
    describe_columns,
    describe_limits,
    describe_records,
    describe_type,
    example_section,
    iter_fields,
    kind_page,
    link,
    markdown_table,
)
from hooks.manifests.schema import Schema, strip_keyword, structural_schema

_EXAMPLE_SPEC = {
    "sourceRef": {"fluxGitRepository": {"name": "shop"}},
    "path": "charts/web",
    "profile": "recommended-v1",
    "values": {"replicas": 2},
    "dependencies": [{"name": "database"}],
}
_COMPONENT_EXPLANATION = (
    "When the Component `database` is ready, the operator installs the chart in `charts/web` of"
    " [the Git repository](../spec.md#deploy-from-git) `shop`, with these values. Each change of the"
    " chart upgrades the objects. Deleting the Component deletes its objects.\n\n"
    "The samples in `docs/reference/component-operator/samples` show the other fields."
    " [Annotations](../annotations.md#on-a-manifest) override the policies for single objects."
)
_SPEC_NOTE = "[Fields of a Component](../spec.md) has a heading for each field of the spec."
_BLUEPRINT_EXPLANATION = (
    "[Components](component.md) use a Blueprint as their source. Its deletion waits until no Component uses it."
)
_VERSION_NOTE = "Each BlueprintVersion belongs to a [Blueprint](blueprint.md). Do not create or change one yourself."
_RECORDS = (
    "processingDigest",
    "lastProcessingDigest",
    "revisedAt",
    "rollbackRequest",
    "createdAt",
    "beforeDeletion",
    "waits",
    "existingObjects",
    "leftResources",
    "clusterSecret",
)
"""Status fields that only the operator reads. The page names them, and the CRD describes them."""
_PARTS_FOR_USERS = {
    "operation": ("type", "stage", "revision", "startedAt", "retries"),
    "history": ("revision", "readyAt", "sourceRevision", "chart", "changes", "objects", "secret", "message"),
    "inventory": ("group", "version", "kind", "namespace", "name", "phase", "status", "lastAppliedAt", "keptFor"),
    "release": ("render", "target", "applied", "problem", "repaired"),
    "gate": ("rules", "waitsFor", "waiting", "loosening"),
    "conditions": (),
    "details": (),
    "sourceRef": (),
}
"""The inner fields that the page lists for these status fields. Other fields are listed with all their parts."""
_REFERENCE_FIELDS = strip_keyword(structural_schema(ObjectRef), "default")["properties"]


def generate_pages(banner: str, kinds: Sequence[ServedKind]) -> dict[str, str]:
    """Returns the page of each kind and the page that lists them, by file name."""
    by_name = {f"{kind.names['singular']}.md": _page_of(banner, kind) for kind in kinds}
    return {**by_name, "README.md": _index_page(banner, kinds)}


def describe_component_spec() -> dict[str, str]:
    """Returns what the CRD says about each field of a Component's spec, by the title of its section in spec.md."""
    spec = next(kind.spec for kind in served_kinds() if kind.names["kind"] == "Component")
    sections = {f"spec.{name}": _describe_spec_field(spec, name) for name in spec["properties"]}
    return sections | {"Shared types": _describe_shared_types(spec)}


def _describe_spec_field(spec: Schema, name: str) -> str:
    path, node = f"spec.{name}", spec["properties"][name]
    summary = f"Type: {_describe_value(spec, name, 'spec')}."
    if path in SPEC_GUIDES:
        summary += f" See [the guide]({SPEC_GUIDES[path]})."
    inner_fields = "\n".join(_list_fields(node, path, SPEC_GUIDES))
    return "\n\n".join(filter(None, (node["description"], summary, inner_fields)))


def _index_page(banner: str, kinds: Sequence[ServedKind]) -> str:
    rows = ([_link(kind), f"`{kind.names['plural']}`", kind.spec["description"]] for kind in kinds)
    text = f"All kinds are namespaced and belong to `{API_VERSION}`."
    head = f"<!-- {banner} -->\n# The kinds of the Component operator"
    return f"{head}\n\n{text}\n\n{markdown_table(['Kind', 'Plural', 'Description'], rows)}"


def _page_of(banner: str, kind: ServedKind) -> str:
    sections: dict[str, str] = {}
    links: Mapping[str, str] = {}
    match kind.names["kind"]:
        case "Component":
            example = kind.samples["minimal"] | {"spec": _EXAMPLE_SPEC}
            sections["Example"] = example_section(example, "web", _COMPONENT_EXPLANATION)
            sections["Spec"] = _SPEC_NOTE
            links = STATUS_LINKS
        case "Blueprint":
            sections["Example"] = example_section(kind.samples["full"], "shop", _BLUEPRINT_EXPLANATION)
            sections["Spec"] = _describe_fields("spec", kind.spec, links)
        case _:
            sections["Details"] = _VERSION_NOTE
            sections["Spec"] = _describe_fields("spec", kind.spec, links)
    if kind.status is not None:
        sections["Status"] = _describe_status(kind.names["singular"], kind.status, links)
    sections["Columns"] = f"`kubectl get` shows {describe_columns(column_rows(kind))}."
    return kind_page(banner, API_VERSION, kind, sections)


def _describe_status(singular: str, status: Schema, links: Mapping[str, str]) -> str:
    """Describes the status fields that people and their programs read, and names the others."""
    fields = {name: _without_records(name, node) for name, node in status["properties"].items() if name not in _RECORDS}
    text = f"`kubectl explain {singular}.status` describes all fields, including nested fields that this page omits."
    if records := [name for name in status["properties"] if name in _RECORDS]:
        text += f" {describe_records(records)}"
    return f"{text}\n\n{_describe_fields('status', status | {'properties': fields}, links)}"


def _without_records(name: str, node: Schema) -> Schema:
    if name not in _PARTS_FOR_USERS:
        return node
    if "items" in node:
        return node | {"items": _without_records(name, node["items"])}
    return node | {"properties": {part: node["properties"][part] for part in _PARTS_FOR_USERS[name]}}


def _describe_fields(part: str, schema: Schema, links: Mapping[str, str]) -> str:
    """Returns a table of the top-level fields of spec or status, then a section for each that has fields itself.

    The name of a field links to its behaviour, and its type to that section.
    """
    rows, sections = [], []
    for name, node in schema["properties"].items():
        path, value = f"{part}.{name}", _describe_value(schema, name, part)
        if nested := "\n".join(_list_fields(node, path, links)):
            value = link(value, f"#{part}{name.lower()}")
            sections.append(f"### {path}\n\n{nested}\n")
        rows.append([link(f"`{name}`", links.get(path)), value, node["description"]])
    return "\n".join([markdown_table(["Field", "Type", "Description"], rows), *sections])


def _list_fields(node: Schema, path: str, links: Mapping[str, str], indent: str = "") -> Iterator[str]:
    """Yields a nested list of the fields of an object, or of a list's items. Those of a shared type are left out."""
    schema, part = node.get("items", node), path.partition(".")[0]
    if _is_reference(schema):
        return
    for name, field in schema.get("properties", {}).items():
        yield indent + _list_item(schema, name, part, links.get(f"{path}.{name}"))
        yield from _list_fields(field, f"{path}.{name}", links, indent + "    ") if part == "spec" else ()


def _list_item(parent: Schema, name: str, part: str, target: str | None = None) -> str:
    label = link(f"`{name}`", target)
    return f"- {label} ({_describe_value(parent, name, part)}): {parent['properties'][name]['description']}"


def _describe_value(parent: Schema, name: str, part: str) -> str:
    """Names the type of a field and its limits. For the spec, it also says whether the field is required."""
    node = parent["properties"][name]
    if _is_reference(node):
        words = ["[reference](#reference)"]
    elif _is_reference(node.get("items", {})):
        words = ["list of [references](#reference)", *describe_limits(node)]
    elif node.get("pattern") == DURATION_PATTERN:
        words = ["[duration](#duration)"]
    else:
        words = [describe_type(node), *describe_limits(node)]
    is_required = part == "spec" and name in parent.get("required", ())
    return ", ".join([*words, "required"] if is_required else words)


def _describe_shared_types(spec: Schema) -> str:
    """Describes the types that several fields have."""
    nodes = (node.get("items", node) for _, node, _ in iter_fields(spec))
    reference = next(filter(_is_reference, nodes))
    fields = "\n".join(_list_item(reference, name, "spec") for name in reference["properties"])
    duration = f"A string such as `90s` or `1h30m` that matches `{DURATION_PATTERN}`."
    return f"### Reference\n\n{fields}\n\n### Duration\n\n{duration}"


def _is_reference(node: Schema) -> bool:
    return bool(node.get("properties") == _REFERENCE_FIELDS)


def _link(kind: ServedKind) -> str:
    return f"[{kind.names['kind']}]({kind.names['singular']}.md)"

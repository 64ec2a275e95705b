"""Writes the reference page of a kind, in Markdown, and the tables of such pages."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.manifests.schema import INT_OR_STRING, Schema
from hooks.manifests.served_kind import ServedKind
from hooks.manifests.yaml_writer import to_yaml

_LIMITS = {
    "pattern": "matches `{}`",
    "minLength": "at least {} characters",
    "maxLength": "at most {} characters",
    "minimum": "at least {}",
    "maximum": "at most {}",
    "minItems": "at least {} items",
    "maxItems": "at most {} items",
}
_RANGES = {
    ("minLength", "maxLength"): "{} to {} characters",
    ("minimum", "maximum"): "{} to {}",
    ("minItems", "maxItems"): "{} to {} items",
}
_DESCRIBED_ELSEWHERE = ("details", "conditions")
"""Fields whose parts are not listed. The reference of advice has those of details, and conditions are standard."""
STATUS_TITLES = ["Field", "Type", "Description"]

_TAKEN_SHORT_NAMES = ("cs",)
"""kubectl resolves these to built-in kinds. The CRDs have them only because the Go operator's do."""


def kind_page(banner: str, api_version: str, kind: ServedKind, sections: Mapping[str, str]) -> str:
    """Returns the page of one kind. `sections` has the text below each heading."""
    names = kind.names
    short_names = ", ".join(f"`{name}`" for name in names.get("shortNames", ()) if name not in _TAKEN_SHORT_NAMES)
    short = f" (or {short_names})" if short_names else ""
    parts = [
        f"<!-- {banner} -->\n# {names['kind']}",
        kind.spec["description"],
        f"The API version is `{api_version}`. List the objects with `kubectl get {names['plural']}`{short}.",
    ]
    parts += (f"## {title}\n\n{text}" for title, text in sections.items())
    return "\n\n".join(part.rstrip("\n") for part in parts) + "\n"


def example_section(sample: Raw, name: str, explanation: str) -> str:
    """Returns a sample as people write it, with this name and without a Namespace, followed by what it does."""
    return f"```yaml\n{to_yaml(sample | {'metadata': {'name': name}})}```\n\n{explanation}"


def link(text: str, target: str | None) -> str:
    return f"[{text}]({target})" if target else text


def iter_fields(schema: Schema, prefix: str = "") -> Iterator[tuple[str, Schema, bool]]:
    """Yields the path and schema of each field, nested fields included, and whether it is required."""
    for name, node in schema["properties"].items():
        yield f"{prefix}{name}", node, name in schema.get("required", ())
        inner = node.get("items", node)
        if "properties" in inner and f"{prefix}{name}" not in _DESCRIBED_ELSEWHERE:
            yield from iter_fields(inner, f"{prefix}{name}{'[]' if 'items' in node else ''}.")


def markdown_table(titles: list[str], rows: Iterable[Sequence[Any]]) -> str:
    head, *body = (" | ".join(str(cell).replace("|", "\\|") for cell in line) for line in (titles, *rows))
    return f"| {head} |\n|{'---|' * len(titles)}\n" + "".join(f"| {line} |\n" for line in body)


def describe_type(node: Schema) -> str:
    """Names the type of a field, or the values that it can have."""
    if "enum" in node:
        return join_words([f"`{value}`" for value in node["enum"]], "or")
    if node.get("type") == "array":
        return f"list of {describe_type(node['items'])}s"
    if "additionalProperties" in node:
        return f"map of {describe_type(node['additionalProperties'])}s"
    if node.get(INT_OR_STRING):
        return "integer or string"
    return str(node.get("format", node.get("type", "any")))


def describe_field(node: Schema) -> str:
    """Returns the description of a field and its limits."""
    limits = describe_limits(node)
    return " ".join(part for part in (node.get("description", ""), f"({'; '.join(limits)})" if limits else "") if part)


def describe_limits(node: Schema) -> list[str]:
    """Describes the pattern and the bounds of a field. A lower and an upper bound are joined into a range."""
    limits = {keyword: text.format(node[keyword]) for keyword, text in _LIMITS.items() if keyword in node}
    for (lower, upper), text in _RANGES.items():
        if lower in limits and upper in limits:
            limits[lower] = text.format(node[lower], node[upper])
            del limits[upper]
        elif lower != "minimum" and node.get(lower) == 1:
            limits[lower] = "not empty"
    return list(limits.values())


def join_words(words: list[str], conjunction: str = "and") -> str:
    return f" {conjunction} ".join(part for part in (", ".join(words[:-1]), words[-1]) if part)


def describe_records(names: Iterable[str]) -> str:
    """Returns the sentence that replaces the rows of status fields that only the operator reads."""
    return f"The operator keeps its own records in {join_words([f'`{name}`' for name in names])}."


def status_rows(kind: ServedKind) -> Iterator[list[str]]:
    for path, node, _ in iter_fields(kind.status) if kind.status is not None else ():
        yield [f"`{path}`", describe_type(node), node.get("description", "")]


def describe_columns(rows: Iterable[Sequence[str]]) -> str:
    """Returns the result of `column_rows` as an enumeration."""
    return join_words([f"{name} ({path}{'' if shown == 'always' else f', {shown}'})" for name, path, shown in rows])


def column_rows(kind: ServedKind) -> Iterator[list[str]]:
    for column in kind.columns:
        visibility = "with `-o wide`" if column.get("priority") else "always"
        yield [column["name"], f"`{column['jsonPath']}`", visibility]

"""Turns a request body into an object: checks kind and metadata, removes unknown fields, adds defaults."""

from typing import Any, Literal

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object, metadata
from hooks.fakes.kubernetes.registry.errors import ApiError, bad_request, undecodable
from hooks.fakes.kubernetes.registry.object_meta import METADATA
from hooks.fakes.kubernetes.schema.field_errors import format_value
from hooks.fakes.kubernetes.schema.structural import prune
from hooks.fakes.kubernetes.schema.validation import build_validator, find_errors

Strictness = Literal["Strict", "Warn", "Ignore"]
_METADATA_VALIDATOR = build_validator({"type": "object", "properties": {"metadata": METADATA}})


def decode(resource: Resource, body: Any, strictness: Strictness, warnings: list[str], applied: bool) -> Object:
    """Returns the object with defaults and without unknown fields. These cause an error or are added to `warnings`.

    `applied` says that the object is the result of a server-side apply. Raises ApiError 400 if the body is not an
    object of this kind.
    """
    if not isinstance(body, dict):
        excerpt = format_value(body)[:80]
        raise bad_request(f"couldn't get version/kind; json parse error: {excerpt} is not an object")
    _check_envelope(resource, body)
    unknown: list[str] = []
    meta = prune(metadata(body), METADATA, "metadata", unknown)
    if problems := find_errors(_METADATA_VALIDATOR, {"metadata": meta}):
        raise undecodable(resource, "; ".join(str(error) for _, error in problems))
    meta = {name: value for name, value in meta.items() if value not in (None, "", [], {})}
    pruned, unknown_fields = resource.schema.prune({**body, "metadata": meta})
    _report_unknown(resource, [*unknown, *unknown_fields], strictness, warnings)
    filled = resource.schema.apply_defaults(pruned, applied and resource.custom)
    return resource.normalize(filled) if resource.normalize else filled


def _check_envelope(resource: Resource, body: Object) -> None:
    if not body.get("kind"):
        raise bad_request(f"Object 'Kind' is missing in '{format_value(body)[:200]}'")
    if not isinstance(body.get("metadata", {}), dict | None):
        raise undecodable(resource, "metadata must be an object")
    expected = (resource.api_version, resource.kind)
    actual = (body.get("apiVersion"), body["kind"])
    if actual != expected:
        raise bad_request(
            f"the API version and kind in the data ({actual[0]}, {actual[1]}) do not match the expected"
            f" ({expected[0]}, {expected[1]})"
        )


def _report_unknown(resource: Resource, unknown: list[str], strictness: Strictness, warnings: list[str]) -> None:
    texts = [f'unknown field "{path}"' for path in unknown]
    if strictness == "Strict" and texts:
        raise undecodable(resource, f"strict decoding error: {', '.join(texts)}")
    if strictness == "Warn":
        warnings.extend(texts)


def parse_strictness(text: str | None) -> Strictness:
    """Reads the query parameter `fieldValidation`; the default is Warn."""
    match text:
        case None | "" | "Warn":
            return "Warn"
        case "Strict" | "Ignore":
            return text
    detail = f'invalid fieldValidation {format_value(text)}: supported values: "Ignore", "Strict", "Warn"'
    raise ApiError(422, "Invalid", detail)

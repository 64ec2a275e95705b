"""Chooses the format of a response from the Accept header: JSON or YAML, as an object or as a table."""

from dataclasses import dataclass
from functools import lru_cache

from hooks.fakes.kubernetes.registry.errors import ApiError

JSON = "application/json"
YAML = "application/yaml"
_FORMS = ("Table", "PartialObjectMetadata", "PartialObjectMetadataList", "APIGroupDiscoveryList")


@dataclass(frozen=True, slots=True)
class ResponseFormat:
    """The chosen format. `as_kind` is empty for plain objects."""

    media: str = JSON
    as_kind: str = ""
    group: str = ""
    version: str = ""

    @property
    def content_type(self) -> str:
        if self.as_kind != "APIGroupDiscoveryList":
            return self.media
        return f"{self.media};g={self.group};v={self.version};as={self.as_kind}"


@lru_cache(64)
def negotiate(accept: str) -> ResponseFormat:
    """Returns the first supported format. Raises ApiError 406 if there is none."""
    if not accept.strip():
        return ResponseFormat()
    for part in accept.split(","):
        media, *parameters = (piece.strip() for piece in part.split(";"))
        params = dict(pair.split("=", 1) for pair in parameters if "=" in pair)
        form = params.get("as", "")
        is_supported_form = not form or (form in _FORMS and params.get("v") in ("v1", "v2"))
        if media in ("*/*", "application/*", JSON, YAML) and is_supported_form:
            return ResponseFormat(YAML if media == YAML else JSON, form, params.get("g", ""), params.get("v", ""))
    raise ApiError(406, "NotAcceptable", f"only the following media types are accepted: {JSON}, {YAML} (got {accept})")

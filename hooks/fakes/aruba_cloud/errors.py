"""Error responses of the cloud: RFC 7807 bodies as seen from the live API (api §5.3).

Rules raise an `ApiError`. The exception handler in `api` adds the trace ID and applies the quirk `errorShape`.
"""

from collections.abc import Sequence
from typing import Any

FieldError = tuple[str, str]

_RFC = "https://tools.ietf.org/html/rfc9110#section-15.5."
_TYPES = {400: _RFC + "1", 401: _RFC + "2", 403: _RFC + "4", 404: _RFC + "5", 405: _RFC + "6"}
_ERROR_KEYS = {1: ("field", "message"), 2: ("fieldName", "errorMessage"), 3: ("propertyName", "errorMessage")}
DICTIONARY_SHAPE = 4
NO_FLAVOR = "Product not found in catalog"
OTHER_VPC = "not in this vpc"


class ApiError(Exception):
    """An error response. `findings` are pairs of field and message; `shape` is the format of `errors` (api §5.3)."""

    def __init__(
        self, status: int, title: str, detail: str | None = None, findings: Sequence[FieldError] = (), shape: int = 1
    ) -> None:
        super().__init__(detail or title)
        self.status = status
        self.title = title
        self.detail = detail
        self.findings = tuple(findings)
        self.shape = shape

    def body(self, instance: str, trace_id: str, shape: int | None) -> dict[str, Any]:
        """Returns the response body. `shape` replaces the default format of `errors` (quirk `errorShape`)."""
        kind = _TYPES.get(self.status, f"https://httpstatuses.io/{self.status}")
        document: dict[str, Any] = {"type": kind, "title": self.title, "status": self.status}
        if self.detail is not None:
            document["detail"] = self.detail
        document |= {"instance": instance.lstrip("/"), "traceId": trace_id}
        if self.findings:
            document["errors"] = _format_errors(self.findings, shape or self.shape)
        return document


def _format_errors(findings: Sequence[FieldError], shape: int) -> Any:
    if shape == DICTIONARY_SHAPE:
        fields: dict[str, list[str]] = {}
        for field, message in findings:
            fields.setdefault(field, []).append(message)
        return fields
    field_key, message_key = _ERROR_KEYS[shape]
    return [{field_key: field, message_key: message} for field, message in findings]


def invalid(*findings: FieldError) -> ApiError:
    """The request is invalid; a retry cannot succeed. `errors` lists the reasons."""
    return ApiError(400, "One or more validation errors occurred.", findings=findings)


def wrong_state() -> ApiError:
    """The resource is changing. This 400 has `errors`, but a later retry succeeds (api §5.5)."""
    return ApiError(400, "One or more validation errors occurred.", findings=(("Status", "Invalid status"),), shape=2)


def dependency(detail: str) -> ApiError:
    """Another resource is not ready, still exists, or is in use: a 400 without `errors` (api §5.5)."""
    return ApiError(400, "Bad Request", detail)


def not_settled(label: str) -> ApiError:
    return dependency(f"{label} not in valid status")


def in_use() -> ApiError:
    return dependency("used by another resource")


def boot_volume_in_use() -> ApiError:
    """Returned for every PUT on a server (api §8.9), and for a create whose boot volume already has a server."""
    return dependency("BootVolume in use")


def has_dependents(field: str, text: str) -> ApiError:
    """A DELETE is refused because of another resource. This 400 has `errors`, but a later retry may succeed."""
    return invalid((field, text))


def conflict(detail: str) -> ApiError:
    return ApiError(409, "Conflict", detail)


def forbidden() -> ApiError:
    return ApiError(403, "Forbidden", "User is not authorized to perform the operation on the resource.")


def not_found() -> ApiError:
    return ApiError(404, "Not Found")


def method_not_allowed() -> ApiError:
    return ApiError(405, "Method Not Allowed")

"""Kubernetes API errors as `Status` objects. Tests rely on the texts, which follow apimachinery's `errors` package."""

from collections.abc import Iterable

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.field_errors import FieldError


class ApiError(Exception):
    """An error response of the API."""

    def __init__(self, code: int, reason: str, message: str, details: Object | None = None) -> None:
        super().__init__(message)
        self.code = code
        self.reason = reason
        self.message = message
        self.details = details or {}

    def status(self) -> Object:
        body: Object = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure"}
        body["message"] = self.message
        body |= {"reason": self.reason} if self.reason else {}
        return {**body, **({"details": self.details} if self.details else {}), "code": self.code}


def _details(resource: Resource, name: str, kind: str | None = None) -> Object:
    details = {"name": name, "group": resource.group, "kind": kind or resource.plural}
    return {key: value for key, value in details.items() if value}


def not_found(resource: Resource, name: str) -> ApiError:
    return ApiError(404, "NotFound", f'{resource.qualified} "{name}" not found', _details(resource, name))


def already_exists(resource: Resource, name: str) -> ApiError:
    return ApiError(409, "AlreadyExists", f'{resource.qualified} "{name}" already exists', _details(resource, name))


def conflict(resource: Resource, name: str, reason: str) -> ApiError:
    text = f'Operation cannot be fulfilled on {resource.qualified} "{name}": {reason}'
    return ApiError(409, "Conflict", text, _details(resource, name))


def modified(resource: Resource, name: str) -> ApiError:
    """Returns the conflict for an object that another client changed first."""
    reason = "the object has been modified; please apply your changes to the latest version and try again"
    return conflict(resource, name, reason)


def precondition_failed(resource: Resource, name: str, field: str, expected: str, actual: str) -> ApiError:
    reason = f"Precondition failed: {field} in precondition: {expected}, {field} in object meta: {actual}"
    return conflict(resource, name, reason)


def forbidden(resource: Resource, name: str, reason: str, causes: list[Object] | None = None) -> ApiError:
    details = _details(resource, name)
    text = f'{resource.qualified} "{name}" is forbidden: {reason}'
    return ApiError(403, "Forbidden", text, {**details, "causes": causes} if causes else details)


def invalid(resource: Resource, name: str, causes: Iterable[FieldError]) -> ApiError:
    unique = list(dict.fromkeys(causes))
    texts = [str(cause) for cause in unique]
    joined = texts[0] if len(texts) == 1 else f"[{', '.join(texts)}]"
    details = {**_details(resource, name, resource.kind), "causes": [cause.cause() for cause in unique]}
    return ApiError(422, "Invalid", f'{resource.qualified_kind} "{name}" is invalid: {joined}', details)


def bad_request(message: str) -> ApiError:
    return ApiError(400, "BadRequest", message)


def undecodable(resource: Resource, reason: str) -> ApiError:
    """Returns the error for a body that is not of this kind, or has unknown fields under strict validation."""
    return bad_request(
        f'{resource.kind} in version "{resource.version}" cannot be handled as a {resource.kind}: {reason}'
    )


def expired(message: str) -> ApiError:
    return ApiError(410, "Expired", message)


def no_such_path(path: str) -> ApiError:
    text = f"the server could not find the requested resource: {path} is not served by this local Kubernetes API"
    return ApiError(404, "NotFound", text)


def not_allowed(method: str, path: str) -> ApiError:
    text = f"the server does not allow this method on the requested resource: {method} {path}"
    return ApiError(405, "MethodNotAllowed", text)


def not_supported(feature: str, alternative: str = "") -> ApiError:
    """Returns the error for a feature of Kubernetes that this API does not have."""
    cause = f"{feature} is not supported by this local Kubernetes API"
    return ApiError(501, "NotImplemented", f"{cause}: {alternative}" if alternative else cause)


def unsupported_media_type(media_type: str, supported: Iterable[str]) -> ApiError:
    text = f"the body of the request was in an unknown format - accepted media types include: {', '.join(supported)}"
    return ApiError(415, "UnsupportedMediaType", f"{text} (got {media_type or 'none'})")


def missing_namespace(name: str) -> ApiError:
    return ApiError(404, "NotFound", f'namespaces "{name}" not found', {"name": name, "kind": "namespaces"})


def terminating(resource: Resource, name: str, namespace: str) -> ApiError:
    message = f"namespace {namespace} is being terminated"
    cause = {"reason": "NamespaceTerminating", "message": message, "field": "metadata.namespace"}
    reason = f"unable to create new content in namespace {namespace} because it is being terminated"
    return forbidden(resource, name, reason, [cause])

"""The responses with which the cloud refuses a request."""

from __future__ import annotations

from tests.support.types import Object

HTML = {"text": "<html><body>Bad gateway</body></html>", "headers": {"content-type": "text/html"}}


def field_errors(*pairs: tuple[str, str]) -> Object:
    errors = [{"fieldName": field, "errorMessage": message} for field, message in pairs]
    return {"title": "Bad Request", "status": 400, "errors": errors}


NAME_ERROR, STATE_ERROR = ("Name", "is not liked"), ("Status", "is Updating")
RESPONSES: dict[str, Object] = {
    "not ready": {"status": 400, "body": {"title": "Vpc.Read.InvalidStatus", "detail": "it is InCreation"}},
    "busy": {"status": 400, "body": field_errors(STATE_ERROR)},
    "in use": {"status": 400, "body": {"title": "Bad Request", "detail": "BootVolume in use"}},
    "html 400": {"status": 400, **HTML},
    "invalid": {"status": 400, "body": field_errors(NAME_ERROR)},
    "invalid and busy": {"status": 400, "body": field_errors(STATE_ERROR, NAME_ERROR)},
    "401": {"status": 401, "body": {"title": "Unauthorized"}},
    "403": {"status": 403, "body": {"title": "Forbidden"}},
    "404": {"status": 404, "body": {"title": "Not Found", "status": 404}},
    "html 404": {"status": 404, **HTML},
    "405": {"status": 405, "body": {"title": "No such method"}},
    "409": {"status": 409, "body": {"title": "Must be unique"}},
    "413": {"status": 413, "body": {"title": "Too large"}},
    "422": {"status": 422, "body": {"title": "Unprocessable"}},
    "408": {"status": 408, "body": {"title": "Too slow"}},
    "500": {"status": 500, "body": {"title": "Internal Server Error"}},
    "html 502": {"status": 502, **HTML},
    "503": {"status": 503, "headers": {"retry-after": "3"}},
    "dropped": {"drop": "before"},  # the request never reaches the cloud
}
"""All responses except for 429, which pauses all requests to a collection and has its own test."""

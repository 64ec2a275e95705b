"""Parses request bodies: JSON, protobuf, and YAML as Kubernetes reads it."""

import json
import re
from typing import Any

import yaml

from hooks.fakes.kubernetes.http import protobuf
from hooks.fakes.kubernetes.registry.errors import bad_request, unsupported_media_type

MERGE_PATCH = "application/merge-patch+json"
JSON_PATCH = "application/json-patch+json"
STRATEGIC_PATCH = "application/strategic-merge-patch+json"
APPLY_PATCH = "application/apply-patch+yaml"


def read_body(raw: bytes, content_type: str) -> Any:
    """Parses the body. Raises ApiError 400 for invalid data and 415 for an unsupported content type."""
    media_type = content_type.split(";", maxsplit=1)[0].strip()
    if media_type in ("", "application/json", MERGE_PATCH, JSON_PATCH, STRATEGIC_PATCH):
        return _read_json(raw)
    if media_type == protobuf.MEDIA:
        return protobuf.decode(raw)
    if media_type in ("application/yaml", APPLY_PATCH):
        return _read_yaml(raw)
    raise unsupported_media_type(media_type, ("application/json", "application/yaml"))


def _read_json(raw: bytes) -> Any:
    try:
        return json.loads(raw, parse_constant=_refuse_constant) if raw else {}
    except (ValueError, RecursionError) as error:
        raise bad_request(f"couldn't get version/kind; json parse error: {error}") from error


def _refuse_constant(text: str) -> None:
    raise ValueError(f"invalid value {text}")


def _read_yaml(raw: bytes) -> Any:
    try:
        return json.loads(raw, parse_constant=_refuse_constant)  # clients send JSON as YAML, and this is much faster
    except (ValueError, RecursionError):
        pass
    try:
        document = yaml.load(raw, Loader=_GoYamlLoader)  # noqa: S506 - a subclass of the safe loader
        return json.loads(json.dumps(document, allow_nan=False))  # turns keys such as 1 and true into text
    except (yaml.YAMLError, TypeError, ValueError, RecursionError) as error:
        raise bad_request(f"error converting YAML to JSON: {error}") from error


_SCALARS = (
    ("null", "~|null|Null|NULL|", ("~", "n", "N", "")),
    ("bool", "[yYnN]|yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF", "yYnNtTfFoO"),
    ("int", "[-+]?(0b[01_]+|0x[0-9a-fA-F_]+|0o?[0-7_]*|[1-9][0-9_]*)", "-+0123456789"),
    ("float", r"[-+]?(\.[0-9]+|[0-9][0-9_]*(\.[0-9_]*)?)([eE][-+]?[0-9]+)?", "-+.0123456789"),
    ("merge", "<<", "<"),
)
"""Tag, pattern and possible first characters of the plain scalars that are not text, in Go's yaml.v2."""


class _GoYamlLoader(yaml.CSafeLoader):
    """Reads `1e-05` as a number, `y` as a boolean, and `12:30` and dates as text."""

    yaml_implicit_resolvers = {  # noqa: RUF012 - the base class declares it so
        char: [
            (f"tag:yaml.org,2002:{tag}", re.compile(f"^(?:{pattern})$"))
            for tag, pattern, first in _SCALARS
            if char in first
        ]
        for char in ("", *"~nNyYtTfFoO-+.0123456789<")
    }
    bool_values = {**yaml.CSafeLoader.bool_values, "y": True, "n": False}  # noqa: RUF012 - as above

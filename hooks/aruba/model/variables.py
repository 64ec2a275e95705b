"""Variables in user data, and how their values replace `${NAME}`.

User data nests YAML, shell and any other language, so no quoting would be right everywhere. A value is therefore
inserted only if it is one plain word in YAML and in the shell, with or without quotes around it. Any other value needs
base64, which cloud-init and `base64 -d` decode.
"""

import re
from base64 import b64encode
from collections.abc import Iterable, Mapping
from typing import Annotated, Literal, Self

from pydantic import ConfigDict, Field, model_validator

from hooks.aruba.model.schema import Schema, SecretKey
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.text import list_first

MAX_VARIABLES = 16
"""The admission policy checks the writer's permission for the Secret of each variable, and has few checks to spend."""
PLAIN_RULE = "letters, digits and _+/ (and =.-:@%!^ after its first character)"
_ONE_SOURCE: Raw = {
    "rule": "has(self.secretKeyRef) != has(self.elasticIPReference)",
    "message": "set either secretKeyRef or elasticIPReference",
}
_PLAIN_WORD = re.compile(rb"[\w+/][\w+/=.:@%!^-]*(?<!:)")
_PLACEHOLDER = re.compile(rb"(?P<escape>\$?)\$\{(?P<name>[\w.-]+)\}")
_TERRAFORM_DIRECTIVE = re.compile(r"%\{~?\s*(?:if|for)(?=\s)")


class LocalReference(Schema):
    """An object in this Namespace."""

    name: Annotated[str, Field(min_length=1, max_length=253)]
    """Name of the object."""


class Variable(Schema):
    """The source of a variable's value."""

    model_config = ConfigDict(json_schema_extra={"x-kubernetes-validations": [_ONE_SOURCE]})

    elasticIPReference: LocalReference | None = None
    """An ElasticIP in this Namespace, whose address is the value."""
    secretKeyRef: SecretKey | None = None
    """Name and key of a Secret in this Namespace, with the type arubacloud.com/connection, password or user-data."""
    encoding: Literal["base64"] | None = None
    """Inserts the value in base64. A value with spaces, quotes, line breaks or other syntax needs this."""

    @model_validator(mode="after")
    def _has_one_source(self) -> Self:
        if (self.secretKeyRef is None) == (self.elasticIPReference is None):
            raise ValueError(_ONE_SOURCE["message"])
        return self

    def encode(self, value: bytes) -> bytes | None:
        """Returns the text to insert, or None if it could change the meaning of the text around it."""
        if self.encoding == "base64":
            return b64encode(value)
        return value if _PLAIN_WORD.fullmatch(value) else None


def substitute(template: bytes, values: Mapping[str, bytes]) -> bytes:
    """Replaces `${NAME}` for these names, and keeps all other text. As in Terraform, `$${NAME}` gives `${NAME}`."""

    def replace(match: re.Match[bytes]) -> bytes:
        value = values.get(match["name"].decode())
        if value is None:
            return match[0]
        return match[0].removeprefix(b"$") if match["escape"] else value

    return _PLACEHOLDER.sub(replace, template)


def describe_unused(field: str, template: bytes, names: Iterable[str]) -> str | None:
    """Names a variable that the text does not use. It is probably misspelt there, and would stay as it is."""
    used = {match["name"].decode() for match in _PLACEHOLDER.finditer(template) if not match["escape"]}
    for name in sorted(set(names) - used):
        return f"spec.{field} has {name}, but the user data has no ${{{name}}}: correct the name, or remove it"
    return None


def describe_leftovers(spec: Raw) -> str | None:
    """Names the parts of a template for Terraform that would reach the server as they are.

    A script assigns its own variables somewhere in the text, and those of the environment are in upper case.
    """
    text, listed = spec.get("userData"), dict_at(spec, "userDataVariables")
    if not isinstance(text, str):
        return None
    code = "\n".join(line for line in text.splitlines() if not line.lstrip().startswith("#"))
    found = [match[0] for match in _TERRAFORM_DIRECTIVE.finditer(code)]
    for match in _PLACEHOLDER.finditer(code.encode(errors="replace")):
        name = match["name"].decode()
        is_unassigned = name.islower() and not re.search(rf"(?<![\w${{]){re.escape(name)}\b", code)
        if name not in listed and (match["escape"] or is_unassigned):
            found.append(match[0].decode())
    if not found:
        return None
    leftovers = list_first(list(dict.fromkeys(found)))
    return f"has {leftovers}, which the server gets as it is: add it to spec.userDataVariables, or edit the text"

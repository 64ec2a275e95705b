"""Variables in user data, and how their values replace `${NAME}`.

User data nests YAML, shell and any other language, so no quoting would be right everywhere. A value is therefore
inserted only if it is one plain word in YAML and in the shell, with or without quotes around it. Any other value needs
base64, which cloud-init and `base64 -d` decode.
"""

import re
from base64 import b64encode
from collections.abc import Iterable, Mapping
from typing import Literal

from hooks.aruba.model.schema import Schema, SecretKey

MAX_VARIABLES = 16
"""The admission policy checks the writer's permission for the Secret of each variable, and has few checks to spend."""
PLAIN_RULE = "letters, digits and _+/, and after its first character also =.-:@%!^"
_PLAIN_WORD = re.compile(rb"[\w+/][\w+/=.:@%!^-]*(?<!:)")
_PLACEHOLDER = re.compile(rb"(?P<escape>\$?)\$\{(?P<name>[\w.-]+)\}")


class Variable(Schema):
    """The source of a variable's value."""

    secretKeyRef: SecretKey
    """Name and key of a Secret in this Namespace, with the type arubacloud.com/connection, password or user-data."""
    encoding: Literal["base64"] | None = None
    """Inserts the value in base64. A value with spaces, quotes, line breaks or other syntax needs this."""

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

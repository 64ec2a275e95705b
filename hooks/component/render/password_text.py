"""Guesses which parts of an object's texts are passwords, and finds damage in them.

Elsewhere, the same text is usually intended: `$$` is the escape of Flux's users in scripts and relabel rules, and a
random function can be part of a template for another program.

`$$` is refused in a Secret's value that is a single word, and in the middle of a word in a longer value. It is also
refused in the password of a URL, and in a field, an environment variable, an option or a setting with a name such as
`password`, `token` or `apiKey`. Even there, the escape of a variable or a command is accepted, as in
`PASSWORD=$$DB_PASSWORD`. An escaped hash such as `$$2y$$10$$...` is accepted too.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.model.passwords import PASSWORD_FIELD, PASSWORD_IN_TEXT
from hooks.component.render.file_finder import FileFinder, Span
from hooks.component.render.generated.fields import field_texts
from hooks.component.render.helm import seeded_random
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name

_INSIDE_WORD = re.compile(r"(?<![\w$])\w+\$\$(?!\d\b|[A-Z_]+\b)\w\S*")
ESCAPED_HASH = re.compile(r"\$\$(?:[156]|2[abxy]?|y|apr1|argon2\w+|scrypt|pbkdf2[\w-]*)\$\$")
_ESCAPED_EXPRESSION = re.compile(r"\$\$(?:\{|\([\w./-]+[ )])")
_ESCAPED_WORD = re.compile(r"""(?<![^\s"'=:/(>])\$\$(?:\(|(\w+)(?![^\s"'@:/,;)<{\\]))""")
_VARIABLE_NAME = re.compile(r"\d|[A-Z]+|[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+|__\w+")
_RANDOM_FUNCTIONS = "|".join(seeded_random.FUNCTIONS)
_RANDOM_CALL = re.compile(rf"\{{\{{[^{{}}\n]{{0,200}}?(?<![\w.$])({_RANDOM_FUNCTIONS})\b")
_WHOLE_ACTION = re.compile(r"\A\s*(\{\{.*\}\})\s*\Z")


class FieldText(NamedTuple):
    """A key or a string of an object."""

    text: str
    name: str = ""
    """The key that has the string, or else the name of its environment variable or of its option."""
    is_in_secret: bool = False

    @property
    def is_one_line(self) -> bool:
        return "\n" not in self.text.strip()

    def find_passwords(self) -> Iterator[Span]:
        is_secret_word = self.is_in_secret and len(self.text.split()) == 1
        if is_secret_word or (self.is_one_line and PASSWORD_FIELD.search(self.name)):
            yield 0, len(self.text)
        for found in PASSWORD_IN_TEXT.finditer(self.text):
            yield found.span(found.lastindex or 0)
        if self.is_in_secret:
            yield from (found.span() for found in _INSIDE_WORD.finditer(self.text))


def read_fields(obj: Raw) -> Iterator[FieldText]:
    for key, value in obj.items():
        is_in_secret = obj.get("kind") == "Secret" and key in ("data", "stringData")
        yield from (FieldText(text, name, is_in_secret) for name, text in _named_texts(value, key))


def _named_texts(value: Any, name: str) -> Iterator[tuple[str, str]]:
    if isinstance(value, str):
        yield name, value
    elif isinstance(value, dict):
        for key, member in value.items():
            yield "", key
            yield from _named_texts(member, str(value.get("name", key)) if key == "value" else key)
    elif isinstance(value, list):
        for previous, item in zip([None, *value], value, strict=False):
            follows_option = isinstance(previous, str) and re.fullmatch(r"--?[\w.-]+", previous)
            yield from _named_texts(item, str(previous) if follows_option else name)


def find_dollars_in_password(field: FieldText, offsets: list[int]) -> int | None:
    """Returns the first of these offsets of `$$` that is probably a part of a password, and no deliberate escape."""
    for start, end in field.find_passwords() if offsets else ():
        if not ESCAPED_HASH.search(field.text, start, end):
            for offset in offsets:
                if start <= offset < end and not _is_escape(field.text, offset):
                    return offset
    return None


def _is_escape(text: str, offset: int) -> bool:
    """Says whether the result is a variable or a command for another program, such as a shell."""
    if _ESCAPED_EXPRESSION.match(text, offset):
        return True
    found = _ESCAPED_WORD.match(text, offset)
    if found is None:
        return False
    name = found[1]
    if name is None or _VARIABLE_NAME.fullmatch(name) or PASSWORD_FIELD.search(name):
        return True
    return re.search(rf"(?<![\w$]){name}\b", text) is not None  # the script sets it


def find_unrendered_calls(objects: list[Raw], verbatim_files: Mapping[str, bytes]) -> Iterator[TextWarning]:
    """Yields the Secrets whose password would be the text of a template, which everybody knows.

    That is any action in place of a password, and a random function in any single line.
    """
    finder = FileFinder(verbatim_files)
    for secret in (obj for obj in objects if obj.get("kind") == "Secret"):
        decoded = (FieldText(text, path, path.startswith("/data/")) for path, text in field_texts(secret).items())
        for field in (field for field in (*read_fields(secret), *decoded) if field.is_in_secret):
            is_whole_password = PASSWORD_FIELD.search(field.name) and _WHOLE_ACTION.match(field.text)
            for call in (_WHOLE_ACTION if is_whole_password else _RANDOM_CALL).finditer(field.text):
                is_password = field.is_one_line or any(a <= call.start() < b for a, b in field.find_passwords())
                if is_password and (place := finder.find(field.text, call.span(1), secret)):
                    yield TextWarning(Change.UNRENDERED_CALL, *place, manifest=manifest_name(secret))

"""Replaces the secret inputs of a render by others of the same form.

Whatever such a *decoy render* has in common with the real render depends on no secret, however the templates encode or
hash it. Lengths, types and punctuation are kept, so that the templates usually take the same branches.
"""

import json
import posixpath
import re
import string
from base64 import b64decode, b64encode
from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any

from hooks.common.kube_types.objects import dict_at
from hooks.component.render.documents import read_values
from hooks.component.render.job import RenderContext, RenderJob, SecretInputs

_ALPHABETS = ("123456789", "abcdef", "ABCDEF", string.ascii_lowercase[6:], string.ascii_uppercase[6:])
"""Each character becomes the next of its alphabet, so numbers and hexadecimal digits remain valid."""
_NEXT = {"0": "1"} | {old: new for text in _ALPHABETS for old, new in zip(text, text[1:] + text[0], strict=True)}
_SWITCHES = ("", "true", "false")
"""These values are kept, because they decide which objects are rendered."""
_IDENTITY = (("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace"))
_SINGLE_WORD = re.compile(r"[\w./:-]{0,63}")
_VARIABLE_LINE = re.compile(r"(?m)^((?:export )?[\w.-]+=)?(.*)")


class DecoyContext(RenderContext):
    """Gives the templates another seed, and other values in the Secrets that they look up."""

    def ask(self, *query: str) -> Any:
        if query == ("seed",):
            return bytes(32)
        answer = super().ask(*query)
        return _disguise_secret(answer) if query[0] in ("object", "list") and query[2] == "Secret" else answer


def disguise_job(job: RenderJob, secret: SecretInputs) -> RenderJob:
    """Replaces the values and variables that come from Secrets, and forgets the generated values."""
    origins, variables, _ = secret
    values_from = (
        (origin, json.dumps(disguise(read_values({origin: content}))).encode() if origin in origins else content)
        for origin, content in job.values_from
    )
    single_values = (
        (origin, path, _disguise_bytes(content) if origin in origins else content)
        for origin, path, content in job.single_values
    )
    return job._replace(
        values_from=tuple(values_from),
        single_values=tuple(single_values),
        variables={name: disguise(text) if name in variables else text for name, text in job.variables.items()},
        calls=None,
        found_values=(),
    )


def disguise_files(files: Mapping[str, bytes], secret_paths: Collection[str]) -> dict[str, bytes]:
    return {path: _disguise_file(path, content) if path in secret_paths else content for path, content in files.items()}


def disguise_decrypted(value: Any, path: tuple[str, ...]) -> Any:
    """SOPS encrypts even the kind and the name of an object by default. Those are not secret."""
    return value if path in _IDENTITY else disguise(value)


def disguise(value: Any) -> Any:
    """Returns another value of the same form."""
    if isinstance(value, dict):
        return {name: disguise(member) for name, member in value.items()}
    if isinstance(value, list):
        return list(map(disguise, value))
    if isinstance(value, str):
        return _disguise_text(value)
    if value is None or isinstance(value, bool):
        return value
    return int(_disguise_text(str(value))) if isinstance(value, int) else 2 * value + 1


def _disguise_text(text: str) -> str:
    if text in _SWITCHES:
        return text
    with suppress(ValueError):  # a template may decode it
        decoded = b64decode(text, validate=True).decode("ascii")
        if decoded.isprintable() and decoded not in _SWITCHES:
            return b64encode(_disguise_text(decoded).encode()).decode()
    changed = re.sub(r"[0-9A-Za-z]|[^\0-\x7f]", lambda found: _NEXT.get(found[0], "x"), text)
    return changed if changed != text else "x" * len(text)


def _disguise_bytes(content: bytes) -> bytes:
    return _disguise_text(content.decode("latin-1")).encode()


def _disguise_file(path: str, content: bytes) -> bytes:
    """An .env file keeps the names of its variables."""
    if "env" not in posixpath.basename(path).split("."):
        return _disguise_bytes(content)
    text = content.decode(errors="replace")
    return _VARIABLE_LINE.sub(lambda line: (line[1] or "") + _disguise_text(line[2]), text).encode()


def _disguise_secret(found: Any) -> Any:
    """Annotations of more than a word are replaced too, because tools such as kubectl copy the data there."""
    if not isinstance(found, dict):
        return found and list(map(_disguise_secret, found))
    data = {key: _disguise_bytes(b64decode(text or "")) for key, text in dict_at(found, "data").items()}
    annotations = dict_at(found["metadata"], "annotations")
    copies = {name: disguise(text) for name, text in annotations.items() if not _SINGLE_WORD.fullmatch(text)}
    metadata = found["metadata"] | {"annotations": annotations | copies} if copies else found["metadata"]
    return found | {"metadata": metadata, "data": {key: b64encode(content).decode() for key, content in data.items()}}

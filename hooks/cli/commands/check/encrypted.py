"""Replaces the values that SOPS has encrypted by placeholders, so that the rest can be checked without a key."""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress

from hooks.aruba.model.marks import USER_DATA
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, Severity, unchecked
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.parsing.text import normalize_text
from hooks.component.render.files import LazyFiles, size_of

PLACEHOLDER = "ZW5jcnlwdGVk"
"""The word `encrypted` in base64, which also fits into the data of a Secret."""
_BY_TYPE = {"int": "1", "float": "1.0", "bool": "false"}
_CIPHERTEXT = re.compile(r"""(["']?)ENC\[AES256_GCM,[^\]]*type:(\w+)\]\1""")
_ENCRYPTED_KIND = re.compile(r"""(?m)^\s*["']?kind["']?:\s*["']?ENC\[""")
_METADATA = re.compile(r"(?m)^sops:.*\n(?:[ \t-].*\n?|\n)*?(?=^---|^\S|\Z)|^sops_\w+=.*\n?")
"""What SOPS appends to a YAML document or a dotenv file."""
_LONG_BASE64 = re.compile(rb"[A-Za-z0-9+/]{200,}={0,2}")
_VIOLATION = re.compile(r"(?= - at ')")
"""Where each item begins in Helm's list of the values that `values.schema.json` refuses."""
_ALTERNATIVES = re.compile(r"'(anyOf|oneOf|allOf)' failed|validation failed")
"""The items that follow explain this one, so a placeholder may have caused all of them."""


def excuse_placeholders(findings: Iterable[CheckFinding]) -> Iterator[CheckFinding]:
    """Turns the findings about placeholders into notes, because the real values may be valid.

    Helm reports all violations of a schema in one message. Those about other values remain an error.
    """
    for finding in findings:
        if _is_about_placeholder(finding):
            yield unchecked(f"the value of {finding.field} is encrypted", finding.subject, finding.field)
            continue
        if PLACEHOLDER not in finding.text:
            yield finding
            continue
        heading, *violations = _VIOLATION.split(finding.text)
        excused = [text for text in violations if PLACEHOLDER in text]
        certain = [text for text in violations if PLACEHOLDER not in text]
        yield finding._replace(severity=Severity.UNCHECKED, text="".join((heading, *excused)))
        if certain and not _ALTERNATIVES.search(finding.text):
            yield finding._replace(text="".join((heading, *certain)))


def _is_about_placeholder(finding: CheckFinding) -> bool:
    """Says whether a field's value is at fault, and is a placeholder. In the data of a Secret, that gets decoded."""
    if finding.is_about_name or not (finding.field and isinstance(finding.subject, CheckedObject)):
        return False
    steps = (int(step[1:-1]) if step[0] == "[" else step for step in re.findall(r"\[\d+\]|[^.\[]+", finding.field))
    return dig(finding.subject.raw, *steps) in (PLACEHOLDER, "encrypted")


def is_encrypted_user_data(obj: Raw) -> bool:
    """Whether this is user data of which only a placeholder is known. It would seem to use no variable."""
    values = (*dict_at(obj, "data").values(), *dict_at(obj, "stringData").values())
    return obj.get("type") == USER_DATA and PLACEHOLDER in values


class MaskedFiles(LazyFiles):
    """With `as_flux`, a whole encrypted file in base64 is masked too, because a Secret gets it as plain text."""

    def __init__(self, files: Mapping[str, bytes], as_flux: bool) -> None:
        self._files = files
        self._as_flux = as_flux

    def size(self, name: str) -> int:
        return size_of(self._files, name)

    def __getitem__(self, name: str) -> bytes:
        content = _mask_file(self._files[name])
        return _LONG_BASE64.sub(_mask_encoded_file, content) if self._as_flux and b"Secret" in content else content

    def __contains__(self, name: object) -> bool:
        return name in self._files

    def __iter__(self) -> Iterator[str]:
        return iter(self._files)

    def __len__(self) -> int:
        return len(self._files)


def _mask_file(content: bytes) -> bytes:
    if b"ENC[AES256_GCM," not in content:
        return content
    return mask_ciphertext(normalize_text(content)).encode(errors="replace")


def _mask_encoded_file(encoded: re.Match[bytes]) -> bytes:
    with suppress(ValueError):
        content = b64decode(encoded[0])
        if (masked := _mask_file(content)) != content:
            return b64encode(masked)
    return encoded[0]


def mask_ciphertext(text: str) -> str:
    if _ENCRYPTED_KIND.search(text):  # nothing is known about such an object
        return ""
    with suppress(ValueError, AttributeError):
        text = json.dumps({name: value for name, value in json.loads(text).items() if name != "sops"})
    return _CIPHERTEXT.sub(
        lambda found: _BY_TYPE.get(found[2], found[1] + PLACEHOLDER + found[1]), _METADATA.sub("", text)
    )

"""Decides whether new manifests only rotate secrets. It names the differences that are safe, and all others wait.

The data of a Secret and a `caBundle` may change, but only under the approved templates. A renewed certificate may
replace its predecessor anywhere, and under any templates, because it would otherwise expire. Together with one of
these, the checksums in the annotations of Pods and the generated names of Secrets may change, which restart the Pods.

The manifests include the Helm hooks.
"""

import re
from base64 import b64decode
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import Enum, auto
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.secrets import unwrap_base64
from hooks.component.model.digest import digest
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import POD_METADATA
from hooks.component.model.names import HOOK
from hooks.component.model.redaction import is_secret

_CHECKSUM = re.compile("[0-9a-f]{8,}")
_GENERATED_NAME = re.compile("(.+-)(?:[2456789bcdfghkmt]{10}|[0-9a-f]{6,})")
"""A name that ends with the hash of kustomize, or with a checksum."""
_CERTIFICATE = re.compile("(-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----)", re.DOTALL)

Path = tuple[str | int, ...]


class Difference(Enum):
    """What differs between two versions of the manifests."""

    SECRET = auto()
    """The data of a Secret, or a `caBundle`."""
    RENEWAL = auto()
    """A certificate has another validity, for the same key and the same names."""
    RESTART = auto()
    """A checksum in the annotations of Pods, or the generated name of a Secret."""
    POD_ANNOTATION = auto()
    """Another value of an annotation of Pods. It may only restart them, but it may also select a sidecar's image."""
    OTHER = auto()


def is_rotation(differences: Collection[Difference], *, has_approved_templates: bool) -> bool:
    causes = {Difference.RENEWAL, Difference.SECRET} if has_approved_templates else {Difference.RENEWAL}
    if causes.isdisjoint(differences):
        return not differences
    return set(differences) <= {*causes, Difference.RESTART}


def find_differences(running: Sequence[Raw], new: Sequence[Raw]) -> set[Difference]:
    running_names, new_names = _secret_names(running), _secret_names(new)
    replaced, replacing = _find_stems(running_names - new_names), _find_stems(new_names - running_names)
    before, after = _by_identity(running, replaced), _by_identity(new, replacing)
    found = {Difference.RESTART} if replaced or replacing else set()
    for identity in before.keys() | after.keys():
        if len(before[identity]) != len(after[identity]):
            return {Difference.OTHER}
        for old_obj, new_obj in zip(before[identity], after[identity], strict=True):
            found.update(_classify(new_obj, *change) for change in _find_changed_fields(old_obj, new_obj))
    return found


def _secret_names(manifests: Sequence[Raw]) -> set[str]:
    return {str(obj["metadata"].get("name")) for obj in manifests if is_secret(obj)}


def _find_stems(names: Collection[str]) -> dict[str, str]:
    """Returns each generated name with a placeholder for its hash."""
    return {found[0]: f"{found[1]}\0" for name in names if (found := _GENERATED_NAME.fullmatch(name))}


def _by_identity(manifests: Sequence[Raw], stems: Mapping[str, str]) -> defaultdict[str, list[Raw]]:
    """Groups the manifests, in which `stems` replace generated names. Hooks of different events can share a name."""
    groups = defaultdict(list)
    for manifest in manifests:
        obj = _replace_texts(manifest, stems) if stems else manifest
        meta = obj["metadata"]
        identity = [obj["kind"], meta.get("namespace"), meta.get("name"), annotations_of(obj).get(HOOK)]
        groups[digest(identity)].append(obj)
    return groups


def _replace_texts(value: Any, texts: Mapping[str, str]) -> Any:
    if isinstance(value, dict):
        return {name: _replace_texts(member, texts) for name, member in value.items()}
    if isinstance(value, list):
        return [_replace_texts(item, texts) for item in value]
    return texts.get(value, value) if isinstance(value, str) else value


def _find_changed_fields(old: Any, new: Any, path: Path = ()) -> Iterator[tuple[Path, Any, Any]]:
    """Yields the innermost fields that differ. A path is no text, because a key with dots could imitate another one."""
    if old == new:
        return
    if isinstance(old, dict) and isinstance(new, dict):
        for name in old.keys() | new.keys():
            if name in old and name in new:
                yield from _find_changed_fields(old[name], new[name], (*path, name))
            else:
                yield (*path, name), old.get(name), new.get(name)
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, items in enumerate(zip(old, new, strict=True)):
            yield from _find_changed_fields(*items, (*path, index))
    else:
        yield path, old, new


def _classify(obj: Raw, path: Path, old: Any, new: Any) -> Difference:
    are_texts = isinstance(old, str) and isinstance(new, str)
    if are_texts and _is_renewal(old, new):
        return Difference.RENEWAL
    if is_secret(obj) and path[0] in ("data", "stringData"):
        return Difference.SECRET
    if path[0] in ("spec", "webhooks") and path[-1] == "caBundle":
        return Difference.SECRET
    if are_texts and path[0] == "spec" and POD_METADATA.intersection(path[-2:-1]):
        are_checksums = _CHECKSUM.fullmatch(old) and _CHECKSUM.fullmatch(new)
        return Difference.RESTART if are_checksums else Difference.POD_ANNOTATION
    return Difference.OTHER


def _is_renewal(old: str, new: str) -> bool:
    """Says whether two texts, which may be in base64, differ only in the validity of their certificates."""
    with suppress(ValueError):
        old_parts, new_parts = _split_at_certificates(old), _split_at_certificates(new)
        if len(old_parts) > 1 and old_parts[::2] == new_parts[::2]:
            return list(map(_read_claims, old_parts[1::2])) == list(map(_read_claims, new_parts[1::2]))
    return False


def _split_at_certificates(text: str) -> list[str]:
    """Returns the parts of a text, of which every second is a certificate. Raises ValueError if it is unreadable."""
    plain = text if _CERTIFICATE.search(text) else b64decode(unwrap_base64(text), validate=True).decode()
    return _CERTIFICATE.split(plain)


def _read_claims(pem: str) -> tuple[object, ...]:
    """Returns all that a certificate says, apart from its serial number and its validity. Raises ValueError."""
    from cryptography import x509  # noqa: PLC0415 - the commands run without the extra

    try:
        certificate = x509.load_pem_x509_certificate(re.sub(r"(?m)^[ \t]+", "", pem).encode())
        return certificate.subject, certificate.issuer, certificate.public_key(), list(certificate.extensions)
    except Exception as error:  # the library's errors have no common class
        raise ValueError("the certificate cannot be read") from error

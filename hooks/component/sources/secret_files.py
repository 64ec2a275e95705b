"""The Secret that holds those files of a Blueprint that its readers must not see. `deploy` writes it.

The name of the Secret follows from that of the Blueprint, and its type is special. So a Blueprint cannot make the
operator read any other Secret.

Because a Blueprint has at most one such Secret, no old Secrets accumulate. A digest in the Blueprint ties it to the
content of the Secret.
"""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Mapping
from hashlib import sha256

from pydantic import TypeAdapter

from hooks.component.model.faults import Fault, missing, refused
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.sources.blueprint_versions import name_stem
from hooks.component.sources.secrets import SECRET, ObjectGetter

SECRET_TYPE = f"{SAP_OPERATOR_NAME}/files"
DATA_KEY = "files"
"""Its value is a JSON object with the content of each file in base64, by path."""
GUARD_PATH = "/needs an operator that knows spec.secretFilesDigest"
"""An entry of `spec.files` that accompanies the digest, so that a source that has lost the digest is refused."""
_FILES = TypeAdapter(dict[str, str])
_KUSTOMIZATION = re.compile(r"(^|/)(kustomization\.ya?ml|Kustomization)$")
_LITERAL = re.compile(rb"\w=(.+)")
_TOP_LEVEL_KEY = re.compile(rb"""(?m)^["']?(\w+)["']?\s*:""")
_KEY_IN_BRACES = re.compile(rb"""[{,]\s*["']?(\w+)["']?\s*:""")


def secret_name(blueprint: str) -> str:
    return f"blueprint-files-{name_stem(blueprint)}"


def encode(files: Mapping[str, bytes]) -> tuple[bytes, str]:
    """Returns the value for the Secret, and its digest for the Blueprint."""
    value = json.dumps({path: b64encode(content).decode() for path, content in files.items()}, sort_keys=True).encode()
    return value, sha256(value).hexdigest()


async def read_secret_files(
    namespace: str, blueprint: str, digest: str, component_namespace: str, client: ObjectGetter
) -> dict[str, str] | Fault:
    """Returns the files in base64. Only a Component in the Blueprint's Namespace may read them."""
    name, owner = secret_name(blueprint), f"Blueprint {namespace}/{blueprint}"
    if component_namespace != namespace:
        return refused(
            f"{owner} keeps files in a Secret (spec.secretFilesDigest), which only Components in its Namespace may "
            f"use: deploy the files to the Namespace {component_namespace}"
        )
    live = await client.get(SECRET, namespace, name)
    secret, advice = f"Secret {namespace}/{name} with files of {owner}", "restore it, or run deploy again"
    if live is None:
        return missing(f"{secret} does not exist: {advice}")
    if live.get("type") != SECRET_TYPE:
        return refused(f"{secret} does not have the type {SECRET_TYPE}: delete it, and run deploy again")
    try:
        value = b64decode((live.get("data") or {}).get(DATA_KEY) or "")
        if sha256(value).hexdigest() != digest:
            return missing(f"{secret} does not match spec.secretFilesDigest: {advice}")
        return _FILES.validate_json(value)
    except ValueError:
        return refused(f"the key {DATA_KEY} of {secret} is not a JSON object of strings: run deploy again")


def sensitive_contents(encoded: Mapping[str, str]) -> tuple[bytes, ...]:
    """Returns the files whose values no message may show.

    Manifests are left out: messages need their kinds and names, and their Secrets are known after the render. Of a
    kustomization, only the values of its literals count, because a plan must show its images and replicas.
    """
    found: list[bytes] = []
    for path, text in encoded.items():
        content = b64decode(text)
        if _KUSTOMIZATION.search(path):
            found += _LITERAL.findall(content)
        elif not _is_manifest(content):
            found.append(content)
    return tuple(found)


def _is_manifest(content: bytes) -> bool:
    """Values and settings can have a key `metadata` too."""
    keys = set(_TOP_LEVEL_KEY.findall(content))
    if content.lstrip().startswith(b"{"):
        keys.update(_KEY_IN_BRACES.findall(content))
    return keys >= {b"apiVersion", b"kind", b"metadata"}

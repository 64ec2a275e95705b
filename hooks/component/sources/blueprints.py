"""Reads the files of a Blueprint and keeps each version that a Component uses as a BlueprintVersion.

The Blueprint's controller (`hooks.component.controllers.blueprint`) deletes the versions that no Component uses.
"""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Mapping
from typing import NamedTuple

from hooks.component.archive import ENTRIES, LONGEST, clash
from hooks.component.model.blueprint import BlueprintSpec, BlueprintVersionSpec
from hooks.component.model.faults import Fault, missing, refused
from hooks.component.model.resources import BLUEPRINT, BLUEPRINT_VERSION
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact
from hooks.component.sources.secret_files import GUARD, read_secret_files, texts_to_hide
from hooks.component.sources.secrets import Reader
from hooks.component.sources.source import Resolved, Source, loaded, unmet_pin
from hooks.component.sources.versions import Version
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure, Stale

TOO_LARGE = re.compile(r"too large|larger than max")
"""In the API server's refusal of an object that etcd does not take. Its HTTP status can be 413 or 500."""


class AllFiles(NamedTuple):
    """The files of a Blueprint together with those in its Secret."""

    files: dict[str, str | bytes]
    hidden: tuple[bytes, ...]

    def as_source(self, artifact: Artifact) -> Source:
        return loaded(artifact, self.files)._replace(hidden=self.hidden)


async def current(
    namespace: str, name: str, home: str, spec: ComponentSpec, objects: Objects, deadline: Deadline, store: bool
) -> Resolved:
    """Returns the files that the Blueprint has now, for a Component in the Namespace `home`.

    With `store`, it makes sure that their version is stored.
    """
    live = await objects.get(BLUEPRINT, namespace, name, deadline)
    if isinstance(live, KubeFailure):
        return live
    if live is None:
        return missing(f"Blueprint {namespace}/{name} does not exist: create it, or change spec.sourceRef")
    if live["metadata"].get("deletionTimestamp"):
        return missing(f"Blueprint {namespace}/{name} is being deleted: change spec.sourceRef to another source")
    content = BlueprintSpec.model_validate(live.get("spec") or {})
    files = await all_files(namespace, name, content, home, objects, deadline)
    if not isinstance(files, AllFiles):
        return files
    version = Version.of(namespace, name, content)
    revision = f"generation:{live['metadata'].get('generation', 0)}"
    artifact = Artifact(url=version.url, digest=version.digest, revision=revision)
    if unmet := unmet_pin(spec, artifact):
        return unmet
    failure = await _store(version, revision, content, objects, deadline) if store else None
    return failure or files.as_source(artifact)


async def stored(artifact: Artifact, home: str, objects: Objects, deadline: Deadline) -> Source | KubeFailure | None:
    """Returns the files of a version that a Component's status names, also if the Blueprint has changed or is gone.

    None means that the version is no longer stored. The Blueprint's Secret has only the files of the last `deploy`.
    """
    version = Version.parse(artifact.url)
    if version is None:
        return None
    content = await _read(version, objects, deadline)
    if not isinstance(content, BlueprintSpec):
        return content
    files = await all_files(version.namespace, version.blueprint, content, home, objects, deadline)
    if isinstance(files, AllFiles):
        return files.as_source(artifact)
    return files if isinstance(files, KubeFailure) else None


async def all_files(
    namespace: str, name: str, content: BlueprintSpec, home: str, objects: Reader, deadline: Deadline
) -> AllFiles | Fault | KubeFailure:
    """Returns all files of a Blueprint or none, because the objects of a missing file would be pruned."""
    encoded: dict[str, str] | Fault | KubeFailure = {}
    if digest := content.secretFilesDigest:
        encoded = await read_secret_files(namespace, name, digest, home, objects, deadline)
    if not isinstance(encoded, dict):
        return encoded
    if digest:
        texts = {path: text for path, text in (content.files or {}).items() if path != GUARD}
        content = content.model_copy(update={"files": texts, "binaryFiles": (content.binaryFiles or {}) | encoded})
    files = files_of(content)
    if isinstance(files, str):
        return refused(f"Blueprint {namespace}/{name}: {files}")
    return AllFiles(files, texts_to_hide(encoded))


async def _read(version: Version, objects: Objects, deadline: Deadline) -> BlueprintSpec | KubeFailure | None:
    """Returns the files of a BlueprintVersion; None if it does not exist, or if somebody changed it."""
    found = await objects.get(BLUEPRINT_VERSION, version.namespace, version.object_name, deadline)
    if found is None or isinstance(found, KubeFailure):
        return found
    content = BlueprintSpec.model_validate(found.get("spec") or {})
    same = Version.of(version.namespace, version.blueprint, content) == version
    return content if same else None


async def _store(
    version: Version, revision: str, content: BlueprintSpec, objects: Objects, deadline: Deadline
) -> Fault | KubeFailure | None:
    """Makes sure that the BlueprintVersion exists. Two Components can do this at once: both apply the same content."""
    existing = await _read(version, objects, deadline)
    if existing is not None:
        return existing if isinstance(existing, KubeFailure) else None
    spec = BlueprintVersionSpec(
        blueprint=version.blueprint,
        digest=version.digest,
        revision=revision,
        files=content.files or {},
        binaryFiles=content.binaryFiles or None,
        secretFilesDigest=content.secretFilesDigest or None,
    )
    snapshot = {
        "apiVersion": BLUEPRINT_VERSION.api_version,
        "kind": BLUEPRINT_VERSION.kind,
        "metadata": {"namespace": version.namespace, "name": version.object_name},
        "spec": spec.model_dump(exclude_none=True),
    }
    answer = await objects.apply(BLUEPRINT_VERSION, snapshot, deadline)
    if not isinstance(answer, KubeFailure | Stale):
        return None
    where = f"Blueprint {version.namespace}/{version.blueprint}"
    if TOO_LARGE.search(answer.text):
        return refused(f"{where} is too large to store a copy of this version: use several Blueprints ({answer.text})")
    text = f"cannot store a copy of this version of {where}: {answer.text}"
    return answer._replace(text=text) if isinstance(answer, KubeFailure) else KubeFailure(text)


def files_of(spec: BlueprintSpec) -> dict[str, str | bytes] | str:
    """Returns the content of each file by its path, or what is wrong with the spec."""
    texts, encoded = spec.files or {}, spec.binaryFiles or {}
    if fault := _fault(dict.fromkeys(texts, "spec.files") | dict.fromkeys(encoded, "spec.binaryFiles")):
        return fault
    files: dict[str, str | bytes] = dict(texts)
    for path, text in encoded.items():
        if path in texts:
            return f"{path!r} is in spec.files and in spec.binaryFiles: remove one of them"
        try:
            files[path] = b64decode("".join(text.split()), validate=True)
        except ValueError:
            return f"{path!r} in spec.binaryFiles is not base64: encode it, or move it to spec.files"
    return files


def _fault(fields: Mapping[str, str]) -> str | None:
    """Finds a path that could not be the path of a file in a folder. `fields` says where each one stands."""
    if len(fields) > ENTRIES:
        return f"spec.files has more than {ENTRIES} files: use several Blueprints"
    for path, field in fields.items():
        if len(path) > LONGEST:
            return f"the path {path[:60]!r}... in {field} has more than {LONGEST} characters: shorten it"
        if not {"", ".", ".."}.isdisjoint(path.split("/")) or "\0" in path:
            return f"{path!r} in {field} is no valid path: write it relative, without '.', '..' or empty parts"
    if found := clash(fields, fields):
        return f"{found[0]!r} in {fields[found[0]]} is a file and the folder of {found[1]!r}: rename one of them"
    return None

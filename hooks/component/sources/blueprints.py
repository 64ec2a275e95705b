"""Reads the files of a Blueprint and keeps each version that a Component uses as a BlueprintVersion.

The Blueprint's controller (`hooks.component.controllers.blueprint`) deletes the versions that no Component uses.
"""

import re
from base64 import b64decode
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.archive import MAX_ENTRIES, MAX_PATH_LENGTH, Files, find_path_conflict
from hooks.component.model.blueprint import BlueprintSpec, BlueprintVersionSpec
from hooks.component.model.faults import Fault, FaultCause, fail_if_stale, missing, refused
from hooks.component.model.resources import BLUEPRINT, BLUEPRINT_VERSION
from hooks.component.model.spec import ObjectRef, SourceRef
from hooks.component.model.status import Artifact, SourceStatus
from hooks.component.sources import blueprint_archive
from hooks.component.sources.blueprint_versions import BlueprintVersionId
from hooks.component.sources.interface import Source, SourceRequest
from hooks.component.sources.secret_files import GUARD_PATH, read_secret_files, sensitive_contents
from hooks.component.sources.secrets import ObjectGetter
from hooks.component.sources.source import FetchedSource, ResolveResult, check_pin, source_from_files
from hooks.component.sources.unpacker import Unpacker
from hooks.kube.interface import ClusterClient

TOO_LARGE_ERROR = re.compile(r"too large|larger than max")
"""Matches the API server's error for an object that is too large for etcd. Its HTTP status can be 413 or 500."""


class BlueprintFiles(NamedTuple):
    """The files of a Blueprint together with those in its Secret."""

    files: dict[str, str | bytes]
    sensitive: tuple[bytes, ...]

    def as_source(self, artifact: Artifact) -> FetchedSource:
        return source_from_files(artifact, self.files)._replace(sensitive=self.sensitive)


@dataclass(frozen=True)
class BlueprintSource(Source):
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"Blueprint {self.namespace}/{self.name}"

    @classmethod
    def of(cls, namespace: str, ref: ObjectRef) -> "BlueprintSource":
        return cls(ref.namespace or namespace, ref.name)

    @property
    def object_key(self) -> Key:
        return Key(BLUEPRINT.group, BLUEPRINT.kind, self.namespace, self.name)

    async def find_kind(self, client: ClusterClient) -> ApiResource:
        return BLUEPRINT

    def is_watched(self, related: Iterable[str]) -> bool:
        return True

    def owns_artifact(self, url: str) -> bool:
        version = BlueprintVersionId.parse(url)
        return version is not None and version[:2] == (self.namespace, self.name)

    async def read_current(self, request: SourceRequest, last: SourceStatus | None) -> ResolveResult:
        """Returns the Blueprint's current files, and stores their version if the settings allow it."""
        access = request.access
        live = await access.client.get(BLUEPRINT, self.namespace, self.name)
        if live is None:
            return missing(f"{self} does not exist: create it, or change spec.sourceRef")
        if live["metadata"].get("deletionTimestamp"):
            return missing(f"{self} is being deleted: change spec.sourceRef to another source")
        content = BlueprintSpec.model_validate(live.get("spec") or {})
        files = await self._read_files(request, content)
        if not isinstance(files, BlueprintFiles):
            return files
        version = BlueprintVersionId.of(self.namespace, self.name, content)
        revision = revision_of(live["metadata"].get("generation", 0))
        artifact = Artifact(url=version.url, digest=version.digest, revision=revision)
        if unmet := check_pin(request.spec, artifact):
            return unmet
        if access.may_store() and (fault := await _store_version(version, revision, content, access.client)):
            return fault
        return files.as_source(artifact)

    async def load(self, request: SourceRequest, version: SourceStatus, artifact: Artifact) -> ResolveResult:
        """Returns the files of a stored version, also if the Blueprint has changed or is gone.

        The Blueprint's Secret has only the files of the last `deploy`.
        """
        stored = BlueprintVersionId.parse(artifact.url)
        content = await _read_version(stored, request.access.client) if stored else None
        files = await self._read_files(request, content) if isinstance(content, BlueprintSpec) else content
        if isinstance(files, BlueprintFiles):
            return files.as_source(artifact)
        return Fault(FaultCause.VERSION_GONE, "the version is not stored")

    async def _read_files(self, request: SourceRequest, content: BlueprintSpec) -> BlueprintFiles | Fault:
        client, unpacker = request.access.client, request.access.unpacker
        return await read_all_files(self.namespace, self.name, content, request.namespace, client, unpacker)


def blueprint_of(namespace: str, ref: SourceRef) -> tuple[str, str] | None:
    """Returns Namespace and name of the Blueprint that a Component in this Namespace names as its source."""
    return (ref.blueprint.namespace or namespace, ref.blueprint.name) if ref.blueprint else None


def revision_of(generation: int) -> str:
    return f"generation:{generation}"


async def read_all_files(
    namespace: str,
    name: str,
    content: BlueprintSpec,
    component_namespace: str,
    client: ObjectGetter,
    unpacker: Unpacker,
) -> BlueprintFiles | Fault:
    """Returns all files of a Blueprint or none, because the objects of a missing file would be pruned."""
    encoded: dict[str, str] = {}
    if digest := content.secretFilesDigest:
        found = await read_secret_files(namespace, name, digest, component_namespace, client)
        if isinstance(found, Fault):
            return found
        encoded = found
        texts = {path: text for path, text in (content.files or {}).items() if path != GUARD_PATH}
        content = content.model_copy(update={"files": texts, "binaryFiles": (content.binaryFiles or {}) | encoded})
    archived = await blueprint_archive.read_archive(content, unpacker, component_namespace)
    files = archived if isinstance(archived, str) else decode_files(content, archived)
    if isinstance(files, str):
        return refused(f"Blueprint {namespace}/{name}: {files}")
    return BlueprintFiles(files, sensitive_contents(encoded))


async def _read_version(version: BlueprintVersionId, client: ClusterClient) -> BlueprintSpec | None:
    """Returns the files of a BlueprintVersion; None if it does not exist, or if somebody changed it."""
    found = await client.get(BLUEPRINT_VERSION, version.namespace, version.object_name)
    if found is None:
        return None
    content = BlueprintSpec.model_validate(found.get("spec") or {})
    same = BlueprintVersionId.of(version.namespace, version.blueprint, content) == version
    return content if same else None


async def _store_version(
    version: BlueprintVersionId, revision: str, content: BlueprintSpec, client: ClusterClient
) -> Fault | None:
    """Makes sure that the BlueprintVersion exists. Two Components can do this at once: both apply the same content."""
    if await _read_version(version, client) is not None:
        return None
    fields: Raw = {"files": {}} | {field: value for field, value in content if value}
    spec = BlueprintVersionSpec(blueprint=version.blueprint, digest=version.digest, revision=revision, **fields)
    meta = {"namespace": version.namespace, "name": version.object_name}
    snapshot: dict[str, object] = {"apiVersion": BLUEPRINT_VERSION.api_version, "kind": BLUEPRINT_VERSION.kind}
    snapshot |= {"metadata": meta, "spec": spec.model_dump(exclude_none=True)}
    try:
        fail_if_stale(await client.apply(BLUEPRINT_VERSION, snapshot))
    except RequestFailed as error:
        name = f"Blueprint {version.namespace}/{version.blueprint}"
        if TOO_LARGE_ERROR.search(error.failure.server_message):
            return refused(f"{name} is too large to store a copy of this version: use several Blueprints ({error})")
        text = f"cannot store a copy of this version of {name}: {error}"
        raise RequestFailed(error.failure._replace(text=text)) from None
    return None


def decode_files(spec: BlueprintSpec, archived: Files | None = None) -> dict[str, str | bytes] | str:
    """Returns the files of the spec together with those from its archive, or what is wrong with them."""
    texts, encoded, archived = spec.files or {}, spec.binaryFiles or {}, archived or {}
    texts = {path: text for path, text in texts.items() if path != blueprint_archive.GUARD_PATH}
    fields = dict.fromkeys(texts, "spec.files") | dict.fromkeys(encoded, "spec.binaryFiles")
    if twice := sorted(fields.keys() & archived.keys()):
        return f"{twice[0]!r} is in {fields[twice[0]]} and in spec.archive: remove one of them"
    if fault := fields and (_check_paths(fields) or _check_together(fields | dict.fromkeys(archived, "spec.archive"))):
        return fault
    files: dict[str, str | bytes] = {**texts, **archived}
    for path, text in encoded.items():
        if path in texts:
            return f"{path!r} is in spec.files and in spec.binaryFiles: remove one of them"
        try:
            files[path] = b64decode("".join(text.split()), validate=True)
        except ValueError:
            return f"{path!r} in spec.binaryFiles is not base64: encode it, or move it to spec.files"
    return files


def _check_paths(fields: Mapping[str, str]) -> str | None:
    """Finds a path that could not be the path of a file in a folder. `fields` says where each one stands."""
    for path, field in fields.items():
        if len(path) > MAX_PATH_LENGTH:
            return f"the path {path[:60]!r}... in {field} has more than {MAX_PATH_LENGTH} characters: shorten it"
        if not {"", ".", ".."}.isdisjoint(path.split("/")) or "\0" in path:
            return f"{path!r} in {field} is not a valid path: use a relative path without '.', '..' or empty parts"
    return None


def _check_together(fields: Mapping[str, str]) -> str | None:
    if len(fields) > MAX_ENTRIES:
        return f"spec.files has more than {MAX_ENTRIES} files: use several Blueprints"
    if found := find_path_conflict(fields, fields):
        return f"{found[0]!r} in {fields[found[0]]} is a file and the folder of {found[1]!r}: rename one of them"
    return None

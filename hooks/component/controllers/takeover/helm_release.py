"""Finds out whether the chart of a new Component is installed already: by Helm, by Flux, or by an earlier Component.

Its first operation is then an upgrade, so that no install hook runs on a live application.

A release counts as installed as long as Helm's records exist, also for a Component that is deleted and created again.
If the records are missing or unreadable, or an earlier Component with the same name has left objects behind, the live
objects show the release, and the upgrade hooks run. If Flux has appended a digest to the version of a chart from an
OCIRepository, the digest is kept, because dropping it would restart Pods that have the version in their labels.
"""

import asyncio
import json
import re
import zlib
from base64 import b64decode
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import RequestRefused
from hooks.common.parsing.documents import find_objects
from hooks.common.times import parse_time
from hooks.component.controllers.takeover.chart_comparison import is_same_chart, version_with_digest
from hooks.component.engine.decide.fields.managed_fields import RELEASE_NAME
from hooks.component.engine.observe.access import if_permitted
from hooks.component.engine.observe.live import get_objects
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.model.annotations import own_delete_policy
from hooks.component.model.conversion.operation import convert_helm_release
from hooks.component.model.descriptions import default_kinds
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import HOOK
from hooks.component.model.owners import OwnerId, owner_of
from hooks.component.model.resources import WORKLOAD_KINDS
from hooks.component.model.status import Operation, OperationStage, OperationType, Takeover
from hooks.component.render.job import values_digest
from hooks.component.sources.secrets import SECRET
from hooks.kube.interface import ClusterClient

MAX_RECORD_BYTES = 64 * 2**20
"""Limits the unpacked record of a Helm release."""
SAMPLE_SIZE = 3
"""Objects that are read to see whether a chart without a readable release is installed."""
_SUCCEEDED = ("deployed", "superseded")
_ENDS_WITH_BLANKS = re.compile(r'(?: |\\[nt])\\n"')
"""Finds a string in JSON that has a blank or an empty line before its last line break."""


class HelmRelease(NamedTuple):
    """The last revision of a release."""

    revision: int
    installed: bool
    """Whether any revision has succeeded, and the release was not uninstalled."""
    values: str | None = None
    """The digest of the values, if this revision has succeeded and has the same chart as the Component."""
    deployed: datetime | None = None
    other_chart: bool = False
    """The record proves that the chart of the Component differs from that of this revision."""
    chart_version: str | None = None
    """See `Takeover.chartVersion`."""
    keeps_blanks: bool = False
    """See `Takeover.keepsBlanks`."""


class _LastRecord(NamedTuple):
    states: dict[int, str | None]
    """The status of each revision."""
    content: Raw


async def find_release(
    name: str, namespaces: Sequence[str], files: Mapping[str, str | bytes], client: ClusterClient
) -> HelmRelease | None:
    """Reads the release's last record. `namespaces` are the release's, and then those where Flux may store it."""
    found = await _read_last_record(name, namespaces, client)
    if found is None:
        return None
    (states, record), revision = found, max(found.states)
    installed = states[revision] != "uninstalled" and any(state in _SUCCEEDED for state in states.values())
    version = await asyncio.to_thread(version_with_digest, record.get("chart"), files)
    keeps_blanks = await asyncio.to_thread(_has_trailing_blanks, name, record)
    release = HelmRelease(revision, installed, chart_version=version, keeps_blanks=keeps_blanks)
    same_chart = await asyncio.to_thread(is_same_chart, record.get("chart"), files)
    if states[revision] != "deployed" or not same_chart:
        return release._replace(other_chart=same_chart is False)
    deployed = parse_time((record.get("info") or {}).get("last_deployed"))
    return release._replace(values=values_digest(record.get("config") or {}), deployed=deployed)


async def read_release_objects(name: str, namespaces: Sequence[str], client: ClusterClient) -> list[Key]:
    """Returns the objects in the release's last record. Those that name no Namespace get that of the release."""
    found = await _read_last_record(name, namespaces, client)
    if found is None:
        return []
    objects = await asyncio.to_thread(_read_manifest, name, found.content)
    manifests = (obj for raw in objects if isinstance(obj := read_manifest(raw, 0), Manifest))
    return [Key(obj.group, obj.kind, obj.namespace or namespaces[0], obj.name) for obj in manifests]


def _read_manifest(name: str, record: Raw) -> list[Raw]:
    objects, _ = find_objects({name: str(record.get("manifest") or "").encode(errors="replace")})
    return [raw for _, raw in objects]


def _has_trailing_blanks(name: str, record: Raw) -> bool:
    """The record does not name Helm's version. But without such a text, the older rule has the recorded result."""
    return bool(_ENDS_WITH_BLANKS.search(json.dumps(_read_manifest(name, record), default=str)))


async def _read_last_record(name: str, namespaces: Sequence[str], client: ClusterClient) -> _LastRecord | None:
    for namespace in dict.fromkeys(namespaces):
        selector = f"owner=helm,name={name}"
        records, secret = {}, None
        with suppress(RequestRefused):
            records = by_revision(await client.list(SECRET, selector=selector, namespace=namespace, metadata_only=True))
            secret = await client.get(SECRET, namespace, records[max(records)]["name"]) if records else None
        if not records:
            continue
        record = await asyncio.to_thread(unpack_record, secret) if secret else {}
        if record.get("namespace", namespace) == namespaces[0]:
            return _LastRecord({number: meta["labels"].get("status") for number, meta in records.items()}, record)
    return None


def by_revision(secrets: Iterable[Raw]) -> dict[int, Raw]:
    numbered = ((secret["metadata"]["labels"].get("version", ""), secret["metadata"]) for secret in secrets)
    return {int(text): meta for text, meta in numbered if text.isascii() and text.isdigit() and 0 < int(text) < 10**9}


def unpack_record(secret: Raw) -> Raw:
    """Decodes Helm's record: JSON, gzipped, in base64 twice. An unreadable record is empty, which causes an upgrade."""
    try:
        packed = b64decode(b64decode(secret["data"]["release"]))
        record = json.loads(zlib.decompressobj(wbits=31).decompress(packed, MAX_RECORD_BYTES))
    except (KeyError, ValueError, RecursionError, zlib.error):
        return {}
    return record if isinstance(record, dict) and isinstance(record.get("info"), dict) else {}


def takeover_operation(release: HelmRelease | None, revision: int, unchanged: bool) -> Operation:
    """Returns the first operation. If nothing changes, it continues the Helm release, and no Helm hook runs."""
    last = release or HelmRelease(revision=1, installed=True)
    offset = last.revision + (not unchanged) - revision
    takeover = Takeover(
        offset=offset,
        otherChart=last.other_chart,
        chartVersion=last.chart_version,
        keepsBlanks=last.keeps_blanks or None,
        keepsIntegers=True,
    )
    return Operation(
        type=OperationType.UPGRADE,
        stage=OperationStage.DONE if unchanged else OperationStage.PRE_HOOKS,
        revision=revision,
        startedAt=last.deployed if unchanged else None,
        takeover=takeover,
        converted=convert_helm_release(),
    )


async def is_installed(dependents: Iterable[Dependent], name: str, owner: OwnerId, client: ClusterClient) -> bool:
    """Says whether an object of this release exists, other than those that a deletion leaves behind.

    A restore may bring back only Secrets and cloud objects. So it counts only with a workload, if the chart has one.
    """
    applied = (obj for obj in dependents if not obj.unmanaged and not default_kinds()[obj.key[:2]].data)
    candidates = [obj for obj in applied if own_delete_policy(obj.body) is None]
    running = {obj.key for obj in candidates if obj.key[:2] in WORKLOAD_KINDS and not obj.tracks_result}
    samples = sorted(candidates, key=lambda obj: obj.key not in running)[:SAMPLE_SIZE]
    found = await if_permitted(get_objects(samples, client)) or {}
    present = [live for live in found.values() if not is_deleting(live) and HOOK not in annotations_of(live)]
    own_name = owner.text.partition("/")[2]  # after a restore, the objects have the ID of the old cluster
    own = {Key.of(obj) for obj in present if owner_of(obj).partition("/")[2] == own_name}
    return bool(own & running if running else own) or any(
        annotations_of(obj).get(RELEASE_NAME) == name for obj in present
    )

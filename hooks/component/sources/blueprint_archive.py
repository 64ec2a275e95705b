"""The compressed form of a Blueprint, `spec.archive`. `deploy` writes it if the files do not fit otherwise."""

import asyncio
import gzip
import io
from base64 import b64decode, b64encode

from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.archive import MIB, Files
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.sources.unpacker import Unpacker

MAX_UNPACKED_BYTES = 32 * MIB
"""Limits the tar stream. It is lower than for downloads, because a Blueprint has only 1.4 MiB of compressed data."""
UNPACK_WAIT = 1.0
"""Seconds for which a pass waits. Passes that wait for longer would occupy all of Metacontroller's workers."""
STILL_UNPACKING = KubeFailure("waiting for the Blueprint's archive to be unpacked", retry_after=2.0)
GUARD_PATH = "/needs an operator that knows spec.archive"
"""An entry of `spec.files` that accompanies each archive.

It is part of the stored format: an archive without it is refused, so that a source never seems to be empty.
"""


def to_spec(tar: bytes) -> BlueprintSpec:
    stream = io.BytesIO()
    with gzip.GzipFile(fileobj=stream, mode="wb", mtime=0) as packed:  # the header of `compress` varies with Python
        packed.write(tar)
    return BlueprintSpec(files={GUARD_PATH: ""}, archive=b64encode(stream.getvalue()).decode())


async def read_archive(spec: BlueprintSpec, unpacker: Unpacker, namespace: str) -> Files | str:
    """Returns the files in the archive, if any, or what is wrong with it. It uses the share of `namespace`."""
    has_guard = GUARD_PATH in (spec.files or {})
    if not spec.archive:
        return "spec.archive is missing: upgrade the operator's CRDs, and run deploy again" if has_guard else {}
    if not has_guard:
        return f"spec.archive needs the empty entry {GUARD_PATH!r} in spec.files: run the current deploy again"
    try:
        data = b64decode("".join(spec.archive.split()), validate=True)
    except ValueError:
        return "spec.archive is not base64: run deploy again"
    try:
        async with asyncio.timeout(UNPACK_WAIT):
            result = await unpacker.unpack(data, namespace, MAX_UNPACKED_BYTES)
    except TimeoutError:
        raise RequestFailed(STILL_UNPACKING) from None
    return f"spec.archive: {result}" if isinstance(result, str) else result.files

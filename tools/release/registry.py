"""Reads and writes an OCI registry with skopeo."""

import hashlib
import json
import re
import subprocess
import tempfile
from pathlib import Path

from tools.release.release import ReleaseError

INDEX_TYPE = "application/vnd.oci.image.index.v1+json"
RETRIES = 3
REVISION_LABEL = "org.opencontainers.image.revision"


def digest_of(content: bytes) -> str:
    return f"sha256:{hashlib.sha256(content).hexdigest()}"


def run_program(*argv: str | Path) -> bytes:
    """Returns the output of a program. Raises `ReleaseError` with its message if it fails."""
    try:
        process = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    except FileNotFoundError:
        raise ReleaseError(f"{argv[0]} is not installed: install it, and run this command again") from None
    if process.returncode != 0:
        raise ReleaseError(f"{argv[0]} failed: {process.stderr.decode(errors='replace').strip()}")
    return process.stdout


def _skopeo(command: str, *arguments: str, reference: str) -> bytes:
    """Runs skopeo with the reference as its last argument. Only a registry on loopback may use plain HTTP."""
    loopback = re.match(r"(127\.0\.0\.1|localhost)(:\d+)?/", reference)
    names = ("--src-tls-verify", "--dest-tls-verify") if command == "copy" else ("--tls-verify",)
    options = [f"--retry-times={RETRIES}", *(f"{name}={str(not loopback).lower()}" for name in names)]
    return run_program("skopeo", command, *options, *arguments, f"docker://{reference}")


def read_manifest(reference: str) -> bytes | None:
    """Returns None only if the registry says that the tag does not exist. Any other failure is an error."""
    try:
        return _skopeo("inspect", "--raw", reference=reference)
    except ReleaseError as error:
        if re.search(r"(manifest|name) unknown", str(error)):
            return None
        raise


def read_origin_of_archive(archive: Path) -> tuple[str, str]:
    """Returns the architecture of an image, and the commit that it was built from."""
    config = json.loads(run_program("skopeo", "inspect", "--config", f"oci-archive:{archive}"))
    return config["architecture"], config["config"].get("Labels", {}).get(REVISION_LABEL, "")


def push_image(archive: Path, reference: str) -> None:
    _skopeo("copy", "--format=oci", f"oci-archive:{archive}", reference=reference)


def push_unchanged(source: str, reference: str) -> str:
    """Copies the source with its digest, and returns the digest. The images of an index must be there already."""
    _skopeo("copy", "--preserve-digests", "--multi-arch=index-only", source, reference=reference)
    digest = digest_of(_skopeo("inspect", "--raw", reference=reference))
    print(f"pushed {reference}@{digest}", flush=True)
    return digest


def add_tag(existing: str, reference: str) -> None:
    """Gives an index or a chart another tag in its repository."""
    push_unchanged(f"docker://{existing}", reference)


def push_index(manifests: dict[str, bytes], reference: str) -> str:
    """Joins the image manifests of several architectures, which the repository already has. Returns the digest."""
    entries = [
        {
            "mediaType": json.loads(manifest).get("mediaType", "application/vnd.oci.image.manifest.v1+json"),
            "digest": digest_of(manifest),
            "size": len(manifest),
            "platform": {"architecture": architecture, "os": "linux"},
        }
        for architecture, manifest in sorted(manifests.items())
    ]
    with tempfile.TemporaryDirectory() as folder:
        index = {"schemaVersion": 2, "mediaType": INDEX_TYPE, "manifests": entries}
        Path(folder, "manifest.json").write_text(json.dumps(index), "utf-8")
        return push_unchanged(f"dir:{folder}", reference)

"""Packs a chart as a registry stores it. Helm itself writes this form only to a registry, not to a file."""

from __future__ import annotations

import gzip
import hashlib
import io
import json
import shutil
import tarfile
from pathlib import Path

import helm_python
import yaml

MANIFEST_TYPE = "application/vnd.oci.image.manifest.v1+json"


def copy_with_image(chart: Path, target: Path, image: str) -> None:
    """Copies a chart, and names its image in the annotation that the templates and `install` read."""
    shutil.copytree(chart, target)
    metadata = yaml.safe_load((chart / "Chart.yaml").read_text("utf-8"))
    metadata.setdefault("annotations", {})["image"] = image
    (target / "Chart.yaml").write_text(yaml.safe_dump(metadata, sort_keys=False), "utf-8")


def _remove_timestamps(package: Path) -> None:
    """Makes Helm's package reproducible, so that a repeated release can compare it with the published chart."""
    content = io.BytesIO()
    with tarfile.open(package) as source, tarfile.open(fileobj=content, mode="w") as target:
        for member in source:
            member.mtime, member.pax_headers = 0, {}
            target.addfile(member, source.extractfile(member))
    package.write_bytes(gzip.compress(content.getvalue(), mtime=0))


def write_archives(chart: Path, folder: Path) -> None:
    """Writes NAME-VERSION.tgz, and NAME-VERSION.chart.oci.tar with the same content in an OCI layout."""
    metadata = yaml.safe_load((chart / "Chart.yaml").read_text("utf-8"))
    package = Path(helm_python.package(str(chart), destination=str(folder)))
    _remove_timestamps(package)
    files = {"oci-layout": b'{"imageLayoutVersion": "1.0.0"}'}

    def add_blob(media_type: str, content: bytes) -> dict[str, object]:
        digest = hashlib.sha256(content).hexdigest()
        files[f"blobs/sha256/{digest}"] = content
        return {"mediaType": media_type, "digest": f"sha256:{digest}", "size": len(content)}

    manifest = {
        "schemaVersion": 2,
        "mediaType": MANIFEST_TYPE,
        "config": add_blob("application/vnd.cncf.helm.config.v1+json", json.dumps(metadata).encode()),
        "layers": [add_blob("application/vnd.cncf.helm.chart.content.v1.tar+gzip", package.read_bytes())],
    }
    entry = add_blob(MANIFEST_TYPE, json.dumps(manifest).encode())
    entry["annotations"] = {"org.opencontainers.image.ref.name": metadata["version"]}
    files["index.json"] = json.dumps({"schemaVersion": 2, "manifests": [entry]}).encode()
    with tarfile.open(package.with_suffix(".chart.oci.tar"), "w") as archive:
        for name in ("blobs", "blobs/sha256"):  # skopeo gives a folder without an entry to root, which only root may do
            member = tarfile.TarInfo(name)
            member.type, member.mode = tarfile.DIRTYPE, 0o755
            archive.addfile(member)
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))

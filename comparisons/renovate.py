"""Compares the versions that the real Renovate finds in a Flux repository before and after `import --flux`.

Usage: python -m comparisons.renovate REPOSITORY FOLDER, where FOLDER is the folder of one cluster.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from hooks.cli.checkout.source_folder import SourceFolder
from hooks.common.parsing.documents import find_objects
from hooks.component.importing.repository import Repository
from hooks.component.model.flux import APPLIED_KINDS
from hooks.component.sources.flux import SOURCE_IGNORE
from tests.e2e.programs import binary

EXAMPLE_CONFIGURATION = Path(__file__).parents[1] / "examples/shop/renovate.json5"
FLUX_CONFIGURATION = json.dumps({"flux": {"managerFilePatterns": [r"/\.ya?ml$/"]}})
"""What Renovate's manual recommends for a Flux repository."""
_MANAGERS = "flux,helm-values,kustomize,custom.jsonata"
"""The managers that read manifests. The versions of workflows or Dockerfiles would only improve the ratio."""
_DOCUMENT_START = re.compile(r"(?m)^(?=---)")
_REPLACED = re.compile(r"(?m)^# Replaces (\w+) [^/]+/(.+)$")


class Version(NamedTuple):
    dependency: str
    version: str
    digest: str = ""


def find_versions(repository: Path, configuration: str, managers: str = _MANAGERS) -> set[Version]:
    """Returns the versions that Renovate could update. It only extracts them, and looks none up.

    Without `managers`, the configuration chooses them.
    """
    (repository / "renovate.json5").write_text(configuration)
    options = ["--platform=local", "--dry-run=extract", "--onboarding=false"]
    if managers:
        options.append(f"--enabled-managers={managers}")
    with TemporaryDirectory() as home:
        environ = {"PATH": os.environ["PATH"], "HOME": home, "TMPDIR": home, "LOG_FORMAT": "json"}
        environ["RENOVATE_X_IGNORE_RE2"] = "true"  # that library needs an install script
        printed = subprocess.check_output([binary("renovate"), *options], cwd=repository, env=environ, text=True)
    records = [json.loads(line) for line in printed.splitlines() if line.startswith("{")]
    extractions = [record["packageFiles"] for record in records if record["msg"] == "Extracted dependencies"]
    assert extractions, printed
    found = (dep for files in extractions[0].values() for file in files for dep in file["deps"])
    return {
        Version(dep.get("packageName") or dep["depName"], dep.get("currentValue") or "", dep.get("currentDigest") or "")
        for dep in found
        if dep.get("skipReason") in (None, "github-token-required")
        and (dep.get("currentValue") or dep.get("currentDigest"))
    }


def switch_to_components(repository: Path, folder: str) -> int:
    """Replaces the Kustomizations and HelmReleases of a cluster by the output of `import`. Returns their number."""
    command = [sys.executable, "-m", "hooks", "import", "--flux", "-f", repository / folder, "--files", repository]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    replaced = _REPLACED.findall(done.stdout)
    assert replaced, done.stderr
    builds = Repository(SourceFolder(repository, ignore_file=SOURCE_IGNORE), "default")
    builds.follow(builds.build(folder))
    used = (repository / name for name in builds.used_files)  # other files can have objects with the same names
    for file in filter(Path.exists, used):  # a folder without a kustomization gets one only in memory
        documents = _DOCUMENT_START.split(file.read_text())
        file.write_text("".join(document for document in documents if _flux_name(document) not in replaced))
    (repository / "imported.yaml").write_text(done.stdout)
    return len(replaced)


def _flux_name(document: str) -> tuple[str, str] | None:
    """Returns the kind and the name of a Kustomization or a HelmRelease. Its Namespace may come from an overlay."""
    for _, obj in find_objects({"": document}).objects:
        if (obj["apiVersion"].partition("/")[0], obj["kind"]) in APPLIED_KINDS:
            return obj["kind"], obj.get("metadata", {}).get("name")
    return None


def compare(original: Path, folder: str) -> None:
    with TemporaryDirectory() as scratch:
        # The repository's own configuration would load presets from the network.
        ignored = shutil.ignore_patterns(".git", "renovate.json*", ".renovaterc*")
        repository = shutil.copytree(original, Path(scratch, "repository"), symlinks=True, ignore=ignored)
        before = find_versions(repository, FLUX_CONFIGURATION)
        print(f"Replaced {switch_to_components(repository, folder)} objects. Versions before: {len(before)}")
        print(f"Of these, with the same configuration: {len(before & find_versions(repository, FLUX_CONFIGURATION))}")
        after = find_versions(repository, EXAMPLE_CONFIGURATION.read_text())
    print(f"Of these, with the example's configuration: {len(before & after)}")
    for version in sorted(before - after):
        print("Lost:", *version)


if __name__ == "__main__":
    compare(Path(sys.argv[1]), sys.argv[2])

"""Reads the files of one version of the project, and runs its code in another process."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT

SCRIPTS = Path(__file__).parent / "scripts"
MANIFEST_FOLDERS = {"aruba": ".", "component": "component-operator"}
"""For each operator, the folder that contains `crds` and `metacontroller`."""


@dataclass(frozen=True)
class Tree:
    """The source tree of the release or the checkout. `home` is the home and working directory of its scripts."""

    root: Path
    home: Path

    def read(self, path: str) -> str:
        return (self.root / path).read_text("utf-8")

    def manifests(self, pattern: str) -> list[Object]:
        """Returns the objects in all files that match the pattern."""
        files = sorted(self.root.glob(pattern))
        return [item for file in files for item in parse_manifests(file.read_text("utf-8"))]

    def crds(self, operator: str) -> list[Object]:
        manifests = self.manifests(f"{MANIFEST_FOLDERS[operator]}/crds/**/*.yaml")
        return [item for item in manifests if item["kind"] == "CustomResourceDefinition"]

    def controllers(self, operator: str) -> list[Object]:
        """Returns the CompositeControllers and DecoratorControllers, including those of optional groups."""
        folder = f"{MANIFEST_FOLDERS[operator]}/metacontroller"
        of_groups = self.manifests(f"{folder}/*/compositecontrollers.yaml")
        return self.manifests(f"{folder}/compositecontrollers.yaml") + of_groups

    def run_script(self, name: str, request: Any) -> Any:
        """Runs a file of the folder `scripts`. It gets none of the user's settings, credentials or kubeconfigs."""
        result = subprocess.run(
            [sys.executable, "-P", SCRIPTS / name],
            input=json.dumps(request),
            env={"PATH": os.environ["PATH"], "HOME": str(self.home), "PYTHONPATH": str(self.root)},
            cwd=self.home,
            capture_output=True,
            text=True,
            timeout=REAL_TIMEOUT,
            check=False,
        )
        assert result.returncode == 0, f"{name} failed with the code in {self.root}:\n{result.stderr}"
        return json.loads(result.stdout)


def parse_manifests(text: str) -> list[Object]:
    return [item for item in yaml.load_all(text, yaml.CSafeLoader) if item]


def by_kind_and_name(items: list[Object]) -> dict[str, Object]:
    return {f"{item['kind']}/{item['metadata']['name']}": item for item in items}

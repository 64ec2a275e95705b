"""The real kubectl builds the kustomizations."""

from __future__ import annotations

import subprocess
import sys
from collections import Counter
from pathlib import Path

import yaml

from tests.support import kinds

TOP = Path(__file__).parents[2]
KUBECTL = Path(sys.executable).parent / "kubectl"


def build(folder: Path) -> Counter[str]:
    done = subprocess.run([KUBECTL, "kustomize", folder], capture_output=True, text=True, check=False, timeout=60)
    assert done.returncode == 0, done.stderr
    return Counter(thing["kind"] for thing in yaml.safe_load_all(done.stdout))


def test_the_crds():
    assert build(TOP / "crds") == {"CustomResourceDefinition": len(kinds.CORE_KINDS)}


def test_the_component_operator():
    """Each operator installs only its own kinds."""
    assert build(TOP / "component-operator" / "metacontroller") == {
        "CustomResourceDefinition": 3,
        "CompositeController": 2,
        "DecoratorController": 2,
        "ServiceAccount": 1,
        "ClusterRole": 2,
        "ClusterRoleBinding": 1,
    }


def test_the_whole_installation():
    assert build(TOP / "metacontroller") == {
        "CustomResourceDefinition": len(kinds.CORE_KINDS),
        "CompositeController": len(kinds.CORE_KINDS),
        "ServiceAccount": 1,
        "ClusterRole": 2,
        "ClusterRoleBinding": 1,
    }

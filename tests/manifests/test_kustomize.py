"""The real kubectl builds the kustomizations."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

from tests.manifests.commands import kustomize
from tests.support import kinds

pytestmark = pytest.mark.sweep

REPO_ROOT = Path(__file__).parents[2]


def count_kinds(folder: Path) -> Counter[str]:
    return Counter(item["kind"] for item in kustomize(folder))


def test_the_folder_of_the_component_operator_has_its_crds_controllers_and_rbac():
    assert count_kinds(REPO_ROOT / "component-operator" / "metacontroller") == {
        "CustomResourceDefinition": 3,
        "CompositeController": 2,
        "DecoratorController": 2,
        "ServiceAccount": 1,
        "ClusterRole": 2,
        "ClusterRoleBinding": 1,
        "ValidatingAdmissionPolicy": 1,
        "ValidatingAdmissionPolicyBinding": 1,
    }


def test_the_folder_metacontroller_has_the_crds_controllers_and_rbac_of_the_aruba_operator():
    assert count_kinds(REPO_ROOT / "metacontroller") == {
        "CustomResourceDefinition": len(kinds.CORE_KINDS),  # the kinds that are in no optional group
        "CompositeController": len(kinds.CORE_KINDS),
        "ServiceAccount": 1,
        "ClusterRole": 4,
        "ClusterRoleBinding": 1,
        "ValidatingAdmissionPolicy": 2,
        "ValidatingAdmissionPolicyBinding": 2,
    }

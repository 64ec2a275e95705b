"""Many StorageClasses bind a PVC only when a Pod mounts it, so the PVC of a guide needs a workload."""

import pytest
import yaml

from hooks.component.engine.read.workloads import claim_names
from tests.support.pages import steps


@pytest.mark.parametrize("task", ["Protect data", "Split or rename"])
def test_a_workload_in_the_same_file_mounts_the_pvc_of_a_guide(task: str) -> None:
    task_steps = steps("docs/apps/deletion.md", task)
    (file,) = (step for step in task_steps if step.file and "kind: PersistentVolumeClaim" in step.text)
    pvc, *others = yaml.safe_load_all(file.text)
    assert any(pvc["metadata"]["name"] in claim_names(item) for item in others)

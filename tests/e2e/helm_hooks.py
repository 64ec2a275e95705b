from __future__ import annotations

from tests.support.component.app import manifest
from tests.support.component.runs import with_helm_annotations


def hook(name: str, events: str) -> str:
    """Returns a Pod that is a hook for these events. A Pod ends sooner than a Job."""
    spec = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example.org/hook:1"}]}
    return with_helm_annotations(manifest("Pod", name, spec=spec), hook=events)

"""Versions of the CRD of Widgets."""

import yaml

from tests.support.component.app import WIDGET_GROUP
from tests.support.component.user import crd_manifest


def crd_with_versions(*names: str) -> str:
    """Returns the CRD of Widgets with these versions. The last one is the storage version."""
    crd = yaml.safe_load(crd_manifest(WIDGET_GROUP))
    (version,) = crd["spec"]["versions"]
    crd["spec"]["versions"] = [version | {"name": name, "storage": name == names[-1]} for name in names]
    return yaml.safe_dump(crd)

from __future__ import annotations

import yaml

from tests.support.artifacts import Repository
from tests.support.component.git_team import child, folder
from tests.support.component.rollbacks import claim
from tests.support.component.user import config_map

SETTINGS = config_map("settings")
SHOP = folder("apps", child("shop")) | folder("shop", SETTINGS, claim("data"))
VENDOR = Repository("vendor", "HelmChart")


def source(kind, name, namespace="default", **spec):
    metadata = {"name": name, "namespace": namespace}
    return yaml.safe_dump(
        {"apiVersion": "source.toolkit.fluxcd.io/v1", "kind": kind, "metadata": metadata, "spec": spec}
    )

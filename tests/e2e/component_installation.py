from __future__ import annotations

import yaml

from hooks.component.names import ACCOUNT
from tests.e2e.helm_installation import INSTALL_GUIDE
from tests.e2e.install_environment import InstallEnvironment
from tests.e2e.pages import follow_page, skip_command

WITH_HELM = ["Install with Helm/2. Install the Component operator"]


async def prepare_installation(env: InstallEnvironment) -> None:
    """Creates the Namespace, the token and the values, but installs nothing."""
    skipped = {"helm install": skip_command, "rollout status": skip_command}  # by a part of the command's text
    await follow_page(env, INSTALL_GUIDE, WITH_HELM, skipped, _adapt_to_cluster)


def _adapt_to_cluster(name: str, text: str) -> str:
    """Uses the cluster's own Metacontroller, and one replica, which saves the time of a second start."""
    values = yaml.safe_load(text)
    if name == "component/kustomization.yaml":
        return yaml.safe_dump(values | {"replicas": [{"name": ACCOUNT, "count": 1}]})
    del values["metacontroller"]
    return yaml.safe_dump(values | {"controller": {"replicas": 1}})

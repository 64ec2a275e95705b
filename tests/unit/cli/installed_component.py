"""A simulated installation of the Component operator, as `doctor` reads it."""

from __future__ import annotations

from hooks.cli.commands.doctor.component import check_operator
from hooks.cli.connection.cluster import CommandClient
from hooks.component.manifests import crds
from hooks.component.manifests.access import access_objects
from hooks.component.model.names import API_VERSION
from hooks.component.names import ACCOUNT, KEY_SECRET, NAMESPACE, operator_names
from hooks.manifests import all_controllers
from tests.manifests.chart.rendering import of_kind
from tests.support.time import LoopClock
from tests.unit.cli import installed  # the API paths and objects of a simulated installation

KEY_PATH = f"/api/v1/namespaces/{NAMESPACE}/secrets/{KEY_SECRET}"
DEPLOYER_PATH = "/api/v1/namespaces/shop/serviceaccounts/deployer"
CREATION_TIME = "2026-01-01T00:00:00Z"


def component(state="Ready", reason="", **metadata):
    ready = {"type": "Ready", "reason": reason, "message": "Why", "lastTransitionTime": CREATION_TIME}
    metadata = {"namespace": "shop", "name": "app", "generation": 1, "creationTimestamp": CREATION_TIME, **metadata}
    return {"metadata": metadata, "status": {"state": state, "observedGeneration": 1, "conditions": [ready]}}


DECORATORS = installed.COMPOSITE_CONTROLLERS.replace("compositecontrollers", "decoratorcontrollers")


class ComponentInstallation(installed.InstalledCluster):
    """A cluster with the Component operator, which has a default ServiceAccount unless `settings` say otherwise.

    `paths` has the API server's response for each path, and `is_allowed` answers access reviews.
    ACCOUNT names the operator's ServiceAccount, and also its Deployment and Service.
    """

    def __init__(self, **settings: str) -> None:
        super().__init__()
        settings = {"default_service_account": "deployer", **settings}
        env = [{"name": f"COMPONENT_{name.upper()}", "value": value} for name, value in settings.items() if value]
        hooks = installed.workload(
            ACCOUNT, NAMESPACE, "a/component-operator:1", {"app": "hooks"}, env=env, args=["--operator=component"]
        )
        self.paths = {
            path.replace(installed.NAME, ACCOUNT).replace(installed.NAMESPACE, NAMESPACE): content
            for path, content in self.paths.items()  # the base class uses the names of the Aruba operator
        }
        self.paths |= {f"{installed.CRDS}/{crd['metadata']['name']}": installed.established(crd) for crd in crds()}
        self.paths |= {
            installed.COMPOSITE_CONTROLLERS: {
                "items": of_kind("CompositeController", all_controllers(operator_names()))
            },
            DECORATORS: {"items": of_kind("DecoratorController", all_controllers(operator_names()))},
            installed.DEPLOYMENTS: {"items": [hooks]},
            f"/apis/{API_VERSION}/components": {"items": [component()]},
            KEY_PATH: installed.secret(key="k" * 32),
            DEPLOYER_PATH: {},
        }
        self.paths |= installed.policy_paths(access_objects(default_account=settings["default_service_account"]))
        self.client = self.http_client()
        self.cluster = CommandClient(self.client, LoopClock())

    async def problems(self) -> str:
        """Returns the findings of `doctor` that are not OK, one in each line."""
        return "\n".join([str(item) async for item in check_operator(self.cluster, self.client) if item.level != "ok"])

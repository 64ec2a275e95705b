"""Routes of the container service: clusters, one pool of a cluster, and its kubeconfig (api §8.15)."""

from base64 import b64encode

from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.api import ApiRequest
from hooks.fakes.aruba_cloud.collection import Collection, Subroutes
from hooks.fakes.aruba_cloud.container import kubeconfig, pools
from hooks.fakes.aruba_cloud.errors import not_found, wrong_state
from hooks.fakes.aruba_cloud.resource import Json

_POOL_FIELD_NAMES = {"minNode": "minCount", "maxNode": "maxCount"}


class ClusterCollection(Collection):
    def subroutes(self) -> Subroutes:
        return {"download": {"GET": self.handle_download}, "nodepools/{pool}": {"PUT": self.handle_pool_update}}

    def handle_download(self, request: ApiRequest) -> Response:
        cluster = self.find(request)
        if cluster.state not in ("Active", "Updating"):
            raise wrong_state()
        content = kubeconfig.current_kubeconfig(self.world, cluster)
        if self.world.quirks.kubeconfig_form != "plain":
            content = b64encode(content.encode()).decode()
        return JSONResponse({"name": f"{cluster.name}.yaml", "content": content})

    def handle_pool_update(self, request: ApiRequest) -> Response:
        cluster, name = self.find(request), request.path.rpartition("/")[2]
        existing, properties = cluster.properties["nodePools"], bodies.dig(request.body, "properties")
        if all(pool["name"] != name for pool in existing):
            raise not_found()
        if not cluster.settled:
            raise wrong_state()
        fields: Json = properties if isinstance(properties, dict) else {}
        changes = {
            _POOL_FIELD_NAMES.get(member, member): value for member, value in fields.items() if value is not None
        }
        cluster.properties["nodePools"] = pools.with_changed_pool(self.world, existing, changes | {"name": name})
        lifecycle.begin_transition(self.world, cluster, "Updating", "update")
        return JSONResponse(self.body(cluster))

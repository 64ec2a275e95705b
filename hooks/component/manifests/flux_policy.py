"""The NetworkPolicy that lets the operator download artifacts from Flux's source controller."""

from hooks.common.kube_types.objects import Raw
from hooks.component.names import NAME, NAMESPACE
from hooks.manifests.yaml_writer import banner, render_manifest

FOLDER = "component-operator/flux"
FLUX_NAMESPACE = "flux-system"
ARTIFACT_SERVERS = ("source-controller", "source-watcher")
"""The label `app` of the controllers that serve artifacts. The second one serves ExternalArtifacts."""
ARTIFACT_PORT = "http"
"""The name of the source controller's container port."""
NAMESPACE_LABEL = "kubernetes.io/metadata.name"
_NOTES = (
    "Lets the Component operator download artifacts from Flux's source controller and source-watcher.",
    "The second peer is for Flux's own controllers, which would lose their access if this were the only policy.",
)


def flux_policy(namespace: str, flux_namespace: str) -> Raw:
    """Returns the policy for an operator in `namespace`."""
    operator = {
        "namespaceSelector": {"matchLabels": {NAMESPACE_LABEL: namespace}},
        "podSelector": {"matchLabels": {"app.kubernetes.io/name": NAME, "app.kubernetes.io/component": "hooks"}},
    }
    flux_controllers: Raw = {"podSelector": {}}
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "NetworkPolicy",
        "metadata": {"name": f"allow-{NAME}", "namespace": flux_namespace},
        "spec": {
            "podSelector": {"matchExpressions": [{"key": "app", "operator": "In", "values": list(ARTIFACT_SERVERS)}]},
            "policyTypes": ["Ingress"],
            "ingress": [{"from": [operator, flux_controllers], "ports": [{"port": ARTIFACT_PORT, "protocol": "TCP"}]}],
        },
    }


def render_flux_policy(namespace: str | None = None, flux_namespace: str | None = None) -> str:
    """Returns the manifest. None stands for the standard Namespace."""
    policy = flux_policy(namespace or NAMESPACE, flux_namespace or FLUX_NAMESPACE)
    return render_manifest(banner("hooks/component/manifests"), [policy], *_NOTES)


def generate_files() -> dict[str, str]:
    return {f"{FOLDER}/network-policy.yaml": render_flux_policy()}

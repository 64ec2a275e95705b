"""The subresource `scale` of workloads, through which `kubectl scale` changes the number of replicas."""

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object, metadata, with_metadata

SCALE_TYPE = {"group": "autoscaling", "version": "v1", "kind": "Scale"}
_SCALABLE = ("deployments", "replicasets", "statefulsets")
_SHOWN_METADATA = ("name", "namespace", "uid", "resourceVersion", "creationTimestamp")


def is_scalable(resource: Resource) -> bool:
    return resource.group == "apps" and resource.plural in _SCALABLE


def scale_of(workload: Object) -> Object:
    return {
        "apiVersion": "autoscaling/v1",
        "kind": "Scale",
        "metadata": {name: value for name, value in metadata(workload).items() if name in _SHOWN_METADATA},
        "spec": {"replicas": workload["spec"].get("replicas", 1)},
        "status": {"replicas": (workload.get("status") or {}).get("replicas", 0)},
    }


def with_scale(workload: Object, scale: Object) -> Object:
    """Returns the workload with the replicas of a Scale. Its resourceVersion, if any, is a precondition."""
    spec = scale.get("spec")
    replicas = spec.get("replicas", 0) if isinstance(spec, dict) else 0  # clients omit a zero
    scaled = with_metadata(workload, resourceVersion=metadata(scale).get("resourceVersion"))
    return {**scaled, "spec": {**workload["spec"], "replicas": replicas}}

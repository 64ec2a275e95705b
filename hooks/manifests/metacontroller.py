"""The optional Metacontroller of a chart: its values, and a subchart with its CRDs.

Helm must know the kind CompositeController before it reads the templates. Only a folder `crds` is applied that early,
and only that of a subchart can be switched off.
"""

from hooks.common.kube_types.objects import Raw
from hooks.manifests.chart_values import NAME, STRING, flag_value, name_value, probe_values
from hooks.manifests.chart_values_files import ChartValue
from hooks.manifests.yaml_writer import banner, render_manifest

MIN_VERSION = "4.17.2"
"""The oldest supported version."""
VERSION = "4.22.8"
"""The version that the charts install."""
_GROUP = "metacontroller.k8s.io"
_MEMORY = {"type": "string", "pattern": r"^[0-9]+(\.[0-9]+)?[MG]i?$"}
_SCOPES = (("CompositeController", "Cluster"), ("DecoratorController", "Cluster"), ("ControllerRevision", "Namespaced"))
"""Metacontroller watches all three kinds, even if there are no objects of them."""

METACONTROLLER_VALUES = (
    flag_value(
        "metacontroller.enabled",
        False,
        "install Metacontroller in the release's namespace; only for a cluster that has none",
    ),
    ChartValue("metacontroller.image.registry", "ghcr.io", STRING, "registry of Metacontroller's image"),
    ChartValue(
        "metacontroller.image.repository",
        "metacontroller/metacontroller",
        STRING,
        "repository of Metacontroller's image",
    ),
    ChartValue(
        "metacontroller.image.tag", f"v{VERSION}", STRING, "tag of Metacontroller's image; `@sha256:…` may follow"
    ),
    ChartValue(
        "metacontroller.args",
        ["--discovery-interval=20s", "--client-go-qps=100", "--client-go-burst=200", "--workers=20"],
        {"type": "array", "items": STRING},
        "Metacontroller's arguments. With this default, the chart takes `--client-go-qps` and "
        "`--client-go-burst` from `requestLimit`",
    ),
    ChartValue(
        "metacontroller.requestLimit",
        500,
        {"type": "integer", "minimum": 1, "maximum": 100_000},
        "requests per second that Metacontroller may send to the API server; the burst limit is twice as "
        "high. Ignored if you change `args`",
    ),
    ChartValue(
        "metacontroller.resources",
        {"requests": {"cpu": "50m", "memory": "128Mi"}},
        {"type": "object"},
        "Metacontroller's resource requests and limits. With this default, the chart takes the memory "
        "from `memoryRequest` and `memoryLimit`",
    ),
    ChartValue(
        "metacontroller.memoryRequest",
        "128Mi",
        _MEMORY,
        "Metacontroller's memory request; ignored if you change `resources`. The command `install` raises it "
        "in a large cluster",
    ),
    ChartValue(
        "metacontroller.memoryLimit",
        "2Gi",
        _MEMORY,
        "Metacontroller's memory limit; ignored if you change `resources`. The command `install` raises it in "
        "a large cluster",
    ),
    *probe_values("metacontroller", "Metacontroller's"),
    ChartValue(
        "metacontroller.namespace",
        "metacontroller",
        {**NAME, "minLength": 1},
        "Namespace of a Metacontroller that this chart does not install",
    ),
    name_value(
        "metacontroller.serviceAccount",
        "ServiceAccount of a Metacontroller that this chart does not install, if the chart must grant it "
        "permissions; usually not needed",
    ),
    ChartValue("metacontroller.global", None, {"type": "object"}, "set by Helm; ignored", in_values_file=False),
)


def subchart_files(chart: str) -> dict[str, str]:
    """Returns the text of each file by its path. `chart` is the folder of the parent."""
    header, folder = banner("hooks/manifests/metacontroller.py"), f"{chart}/charts/metacontroller"
    description = "CRDs of Metacontroller"
    metadata = {"apiVersion": "v2", "name": "metacontroller", "description": description, "version": VERSION}
    crds = render_manifest(header, [_crd(kind, scope) for kind, scope in _SCOPES])
    return {f"{folder}/Chart.yaml": render_manifest(header, [metadata]), f"{folder}/crds/kinds.yaml": crds}


def _crd(kind: str, scope: str) -> Raw:
    """Returns a CRD that keeps every field: Helm never upgrades it, so it must also fit later versions."""
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    version = {"name": "v1alpha1", "served": True, "storage": True, "subresources": {"status": {}}, "schema": schema}
    # The API server requires this annotation for groups below k8s.io.
    annotations = {"api-approved.kubernetes.io": "unapproved, the group belongs to Metacontroller"}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{_GROUP}", "annotations": annotations},
        "spec": {"group": _GROUP, "scope": scope, "names": {"kind": kind, "plural": plural}, "versions": [version]},
    }

"""KaaS: a managed Kubernetes cluster. One PUT has all its node pools, and removes those that it lacks (api §8.15)."""

from datetime import timedelta
from typing import Annotated, Any

from pydantic import Field

from hooks.aruba.kinds import nodepool
from hooks.aruba.kinds.elasticip import Period, billing_period
from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VPC_FIELD
from hooks.aruba.model.fields import version_numbers, without_none
from hooks.aruba.model.impossible import ADDRESS, PREFIX
from hooks.aruba.model.kind import Collection, Kind, Names, Part, Put, Refusal, Translation
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, AtLeast, Column, Grows, Ignored, Keyed, OnDelete, ReadBy, To, Version
from hooks.aruba.model.output import ConnectedStatus, ConnectionSecret, Download, Output, kubeconfig
from hooks.aruba.model.schema import InVpcSpec, Ref, Schema
from hooks.common.kube_types.objects import Raw

_CIDR = Field(pattern=f"^{ADDRESS}/{PREFIX}$", max_length=18)
_VERSION = Field(pattern=r"^[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}$", max_length=11)
_ACCESS = "apiServerAccessProfile"


def allowed_ranges(live: Live) -> object:
    """Returns the allowed ranges. A profile without ranges gives an empty list, because None would mean hidden."""
    return None if live.get(_ACCESS) is None else live.get(f"{_ACCESS}.authorizedIpRanges") or []


class ApiServer(Schema):
    """Who can reach the API server."""

    allowedCIDRs: Annotated[
        tuple[Annotated[str, _CIDR], ...] | None,
        At(f"{_ACCESS}.authorizedIpRanges"),
        ReadBy(allowed_ranges),
        Field(max_length=100),
    ] = None
    """Address ranges that may connect to the API server. An empty list allows all."""
    private: Annotated[bool | None, At(f"{_ACCESS}.enablePrivateCluster")] = None
    """Whether the API server has only a private address."""


class KaaSSpec(InVpcSpec):
    """A managed Kubernetes cluster."""

    kubernetesVersion: Annotated[str, At("kubernetesVersion.value"), Version(), Grows(), AtLeast(), _VERSION]
    """Minimum Kubernetes version, for example 1.33.2. Raising it upgrades the cluster."""
    vpcReference: Annotated[Ref, To("VPC"), At("vpc")]
    """The VPC of the cluster."""
    subnetReference: Annotated[Ref, To("Subnet"), At("subnet")]
    """The subnet that the cluster is connected to."""
    nodeCIDR: Annotated[str, At("nodeCidr.address"), _CIDR]
    """Range of the subnet that the cluster creates for its nodes. It must not overlap with a subnet of the VPC."""
    podCIDR: Annotated[str | None, At("podCidr"), _CIDR] = None
    """Range of the Pods' addresses. By default the platform chooses it."""
    nodePools: Annotated[
        tuple[nodepool.NodePool, ...],
        At("nodePools"),
        Keyed(
            "name",
            nodepool.creation_dates,
            fixed=("zone",),
            disruptive=("flavorName",),
            inherited=nodepool.initial_sizes,
        ),
        Field(min_length=1, max_length=50),
    ]
    """The node pools. A pool that you remove here is deleted only if the operator created it."""
    highAvailability: Annotated[bool | None, At("ha"), Grows()] = None
    """Whether the control plane is redundant. It cannot be turned off again."""
    maxStorageGB: Annotated[int | None, At("storage.maxCumulativeVolumeSize"), Field(ge=1, le=1_000_000)] = None
    """Limit in GB for all volumes of the cluster together."""
    apiServer: ApiServer | None = None
    """Who can reach the API server."""
    billingPeriod: Annotated[Period, At("billingPlan.billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the cluster."""
    deleteLoadBalancerIPs: Annotated[bool, OnDelete("deleteOnCascade"), Ignored("it is only used at deletion")] = False
    """If true, deleting the cluster also deletes the public addresses of its load balancers. This includes addresses that you manage with an ElasticIP object."""  # noqa: E501 - one text, shown whole by kubectl explain
    connectionSecret: ConnectionSecret | None = None
    """Secret that gets the kubeconfig in the key "value". The operator refreshes it daily and after an upgrade."""


class KaaSStatus(ConnectedStatus):
    """Observed state of a KaaS."""

    kubernetesVersion: Annotated[str | None, At("kubernetesVersion.value"), Column("Version")] = None
    """Version that the cluster runs. If an upgrade was refused, the spec can be set back to this version."""
    nodes: Annotated[int | None, ReadBy(nodepool.node_count), Column("Nodes", type="integer")] = None
    """Number of nodes in all pools."""
    managementIP: Annotated[str | None, At("managementIp"), Column("Management IP", priority=1)] = None
    """Management address of the cluster, if the cloud reports it."""


def to_request(properties: Raw) -> Raw:
    """Converts the pools, and repeats a scheduled upgrade unless the request asks for another version.

    A PUT with only the running version may cancel that upgrade (api §8.15).
    """
    version = properties["kubernetesVersion"]
    scheduled = version.get("scheduled")
    keeps_version = scheduled is not None and scheduled["from"] == version["value"]
    return {
        **properties,
        "kubernetesVersion": scheduled["request"] if keeps_version else {"value": version["value"]},
        "nodePools": [nodepool.to_request(pool) for pool in properties["nodePools"]],
    }


def running_version(live: Live) -> Any:
    """Returns the running version; None if a plan's PUT has replaced it with that of a scheduled upgrade."""
    return None if live.get("kubernetesVersion.upgradeDate") else live.get("kubernetesVersion.value")


def _version(live: Live) -> Raw:
    """Returns the running version, and what `to_request` needs to repeat a scheduled upgrade."""
    running = running_version(live)
    target, date = (live.get(f"kubernetesVersion.upgradeTo.{name}") for name in ("value", "scheduledAt"))
    if not (running and target and date) or version_numbers(target) <= version_numbers(running):
        return {"value": running}
    return {"value": running, "scheduled": {"from": running, "request": {"value": target, "upgradeDate": date}}}


def from_response(live: Live) -> Live:
    """Returns the resource in the shape of a request. A plan's resource has that shape already."""
    properties = {
        "kubernetesVersion": _version(live),
        "nodeCidr": {"address": live.get("nodecidr.address") or live.get("nodeCidr.address")},
        "podCidr": live.get("podcidr.address") or live.get("podCidr"),
        "nodePools": nodepool.from_response(live),
        **{name: live.get(name) for name in ("vpc", "subnet", "ha", "storage", "billingPlan", _ACCESS)},
    }
    return live._replace(body={**live.body, "properties": without_none(properties)})


def newer_version_note(spec: KaaSSpec, live: Live) -> str | None:
    """Warns if the cluster is newer than the spec: the platform upgrades versions that are no longer supported."""
    running = str(running_version(live) or "")
    if version_numbers(running) <= version_numbers(spec.kubernetesVersion):
        return None
    advice = f"set spec.kubernetesVersion to {running}"
    return f"the cluster runs {running} and the operator does not downgrade it to {spec.kubernetesVersion}: {advice}"


def version_advice(spec: KaaSSpec) -> str:
    return f"The cloud does not offer spec.kubernetesVersion {spec.kubernetesVersion} here: choose one from its console"


def node_cidr_advice(spec: KaaSSpec) -> str:
    return f"Set spec.nodeCIDR to a private range that no subnet of the VPC overlaps with, instead of {spec.nodeCIDR}"


_MUTABLE_FIELDS = ("kubernetesVersion", "nodePools", "highAvailability", "maxStorageGB", "billingPeriod")
_POOL = {"name": "main", "flavorName": "K2A4", "zone": "ITBG-1", "nodes": 2}
_SAMPLE = {
    "kubernetesVersion": "1.33.2",
    **VPC_FIELD,
    "subnetReference": {"name": "shop-front", "namespace": "default"},
    "nodeCIDR": "172.16.0.0/24",
    "nodePools": [_POOL],
    **PROJECT_FIELD,
}

KAAS = Kind(
    names=Names("KaaS", "kaases", "kas", "arukas"),
    evidence="OpenAPI, clients, reports",
    spec=KaaSSpec,
    status=KaaSStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Container/kaas"),
    fixed={"preset": False, "ha": False},
    delete_query={"deleteOnCascade": "false"},
    parts=(
        Part("nodeCidr.name", "nodecidr.uri", "Subnet"),
        Part("securityGroup.name", "securityGroup.uri", "SecurityGroup"),
    ),
    may_leave=("BlockStorage", "ElasticIP"),
    changes=(
        Put(
            ("tags", *_MUTABLE_FIELDS, "apiServer.allowedCIDRs", "apiServer.private"),
            body=("kubernetesVersion", "nodePools", "ha", "storage", "billingPlan", _ACCESS),
            may_be_ignored=("nodePools",),  # each PUT disturbs the cluster for minutes
            translated=True,
        ),
    ),
    translation=Translation(to_request, from_response, dict),
    checks=nodepool.CHECKS,
    impossible=nodepool.IMPOSSIBLE,
    notes=(newer_version_note,),
    refusals=(
        Refusal(r"\bKubernetesVersion\b", version_advice, also_changes=True),
        Refusal(r"\bNodeCidr\b", node_cidr_advice),
        *nodepool.REFUSALS,
    ),
    output=Output(Download("value", "download", kubeconfig, "kubernetesVersion.value")),
    recreate=False,
    group="containers",
    irreplaceable=True,
    max_job_duration=timedelta(minutes=45),
    may_be_absent=("maxStorageGB",),
    sample=_SAMPLE,
    full_sample={
        **REGIONAL_FIELDS,
        **_SAMPLE,
        "podCIDR": "10.244.0.0/16",
        "nodePools": [_POOL, _POOL | {"name": "jobs", "zone": "ITBG-2", "autoscaling": {"min": 1, "max": 5}}],
        "highAvailability": True,
        "maxStorageGB": 200,
        "apiServer": {"allowedCIDRs": ["203.0.113.0/24"], "private": False},
        "billingPeriod": "Hour",
        "deleteLoadBalancerIPs": False,
        "connectionSecret": {"name": "shop-kubeconfig"},
    },
)

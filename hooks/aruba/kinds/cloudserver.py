"""CloudServer: responses have another shape than requests, and changes need actions instead of a PUT (api §8.9)."""

from collections.abc import Iterator, Mapping
from typing import Annotated, Any, Literal

from pydantic import Field

from hooks.aruba.kinds.elasticip import billing_period
from hooks.aruba.kinds.samples import PROJECT_FIELD, VPC_FIELD, ZONAL_FIELDS
from hooks.aruba.model.kind import (
    Action,
    Check,
    Collection,
    Impossible,
    Kind,
    Names,
    Put,
    ReferenceCheck,
    Refusal,
    Switch,
    Versions,
)
from hooks.aruba.model.live import Ids, Live, last_segment
from hooks.aruba.model.marks import (
    Added,
    At,
    CaseInsensitive,
    Column,
    Confidential,
    DefaultFrom,
    Exclusive,
    Ignored,
    Of,
    ReadBy,
    To,
    Variables,
)
from hooks.aruba.model.resize import Rebuild, Resize, ResizeRecord
from hooks.aruba.model.schema import CommonStatus, InVpcSpec, Ref, Schema, SecretKey
from hooks.aruba.model.variables import MAX_VARIABLES, Variable, describe_leftovers, describe_unused
from hooks.common.kube_types.objects import list_at
from hooks.common.text import one_line

POWER_STATES = {"active": "On", "running": "On", "stopped": "Off", "poweredoff": "Off", "shutdown": "Off"}


def subnet_ids(live: Live) -> Ids | None:
    """Returns the IDs of the subnets, if every network interface names its own (api §8.9).

    This and the next functions never return an empty set: the cloud may just not show that kind of attachment.
    """
    subnets = [nic.get("subnet") for nic in _interfaces(live)]
    ids = frozenset(last_segment(subnet.get("uri") if isinstance(subnet, dict) else subnet) for subnet in subnets)
    return ids if ids and "" not in ids else None


def _interfaces(live: Live) -> list[dict[str, Any]]:
    return [nic for nic in list_at(live.get("networkInterfaces")) if isinstance(nic, dict)]


def security_group_ids(live: Live) -> Ids | None:
    """Returns the IDs of the security groups, which the API returns in `linkedResources` (api §8.9)."""
    return live.linked("securityGroups") or None


def elastic_ips(live: Live) -> Ids | None:
    """Returns the ID of the elastic IP, which the API returns in `linkedResources`, too."""
    return live.linked("elasticIps") or None


def data_volumes(live: Live) -> Ids | None:
    """Returns the IDs of the linked volumes without the boot volume. The API also calls them `volumes` (api §3.2)."""
    boot = last_segment(live.get("bootVolume.uri"))
    linked = (live.linked("blockStorages") or frozenset()) | (live.linked("volumes") or frozenset())
    return (linked - {boot} or None) if boot else None


def flavor(live: Live) -> object:
    return live.get("flavor.name") or None


def power_state(live: Live) -> str | None:
    return POWER_STATES.get(live.state.lower())


def private_addresses(live: Live) -> str | None:
    """Returns `privateIp` and the addresses of all interfaces in one line (api §8.9)."""
    lists = [[live.get("privateIp")], *(list_at(nic, "ips") for nic in _interfaces(live))]
    return ", ".join(dict.fromkeys(ip for ips in lists for ip in ips if ip and isinstance(ip, str))) or None


class UserDataSource(Schema):
    """Where the user data is."""

    secretKeyRef: Annotated[SecretKey, Confidential("userData")]
    """Name and key of a Secret of the type arubacloud.com/user-data in this Namespace."""


class CloudServerSpec(InVpcSpec):
    """A virtual server."""

    zone: Annotated[str, At("dataCenter"), CaseInsensitive(), DefaultFrom("bootVolumeReference")] = "ITBG-1"
    """Data center of the server, for example ITBG-1. An empty string means the zone of the boot volume."""
    flavorName: Annotated[str, At("flavorName"), ReadBy(flavor), CaseInsensitive(), Column("Flavor")]
    """Flavor of the server, for example CSO2A4 with 2 CPUs and 4 GB of memory."""
    resizePolicy: Annotated[Literal["Refuse", "Replace"] | None, Ignored("it only permits a resize")] = None
    """With Replace, an edit of flavorName replaces the server, with downtime. The default is Refuse.

    The new server does not keep a monthly or yearly billing period.
    """
    rebuildPolicy: Annotated[Literal["Refuse", "Replace"] | None, Ignored("it only permits a rebuild")] = None
    """With Replace, an edit of the boot volume, key pair or user data replaces the server. The default is Refuse.

    The new server does not keep a monthly or yearly billing period.
    """
    vpcReference: Annotated[Ref, To("VPC"), At("vpc")]
    """The VPC of the server's subnets."""
    subnetReferences: Annotated[tuple[Ref, ...], To("Subnet"), At("subnets"), ReadBy(subnet_ids), Field(min_length=1)]
    """The subnets that the server is connected to."""
    securityGroupReferences: Annotated[
        tuple[Ref, ...], To("SecurityGroup"), At("securityGroups"), ReadBy(security_group_ids), Field(min_length=1)
    ]
    """The security groups that apply to the server."""
    keyPairReference: Annotated[Ref | None, To("KeyPair"), At("keyPair")] = None
    """The SSH key for logging in to the server. Without it, the user data must set up a login."""
    bootVolumeReference: Annotated[Ref, To("BlockStorage"), At("bootVolume"), Exclusive()]
    """The bootable volume from which the server starts."""
    dataVolumeReferences: Annotated[tuple[Ref, ...] | None, To("BlockStorage"), ReadBy(data_volumes), Exclusive()] = (
        None
    )
    """Additional volumes. They are attached when the server is active."""
    elasticIPReference: Annotated[Ref | None, To("ElasticIP"), At("elasticIp"), ReadBy(elastic_ips), Exclusive()] = None
    """The public address of the server."""
    powerState: Annotated[Literal["On", "Off"] | None, ReadBy(power_state), Added()] = None
    """Keeps the server "On" or "Off"; YAML needs the quotes. If omitted, the power state is not managed."""
    userData: Annotated[str | None, Confidential("userData"), Field(repr=False)] = None
    """Plain text for cloud-init at the first start. If it contains secrets, use userDataFrom."""
    userDataFrom: UserDataSource | None = None
    """Takes the user data from a Secret, instead of userData."""
    userDataVariables: Annotated[dict[str, Variable] | None, Variables("userData"), Field(max_length=MAX_VARIABLES)] = (
        None
    )
    """Values of Secrets or ElasticIPs, by name. Each replaces ${NAME} in the user data. A new server waits for them."""
    userDataRevision: Annotated[str | None, Ignored("it only asks for a rebuild"), Field(max_length=253)] = None
    """Any text. Set or change it to rebuild the server with the current values of its Secrets and variables."""


class CloudServerStatus(CommonStatus):
    """Observed state of a CloudServer."""

    addresses: Annotated[str | None, ReadBy(private_addresses), Column("Addresses", priority=1)] = None
    """Private addresses of the server, separated by commas."""
    publicIP: Annotated[str | None, Of("elasticIPReference", "address"), Column("Public IP")] = None
    """Address of the ElasticIP that is bound to the server."""
    volumeIDs: list[str] | None = None
    """IDs of the boot volume and of all data volumes."""
    flavorName: str | None = None
    """Flavor of the server when it last matched the spec. The operator uses it to recognise a request to resize."""
    resize: ResizeRecord | None = None
    """The resize or rebuild that is under way."""
    builtFrom: list[str] | None = None
    """The boot volume, key pair and digest of the user data with which the server was created."""
    userDataChanged: bool | None = None
    """True if a Secret or an address that the user data uses has changed since the server was created."""
    managedTags: list[str] | None = None
    """The tags that come from the spec. The operator removes no other tags."""


def boot_volume_is_no_data_volume(spec: CloudServerSpec) -> str | None:
    if spec.bootVolumeReference in (spec.dataVolumeReferences or ()):
        return f"spec.dataVolumeReferences contains the boot volume {spec.bootVolumeReference}"
    return None


def variables_must_be_used(spec: CloudServerSpec) -> str | None:
    """Checks user data in the spec. The text of a Secret is checked when it is read."""
    if spec.userDataFrom is not None:
        return None
    return describe_unused("userDataVariables", (spec.userData or "").encode(), spec.userDataVariables or ())


def boot_volume_must_be_bootable(volume: Mapping[str, Any]) -> str | None:
    """Checks the boot volume. If it is not bootable, the cloud refuses the server or never finishes creating it."""
    return None if volume.get("bootable") else "is not bootable: it needs spec.bootable: true and spec.image"


def flavor_fits_image(spec: CloudServerSpec, referenced: Mapping[str, Mapping[str, Any]]) -> str | None:
    """Checks the flavor against the image of the boot volume, as far as the catalog tells (api §10.3)."""
    image = str(referenced.get("bootVolumeReference", {}).get("image"))
    if image.startswith("WS") and spec.flavorName == "CSO1A2":
        return f"spec.flavorName CSO1A2 is only for Linux, but the boot volume has {image}: choose CSO1A4 or larger"
    return None


def replacement_losses(spec: CloudServerSpec, live: Live) -> Iterator[str]:
    """Yields what a new server may not get. The published create has no private IP or billing period (api §8.9)."""
    address = private_addresses(live)
    yield f"its private address may change{f' from {address}' if address else ''}"
    key_pair = last_segment(live.get("keyPair.uri"))
    if key_pair and spec.keyPairReference is None:
        yield f"the new server does not get the key pair {key_pair}"
    period = billing_period(live)
    if period != "Hour":
        name = one_line(str(period), 32) if period else "the present one"
        yield f"the new server gets the default billing period instead of {name}, so prepaid time may be lost"


def flavor_advice(spec: CloudServerSpec) -> str:
    """Names the refused flavor, because the cloud's message has only an internal ID (api §10.3)."""
    advice = "choose another one, such as CSO1A2 for a trial account, or ask Aruba to enable it"
    return f"This account may not use spec.flavorName {spec.flavorName}: {advice}"


_SAMPLE_REFERENCES = {
    **VPC_FIELD,
    "subnetReferences": [{"name": "shop-front", "namespace": "default"}],
    "securityGroupReferences": [{"name": "shop-web", "namespace": "default"}],
    "keyPairReference": {"name": "ops-laptop", "namespace": "default"},
    "bootVolumeReference": {"name": "shop-web1-boot", "namespace": "default"},
}

CLOUD_SERVER = Kind(
    names=Names("CloudServer", "cloudservers", "cs", "arucs"),
    evidence="OpenAPI, clients, reports",
    spec=CloudServerSpec,
    status=CloudServerStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Compute/cloudServers", Versions(create="1.1")),
    fixed={"vpcPreset": False},
    delete_query={"deleteBootVolumeOnCascade": "false"},  # the boot volume has an object of its own
    changes=(  # sent in this order, one per pass
        Action("associateDisassociateSubnets", "subnetReferences", "subnetsToAssociate", "subnetsToDisassociate"),
        Action(
            "associateDisassociateSecurityGroups",
            "securityGroupReferences",
            "securityGroupsToAssociate",
            "securityGroupsToDisassociate",
        ),
        Action(
            "associateDisassociateElasticIPs", "elasticIPReference", "elasticIPsToAssociate", "elasticIPsToDisassociate"
        ),
        Action("attachDetachDataVolumes", "dataVolumeReferences", "volumesToAttach", "volumesToDetach"),
        Switch("powerState", {"On": "poweron", "Off": "poweroff"}),
        Put(("tags",), method="PATCH", keeps_other_tags=True),
    ),
    checks=(
        Check(("bootVolumeReference", "dataVolumeReferences"), boot_volume_is_no_data_volume),
        Check(("userDataVariables",), variables_must_be_used),
    ),
    impossible=(
        Impossible(
            "has(self.dataVolumeReferences) && self.dataVolumeReferences.exists(one, one == self.bootVolumeReference)",
            "spec.dataVolumeReferences contains the boot volume: remove it from that list",
        ),
        Impossible(
            "has(self.userDataVariables) && !has(self.userDataFrom) && self.userDataVariables.exists(name,"
            " !has(self.userData) || !self.userData.contains('${' + name + '}'))",
            "spec.userDataVariables has a variable that spec.userData does not use: correct the name, or remove it",
        ),
    ),
    reference_checks=(ReferenceCheck("bootVolumeReference", boot_volume_must_be_bootable),),
    refusals=(Refusal(r"\bFlavorId:", flavor_advice),),
    likely_mistakes={"userData": describe_leftovers},
    free_when={"userDataRevision": "!has(self.spec.userDataRevision)"},
    recreate=False,
    stateless=True,
    resize=Resize(
        "flavorName",
        "resizePolicy",
        flavor_fits_image,
        stopped=("powerState", "Off"),
        limit="maxUnavailableServers",
        rebuild=Rebuild(
            (
                *("bootVolumeReference", "keyPairReference"),
                *("userData", "userDataFrom.secretKeyRef", "userDataVariables", "userDataRevision"),
            ),
            "rebuildPolicy",
        ),
        losses=replacement_losses,
    ),
    cel=(("!has(self.userData) || !has(self.userDataFrom)", "set either userData or userDataFrom", ".userDataFrom"),),
    may_be_absent=("keyPairReference",),
    sample={"flavorName": "CSO2A4", **_SAMPLE_REFERENCES, **PROJECT_FIELD},
    full_sample={
        **ZONAL_FIELDS,
        "flavorName": "CSO2A4",
        "resizePolicy": "Refuse",
        "rebuildPolicy": "Refuse",
        **_SAMPLE_REFERENCES,
        "dataVolumeReferences": [{"name": "shop-web1-data", "namespace": "default"}],
        "userData": "#cloud-config\npackages: [nginx]\n",
        "elasticIPReference": {"name": "shop-front-ip", "namespace": "default"},
        **PROJECT_FIELD,
    },
)

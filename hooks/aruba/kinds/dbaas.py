"""DBaaS: a managed database server. Its responses have another shape than its requests (api §8.13)."""

from datetime import timedelta
from typing import Annotated, Any

from pydantic import Field

from hooks.aruba.kinds.elasticip import Period, billing_period
from hooks.aruba.kinds.samples import PROJECT_FIELD, VPC_FIELD, ZONAL_FIELDS
from hooks.aruba.model.fields import without_none
from hooks.aruba.model.impossible import has
from hooks.aruba.model.kind import (
    Check,
    Collection,
    Holder,
    Impossible,
    Kind,
    Names,
    Put,
    Refusal,
    Translation,
    Versions,
)
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.marks import (
    Added,
    At,
    AtLeast,
    CaseInsensitive,
    Column,
    Exclusive,
    Grows,
    InList,
    Of,
    ReadBy,
    To,
)
from hooks.aruba.model.schema import EditedStatus, InVpcSpec, Ref, Schema
from hooks.common.kube_types.objects import Raw, list_at, raw_at

_NETWORK = ("vpc", "subnet", "securityGroup")
_PRIMARY_KINDS = ("primary", "master")
_SCALING = {"enabled": True, "active": True, "disabled": False, "inactive": False}


class Autoscaling(Schema):
    """Lets the cloud increase the storage."""

    enabled: Annotated[bool | None, At("autoscaling.enabled")] = None
    """Whether the storage grows automatically.

    Setting freeGB and stepGB turns autoscaling on, unless this field is false.
    """
    freeGB: Annotated[int | None, At("autoscaling.availableSpace"), Field(ge=1, le=16384)] = None
    """The storage grows when fewer GB than this are free."""
    stepGB: Annotated[int | None, At("autoscaling.stepSize"), Field(ge=1, le=16384)] = None
    """Size of each increase in GB."""


class DBaaSSpec(InVpcSpec):
    """A managed database server."""

    engine: Annotated[str, At("engine.id"), CaseInsensitive(), Column("Engine")]
    """Engine and version: mysql-8.0, mssql-2022-web, mssql-2022-standard or mssql-2022-enterprise."""
    flavorName: Annotated[str, At("flavor.name"), CaseInsensitive(), Column("Flavor", priority=1)]
    """Flavor of the server, for example DBO2A4 with 2 CPUs and 4 GB of memory. A change may restart the server."""
    zone: Annotated[str, At("dataCenter"), CaseInsensitive()] = "ITBG-1"
    """Data center of the server, for example ITBG-1.

    If the command `import` has written a manifest with an empty zone, fill in the zone before you apply the manifest.
    """
    sizeGB: Annotated[int, At("storage.sizeGb"), Grows(), AtLeast(), Field(ge=1, le=16384)] = 20
    """Minimum storage size in GB. Autoscaling may exceed it."""
    autoscaling: Autoscaling | None = None
    """Lets the cloud increase the storage. If it is omitted, the cloud keeps its setting."""
    billingPeriod: Annotated[Period, At("billingPlan.billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the server."""
    vpcReference: Annotated[Ref, To("VPC"), At("networking.vpcUri")]
    """The VPC of the server's subnet."""
    subnetReference: Annotated[Ref, To("Subnet"), At("networking.subnetUri")]
    """The subnet that the server is connected to."""
    securityGroupReference: Annotated[Ref, To("SecurityGroup"), At("networking.securityGroupUri")]
    """The security group that applies to the server."""
    elasticIPReference: Annotated[
        Ref | None, To("ElasticIP"), At("networking.elasticIpUris"), InList(), Exclusive()
    ] = None
    """The public address of the server. Further addresses that the server has in the cloud are kept."""
    highAvailability: Annotated[bool | None, At("highAvailability.enabled"), Added()] = None
    """Whether the server runs on several nodes, whose number the cloud chooses. A change may restart the server.

    If it is omitted, the cloud keeps its setting.
    """


def private_address(live: Live) -> Any:
    """Returns the address of the primary node, or else of the first one: the kinds of nodes are not published.

    Aruba's SDK expects the address inside `engine`, unlike the OpenAPI file.
    """
    nodes = [node for node in list_at(live.get("nodes")) if raw_at(node, "privateIp")]
    primaries = [node for node in nodes if str(node.get("kind")).lower() in _PRIMARY_KINDS]
    return (primaries or nodes)[0]["privateIp"] if nodes else live.get("engine.privateIpAddress")


class DBaaSStatus(EditedStatus):
    """Observed state of a DBaaS."""

    sizeGB: Annotated[int | None, At("storage.sizeGb"), Column("Size", type="integer")] = None
    """Size of the storage in the cloud. If an increase was refused, spec.sizeGB can be set back to this value."""
    privateIP: Annotated[str | None, ReadBy(private_address), Column("Private IP")] = None
    """Address of the server in its subnet. With several nodes, it is that of the primary node."""
    publicIP: Annotated[str | None, Of("elasticIPReference", "address"), Column("Public IP", priority=1)] = None
    """Address of the ElasticIP that is bound to the server."""


def to_request(properties: Raw) -> Raw:
    """Converts references to plain URIs, adds the flag that autoscaling needs, and drops the details of what is off."""
    network = {name: raw_at(to, "uri") or to for name, to in properties.get("networking", {}).items()}
    request = {**properties, "networking": network}
    if scaling := properties.get("autoscaling"):
        request["autoscaling"] = {"enabled": all(scaling.values()), **scaling}  # it cannot be on with a number of 0
    for name in ("autoscaling", "highAvailability"):
        if raw_at(request, f"{name}.enabled") is False:
            request[name] = {"enabled": False}
    return without_none(request)


def from_response(live: Live) -> Live:
    """Returns the resource in the shape of a request. A plan's resource has that shape already."""
    properties = {
        "engine": {"id": live.get("engine.id")},
        "flavor": {"name": live.get("flavor.name")},
        "autoscaling": _shown_autoscaling(live),
        "highAvailability": _shown_availability(live),
        "networking": _shown_network(live),
        **{name: live.get(name) for name in ("dataCenter", "storage", "billingPlan")},
    }
    return live._replace(body={**live.body, "properties": without_none(properties)})


def _shown_autoscaling(live: Live) -> Raw:
    enabled = live.get("autoscaling.enabled")
    if enabled is None:
        enabled = _SCALING.get(str(live.get("autoscaling.status")).lower())
    if enabled is False:
        return {"enabled": False}
    numbers = {name: live.get(f"autoscaling.{name}") for name in ("availableSpace", "stepSize")}
    rule = live.get("autoscaling.ruleId") if all(numbers.values()) else None
    return {"enabled": enabled, **numbers, "ruleId": rule or None}


def _shown_availability(live: Live) -> Raw:
    """Omits the count of a single node, which would contradict a request that turns high availability on."""
    count = live.get("highAvailability.nodesCount")
    has_several_nodes = isinstance(count, int) and count > 1
    return {"enabled": live.get("highAvailability.enabled"), "nodesCount": count if has_several_nodes else None}


def _shown_network(live: Live) -> Raw:
    uris = {f"{to}Uri": live.get(f"networking.{to}.uri") or live.get(f"networking.{to}Uri") for to in _NETWORK}
    shown = [raw_at(item, "uri") for item in list_at(live.get("networking.elasticIps"))]
    addresses = [uri for uri in shown or list_at(live.get("networking.elasticIpUris")) if last_segment(uri)]
    return {**uris, "elasticIpUris": addresses or None}


def normalize(values: dict[str, Any]) -> dict[str, Any]:
    """Normalizes autoscaling: `freeGB` enables it, and both numbers are ignored while it is disabled."""
    if values["autoscaling.enabled"] is False:
        return {**values, "autoscaling.freeGB": None, "autoscaling.stepGB": None}
    return {**values, "autoscaling.enabled": True} if values["autoscaling.freeGB"] else values


INCOMPLETE_AUTOSCALING = "spec.autoscaling needs freeGB and stepGB, or enabled: false"


def autoscaling_is_complete(spec: DBaaSSpec) -> str | None:
    scaling = spec.autoscaling
    complete = scaling is None or scaling.enabled is False or (scaling.freeGB and scaling.stepGB)
    return None if complete else INCOMPLETE_AUTOSCALING


def engine_advice(spec: DBaaSSpec) -> str:
    return f"The cloud does not offer spec.engine {spec.engine}: choose another one, such as mysql-8.0"


def zone_advice(spec: DBaaSSpec) -> str:
    return f"spec.zone is {spec.zone or 'empty'}: set it to the zone that the cloud's console shows for this server"


def flavor_advice(spec: DBaaSSpec) -> str:
    return f"The cloud does not offer spec.flavorName {spec.flavorName}: choose another one, such as DBO2A4"


_VERSIONS = Versions(create="1.1", read="1.1", update="1.1")
"""Version 1.0 ignores the public address, and version 1.1 has no DELETE."""
_AUTOSCALING = ("autoscaling.enabled", "autoscaling.freeGB", "autoscaling.stepGB")
_PUT = Put(
    ("tags", "sizeGB", *_AUTOSCALING),
    body=("engine", "flavor", "dataCenter", "storage", "billingPlan", "networking", "autoscaling", "highAvailability"),
    translated=True,
    required=("zone",),
)
_SAMPLE = {
    "engine": "mysql-8.0",
    "flavorName": "DBO2A4",
    **VPC_FIELD,
    "subnetReference": {"name": "shop-front", "namespace": "default"},
    "securityGroupReference": {"name": "shop-web", "namespace": "default"},
    **PROJECT_FIELD,
}

DBAAS = Kind(
    names=Names("DBaaS", "dbaases", "dbs", "arudbs"),
    evidence="OpenAPI, clients, reports",
    group="databases",
    spec=DBaaSSpec,
    status=DBaaSStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Database/dbaas", _VERSIONS),
    changes=(
        _PUT,
        *(
            _PUT._replace(fields=(name,), edit_only=True)
            for name in ("flavorName", "elasticIPReference", "billingPeriod", "highAvailability")
        ),
    ),
    translation=Translation(to_request, from_response, normalize),
    checks=(Check(_AUTOSCALING, autoscaling_is_complete),),
    impossible=(
        Impossible(
            f"has(self.autoscaling) && !({has('autoscaling.enabled')} && !self.autoscaling.enabled)"
            " && !(has(self.autoscaling.freeGB) && has(self.autoscaling.stepGB))",
            INCOMPLETE_AUTOSCALING,
        ),
    ),
    refusals=(
        Refusal(r"\bEngine\b.*not found", engine_advice),
        Refusal(r"\bFlavor\b.*not found", flavor_advice, also_changes=True),
        Refusal(r"\bDataCenter cannot be modified", zone_advice, also_changes=True),
    ),
    edit_advice={
        "engine": "Revert the edit. For another value, add a second DBaaS, copy the data with the database's own tools,"
        " such as mysqldump, and switch the application to it",
    },
    held_by=(Holder("Aruba.Database/backups", "dbaas", "nothing confirms that a backup outlives its DBaaS"),),
    recreate=False,
    irreplaceable=True,
    max_job_duration=timedelta(minutes=45),
    sample=_SAMPLE,
    full_sample={
        **ZONAL_FIELDS,
        "sizeGB": 40,
        "autoscaling": {"freeGB": 2, "stepGB": 5},
        "billingPeriod": "Hour",
        "highAvailability": False,
        "elasticIPReference": {"name": "shop-db-ip", "namespace": "default"},
        **_SAMPLE,
    },
)

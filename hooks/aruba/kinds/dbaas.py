"""DBaaS: a managed database server. Its responses have another shape than its requests (api §8.13)."""

from datetime import timedelta
from typing import Annotated, Any

from pydantic import Field

from hooks.aruba.kinds.elasticip import Period, billing_period
from hooks.aruba.kinds.samples import PROJECT_FIELD, VPC_FIELD, ZONAL_FIELDS
from hooks.aruba.model.fields import without_none
from hooks.aruba.model.impossible import has
from hooks.aruba.model.kind import Check, Collection, Holder, Impossible, Kind, Names, Put, Refusal, Translation
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, AtLeast, CaseInsensitive, Column, Exclusive, Grows, Of, ReadBy, To
from hooks.aruba.model.schema import EditedStatus, InVpcSpec, Ref, Schema
from hooks.common.kube_types.objects import Raw, raw_at

_NETWORK = ("vpc", "subnet", "securityGroup", "elasticIp")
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
    elasticIPReference: Annotated[Ref | None, To("ElasticIP"), At("networking.elasticIpUri"), Exclusive()] = None
    """The public address of the server."""


def private_address(live: Live) -> Any:
    """Returns the address. Aruba's SDK expects it inside `engine`, unlike the OpenAPI file."""
    return live.get("privateIpAddress") or live.get("engine.privateIpAddress")


class DBaaSStatus(EditedStatus):
    """Observed state of a DBaaS."""

    sizeGB: Annotated[int | None, At("storage.sizeGb"), Column("Size", type="integer")] = None
    """Size of the storage in the cloud. If an increase was refused, spec.sizeGB can be set back to this value."""
    privateIP: Annotated[str | None, At("privateIpAddress"), ReadBy(private_address), Column("Private IP")] = None
    """Address of the server in its subnet."""
    publicIP: Annotated[str | None, Of("elasticIPReference", "address"), Column("Public IP", priority=1)] = None
    """Address of the ElasticIP that is bound to the server."""


def to_request(properties: Raw) -> Raw:
    """Converts references to plain URIs, and adds the flag that the API requires for autoscaling."""
    network = {name: raw_at(to, "uri") or to for name, to in properties.get("networking", {}).items()}
    given = properties.get("autoscaling")
    scaling = {"enabled": all(given.values()), **given} if given else None  # it cannot be on with a number of 0
    if scaling and not scaling["enabled"]:
        scaling = {"enabled": False}
    return without_none({**properties, "networking": network, "autoscaling": scaling})


def from_response(live: Live) -> Live:
    """Returns the resource in the shape of a request. A plan's resource has that shape already."""
    enabled = live.get("autoscaling.enabled")
    if enabled is None:
        enabled = _SCALING.get(str(live.get("autoscaling.status")).lower())
    numbers = {name: live.get(f"autoscaling.{name}") for name in ("availableSpace", "stepSize")}
    uris = {f"{to}Uri": live.get(f"networking.{to}.uri") or live.get(f"networking.{to}Uri") for to in _NETWORK}
    properties = {
        "engine": {"id": live.get("engine.id")},
        "flavor": {"name": live.get("flavor.name")},
        "autoscaling": {"enabled": enabled, **({} if enabled is False else numbers)},
        "networking": uris,
        **{name: live.get(name) for name in ("dataCenter", "storage", "billingPlan")},
    }
    return live._replace(body={**live.body, "properties": without_none(properties)})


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


_AUTOSCALING = ("autoscaling.enabled", "autoscaling.freeGB", "autoscaling.stepGB")
_PUT = Put(
    ("tags", "sizeGB", *_AUTOSCALING),
    body=("engine", "flavor", "dataCenter", "storage", "billingPlan", "networking", "autoscaling"),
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
    collection=Collection("/projects/{project}/providers/Aruba.Database/dbaas"),
    changes=(
        _PUT,
        *(
            _PUT._replace(fields=(name,), edit_only=True)
            for name in ("flavorName", "elasticIPReference", "billingPeriod")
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
        "elasticIPReference": {"name": "shop-db-ip", "namespace": "default"},
        **_SAMPLE,
    },
)

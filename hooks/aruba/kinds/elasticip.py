"""ElasticIP: a public address. The server that uses it refers to it (api §8.7)."""

from typing import Annotated, Any, Literal

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS
from hooks.aruba.model.kind import Collection, Kind, Names, Put
from hooks.aruba.model.live import Live, holders
from hooks.aruba.model.marks import At, Column, ReadBy, UsedBy
from hooks.aruba.model.schema import CommonStatus, RegionalSpec

Period = Literal["Hour", "Month", "Year"]
OLD_PERIODS = {"hourly": "Hour", "monthly": "Month", "yearly": "Year"}


def billing_period(live: Live) -> Any:
    """Converts the values of addresses from before May 2026, such as `hourly`."""
    period = live.get("billingPlan.billingPeriod")
    return OLD_PERIODS.get(str(period).lower(), period)


def used_by(live: Live) -> str | None:
    """Returns the resource that uses this one, as `<collection>/<id>`."""
    return ", ".join(holders(live)) or None


def note_missing_address(_spec: object, live: Live) -> str | None:
    if live.get("address"):
        return None
    return (
        "the cloud does not show properties.address, so the address is unknown. If the cloud has renamed that member, "
        "an administrator can map it with the setting cloud-overrides"
    )


class ElasticIPSpec(RegionalSpec):
    """A public IPv4 address."""

    billingPeriod: Annotated[Period, At("billingPlan.billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the address."""


class ElasticIPStatus(CommonStatus):
    """Observed state of an ElasticIP."""

    address: Annotated[str | None, At("address"), Column("Address")] = None
    """The public address."""
    usedBy: Annotated[str | None, UsedBy(used_by), Column("Used By", priority=1)] = None
    """The object that uses the address. A resource that the operator does not manage is shown by its type and ID."""


ELASTIC_IP = Kind(
    names=Names("ElasticIP", "elasticips", "eip", "arueip"),
    evidence="OpenAPI, clients",
    spec=ElasticIPSpec,
    status=ElasticIPStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/elasticIps"),
    changes=(Put(("tags", "billingPeriod"), body=("billingPlan",)),),
    notes=(note_missing_address,),
    recreate=False,
    sample={**PROJECT_FIELD},
    full_sample={**REGIONAL_FIELDS, "billingPeriod": "Hour", **PROJECT_FIELD},
)

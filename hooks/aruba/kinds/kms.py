"""KMS: a key management service, which contains keys and KMIP endpoints (api §8.20)."""

from datetime import timedelta
from typing import Annotated

from hooks.aruba.kinds.blockstorage import billing_period
from hooks.aruba.kinds.elasticip import Period
from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS
from hooks.aruba.model.kind import Collection, Kind, Names, Put
from hooks.aruba.model.marks import At, ReadBy
from hooks.aruba.model.schema import CommonStatus, RegionalSpec


class KMSSpec(RegionalSpec):
    """A key management service. When you delete a Project, its KMS is deleted last, because other resources may need the keys."""  # noqa: E501 - one text, shown whole by kubectl explain

    billingPeriod: Annotated[Period, At("billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the service. The published API has only Hour, so the cloud may refuse the others."""


class KMSStatus(CommonStatus):
    """Observed state of a KMS."""


KMS = Kind(
    names=Names("KMS", "kmses", "akms", "arukms"),
    evidence="OpenAPI, clients, reports",
    group="keys",
    spec=KMSSpec,
    status=KMSStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Security/kms"),
    changes=(Put(("tags", "billingPeriod"), body=("billingPeriod",)),),
    recreate=False,
    irreplaceable=True,
    deleted_last=True,
    max_job_duration=timedelta(minutes=20),
    sample={**PROJECT_FIELD},
    full_sample={**REGIONAL_FIELDS, "billingPeriod": "Hour", **PROJECT_FIELD},
)

"""Project: contains all other resources. It has no state in the cloud (api §8.1)."""

from typing import Annotated

from pydantic import Field

from hooks.aruba.model.kind import Collection, Kind, Names, Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, Column, Ignored, ReadBy
from hooks.aruba.model.schema import CommonSpec, CommonStatus, Tenant
from hooks.aruba.model.states import States


def read_description(live: Live) -> str:
    """Returns "" for a project without a description: None would mean that the API does not return it."""
    return str(live.get("description") or "")


class ProjectSpec(CommonSpec):
    """A project of an Aruba Cloud account."""

    tenant: Annotated[Tenant, Column("Tenant", trailing=True)] = None
    """Tenant (Aruba account) whose API key the operator uses for this project and its contents.

    Required if the operator reads its API keys from Vault.
    """

    description: Annotated[str | None, At("description"), ReadBy(read_description), Field(max_length=1000)] = None
    """Description of the project. If omitted, the current description is kept; an empty string removes it."""
    maxUnavailableServers: Annotated[int | None, Ignored("it only limits replacements"), Field(ge=1, le=1000)] = None
    """How many servers of this project the operator resizes or rebuilds at the same time. The default is 1."""


class ProjectStatus(CommonStatus):
    """Observed state of a Project."""

    tenantAdded: bool | None = None
    """True if spec.tenant was added after the project had been created without a tenant. You can then remove it."""


PROJECT = Kind(
    names=Names("Project", "projects", "prj", "aruprj"),
    evidence="OpenAPI, clients",
    spec=ProjectSpec,
    status=ProjectStatus,
    collection=Collection("/projects"),
    states=States.EXISTS,
    located=False,
    fixed={"default": False},
    # A PUT without `folderId` moves the project to the default folder (api §8.1).
    changes=(Put(("description", "tags"), body=("description", "default", "folderId"), metadata=("name", "tags")),),
    inventory="resources",
    presets={"VPC": "default|automatic-.*"},
    recreate=False,
    may_be_absent=("description",),
    sample={"tenant": "ARU-000001"},
    full_sample={
        "tenant": "ARU-000001",
        "description": "Web shop, production",
        "tags": ["shop", "production"],
        "maxUnavailableServers": 1,
    },
)

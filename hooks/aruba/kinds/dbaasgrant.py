"""DBaaSGrant: the role of a user in a database. The API knows it by the name of the user, and cannot change it."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from hooks.aruba.model.by_name import ByName
from hooks.aruba.model.kind import Collection, Kind, Names
from hooks.aruba.model.marks import At, CaseInsensitive, Column, Ignored, Inherited, To
from hooks.aruba.model.schema import CommonStatus, InDbaasSpec, Ref
from hooks.aruba.model.states import States


class DBaaSGrantSpec(InDbaasSpec):
    """Gives a user a role in a database."""

    dbaasReference: Annotated[Ref | None, To("DBaaS"), Inherited("databaseReference")] = None
    """The DBaaS that contains the database and the user. The default is that of the database."""
    databaseReference: Annotated[Ref, To("DBaaSDatabase"), Column("Database")]
    """The database."""
    userReference: Annotated[Ref, To("DBaaSUser"), Ignored("it is the name of the grant"), Column("User")]
    """The user."""
    role: Annotated[str, At("role.name"), CaseInsensitive(), Column("Role"), Field(min_length=1)] = "liteadmin"
    """The role."""


class DBaaSGrantStatus(CommonStatus):
    """Observed state of a DBaaSGrant."""


DBAAS_GRANT = Kind(
    names=Names("DBaaSGrant", "dbaasgrants", "dbaasgr", "arudbgrant"),
    spec=DBaaSGrantSpec,
    status=DBaaSGrantStatus,
    collection=Collection(
        "/projects/{project}/providers/Aruba.Database/dbaas/{dbaas}/databases/{dbaasdatabase}/grants",
        by_name=ByName("userReference", "user.username"),
    ),
    states=States.EXISTS,
    located=False,
    privileged=True,
    group="databases",
    sample={
        "databaseReference": {"name": "shop", "namespace": "default"},
        "userReference": {"name": "shop", "namespace": "default"},
    },
    full_sample={
        "tenant": "ARU-000001",
        "projectReference": {"name": "shop-prod", "namespace": "default"},
        "dbaasReference": {"name": "shop-dbaas", "namespace": "default"},
        "databaseReference": {"name": "shop", "namespace": "default"},
        "userReference": {"name": "shop", "namespace": "default"},
        "role": "liteadmin",
    },
)

"""DBaaSGrant: the role of a user in a database. The API knows it by the name of the user, and cannot change it."""

from types import MappingProxyType
from typing import Annotated

from pydantic import Field

from hooks.aruba.kinds.samples import DBAAS_CHILD_FIELDS
from hooks.aruba.model.by_name import ByName, strip_id_suffix
from hooks.aruba.model.kind import Collection, Kind, Names
from hooks.aruba.model.marks import At, CaseInsensitive, Column, Ignored, Inherited, To
from hooks.aruba.model.output import Accepted, ConnectedStatus, ConnectionSecret, From, Output
from hooks.aruba.model.schema import InDbaasSpec, Ref
from hooks.aruba.model.states import States


class DBaaSGrantSpec(InDbaasSpec):
    """Gives a user a role in a database."""

    dbaasReference: Annotated[Ref | None, To("DBaaS"), Inherited("databaseReference")] = None
    """The DBaaS that contains the database and the user. Defaults to the database's DBaaS."""
    databaseReference: Annotated[Ref, To("DBaaSDatabase"), Column("Database")]
    """The database."""
    userReference: Annotated[Ref, To("DBaaSUser"), Ignored("it is the name of the grant"), Column("User")]
    """The user."""
    role: Annotated[str, At("role.name"), CaseInsensitive(), Column("Role"), Field(min_length=1)] = "liteadmin"
    """Role of the user in the database: liteadmin, readwrite or readonly. The cloud checks the value."""
    connectionSecret: ConnectionSecret | None = None
    """Secret to which the operator writes the keys host, port, database, username and password.

    If the DBaaS has an ElasticIP, the Secret also has the key publicHost.
    """


class DBaaSGrantStatus(ConnectedStatus):
    """Observed state of a DBaaSGrant."""


PORTS = MappingProxyType({"mysql": "3306", "mssql": "1433", "postgresql": "5432"})
"""By the first word of the engine, because the API returns no port."""


def port(engine: str) -> str:
    return PORTS.get(engine.lower().partition("-")[0], "")


_SAMPLE = {
    "databaseReference": {"name": "shop", "namespace": "default"},
    "userReference": {"name": "shop", "namespace": "default"},
}

DBAAS_GRANT = Kind(
    names=Names("DBaaSGrant", "dbaasgrants", "dbaasgr", "arudbgrant"),
    evidence="OpenAPI, clients, reports",
    spec=DBaaSGrantSpec,
    status=DBaaSGrantStatus,
    collection=Collection(
        "/projects/{project}/providers/Aruba.Database/dbaas/{dbaas}/databases/{dbaasdatabase}/grants",
        by_name=ByName("userReference", "user.username"),
    ),
    states=States.EXISTS,
    located=False,
    group="databases",
    allows="access to the database",
    output=Output(
        Accepted("password", "userReference"),
        (
            From("host", "dbaasReference", "status.privateIP"),
            From("publicHost", "dbaasReference", "status.publicIP", required=False),
            From("port", "dbaasReference", "spec.engine", port, required=False),
            From("database", "databaseReference", "status.resourceID", strip_id_suffix),
            From("username", "userReference", "status.resourceID", strip_id_suffix),
        ),
    ),
    sample=_SAMPLE,
    full_sample={**DBAAS_CHILD_FIELDS, **_SAMPLE, "role": "liteadmin", "connectionSecret": {"name": "shop-database"}},
)

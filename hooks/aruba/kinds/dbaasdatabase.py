"""DBaaSDatabase: a database in a DBaaS. The API knows it only by its name, and cannot change it."""

import re
from typing import Annotated

from pydantic import Field

from hooks.aruba.kinds.samples import DBAAS_CHILD_FIELDS
from hooks.aruba.model.by_name import ByName
from hooks.aruba.model.kind import Check, Collection, Holder, Impossible, Kind, Names
from hooks.aruba.model.live import creation_time
from hooks.aruba.model.marks import At, Column, ReadBy, To
from hooks.aruba.model.naming import SQL_NAME, SQL_NAME_RULE
from hooks.aruba.model.schema import CommonStatus, InDbaasSpec, Ref
from hooks.aruba.model.states import States


class DBaaSDatabaseSpec(InDbaasSpec):
    """A database on a managed database server (a DBaaS)."""

    dbaasReference: Annotated[Ref, To("DBaaS"), Column("DBaaS")]
    """The DBaaS that contains the database."""
    name: Annotated[str, At("name"), Column("Database"), Field(min_length=1, max_length=64)]
    """Name of the database, with lower-case letters, digits and underscores."""


class DBaaSDatabaseStatus(CommonStatus):
    """Observed state of a DBaaSDatabase."""

    creationTime: Annotated[str | None, ReadBy(creation_time)] = None
    """Time when the cloud created the database."""


def name_fits(spec: DBaaSDatabaseSpec) -> str | None:
    return None if re.fullmatch(SQL_NAME, spec.name) else f"spec.name is {spec.name!r}, but {SQL_NAME_RULE}"


DBAAS_DATABASE = Kind(
    names=Names("DBaaSDatabase", "dbaasdatabases", "dbaasdb", "arudb"),
    evidence="OpenAPI, clients, reports",
    spec=DBaaSDatabaseSpec,
    status=DBaaSDatabaseStatus,
    collection=Collection(
        "/projects/{project}/providers/Aruba.Database/dbaas/{dbaas}/databases", by_name=ByName("name", "name")
    ),
    states=States.EXISTS,
    located=False,
    held_by=(
        Holder(
            "Aruba.Database/backups", "database.name", "nothing confirms that a backup outlives its database", "dbaas"
        ),
    ),
    recreate=False,
    irreplaceable=True,
    own_consent=True,
    group="databases",
    checks=(Check(("name",), name_fits),),
    impossible=(Impossible(f"!self.name.matches('^{SQL_NAME}$')", f"spec.name {SQL_NAME_RULE}"),),
    sample={"dbaasReference": {"name": "shop-dbaas", "namespace": "default"}, "name": "shop"},
    full_sample={**DBAAS_CHILD_FIELDS, "name": "shop"},
)

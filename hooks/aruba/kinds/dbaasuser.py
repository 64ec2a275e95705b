"""DBaaSUser: a login of a DBaaS. The API knows it only by its name, and takes its password in base64."""

import re
from datetime import timedelta
from typing import Annotated

from pydantic import Field

from hooks.aruba.kinds.samples import DBAAS_CHILD_FIELDS
from hooks.aruba.model.by_name import ByName
from hooks.aruba.model.kind import Check, Collection, Impossible, Kind, Names, Refusal, Rotate
from hooks.aruba.model.marks import PASSWORD, At, Column, Confidential, Ignored, To
from hooks.aruba.model.naming import SQL_NAME, SQL_NAME_RULE
from hooks.aruba.model.schema import InDbaasSpec, Ref, RotatingStatus, Schema, SecretKey
from hooks.aruba.model.states import States


class PasswordFrom(Schema):
    """Where the password comes from."""

    secretKeyRef: Annotated[SecretKey, Confidential("password", PASSWORD, generated_if="passwordFrom.generate")]
    """Name and key of the Secret with the password. Required unless you adopt an existing user.

    The Secret must have the type arubacloud.com/password. Changing the value in the Secret changes the password.
    """
    generate: Annotated[bool | None, Ignored("it only lets the operator create the Secret")] = None
    """If the Secret does not exist, the operator creates it with a random password before it creates the user.

    The operator never changes or deletes that Secret. An existing or adopted user keeps its password.
    """


class DBaaSUserSpec(InDbaasSpec):
    """A user of a managed database server (a DBaaS). A DBaaSGrant gives the user access to a database."""

    dbaasReference: Annotated[Ref, To("DBaaS"), Column("DBaaS")]
    """The DBaaS that the user logs in to."""
    username: Annotated[str, At("username"), Column("User"), Field(min_length=1, max_length=64)]
    """Name of the user, with lower-case letters, digits and underscores."""
    passwordFrom: PasswordFrom | None = None
    """Required for a new user. An adopted user keeps its password until the value changes or you add this field."""


class DBaaSUserStatus(RotatingStatus):
    """Observed state of a DBaaSUser."""


def username_fits(spec: DBaaSUserSpec) -> str | None:
    fits = re.fullmatch(SQL_NAME, spec.username)
    return None if fits else f"spec.username is {spec.username!r}, but {SQL_NAME_RULE}"


def password_required(spec: DBaaSUserSpec) -> str | None:
    if spec.passwordFrom:
        return None
    return (
        f"a new user needs spec.passwordFrom: specify a Secret of the type {PASSWORD}, which the operator can generate"
    )


def password_advice(spec: DBaaSUserSpec) -> str | None:
    if spec.passwordFrom is None:
        return None
    return (
        f"Put another password into the Secret {spec.passwordFrom.secretKeyRef.name} of spec.passwordFrom: 12 to 16 "
        "characters, with an upper-case letter, a lower-case letter, a digit and a special character such as '!'. "
        "The cloud also refuses a password that is too long"
    )


_SAMPLE = {
    "dbaasReference": {"name": "shop-dbaas", "namespace": "default"},
    "username": "shop",
    "passwordFrom": {"secretKeyRef": {"name": "shop-password", "key": "password"}},
}

DBAAS_USER = Kind(
    names=Names("DBaaSUser", "dbaasusers", "dbaasusr", "arudbuser"),
    evidence="OpenAPI, clients, reports; changing a password is known only from OpenAPI",
    spec=DBaaSUserSpec,
    status=DBaaSUserStatus,
    collection=Collection(
        "/projects/{project}/providers/Aruba.Database/dbaas/{dbaas}/users", by_name=ByName("username", "username")
    ),
    states=States.EXISTS,
    located=False,
    own_consent=True,
    group="databases",
    changes=(Rotate("passwordFrom.secretKeyRef", "password"),),
    checks=(Check(("username",), username_fits), Check(("username",), password_required)),
    # One unconfirmed report says that a DBaaS that has just become Active refuses good passwords too (api §14).
    refusals=(Refusal("password|confidential", password_advice, retry_for=timedelta(minutes=10)),),
    impossible=(Impossible(f"!self.username.matches('^{SQL_NAME}$')", f"spec.username {SQL_NAME_RULE}"),),
    sample=_SAMPLE,
    full_sample={**DBAAS_CHILD_FIELDS, **_SAMPLE},
)

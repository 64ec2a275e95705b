"""The simulated database service, with its databases, users and grants."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.fakes.aruba_cloud.caller import STRONG, Session, Site, encoded, furnished, opened, service

USER = {"username": "shop", "password": encoded(STRONG)}
GRANT = {"user": {"username": "shop"}, "role": {"name": "liteadmin"}}


async def running(**quirks: Any) -> tuple[Session, Site, str]:
    session = await opened()
    site = await furnished(session)
    await session.admin("POST", "/quirks", quirks)
    properties = service(site.made)
    properties["networking"]["elasticIpUri"] = site["ip"]
    return session, site, await session.make(site.dbaas, "store", properties)


async def fill(session: Session, dbaas: str) -> dict[str, str]:
    """Creates a database, a user and a grant. Returns the IDs of the admin API by kind."""
    for path, body in (("databases", {"name": "shop"}), ("users", USER), ("databases/shop/grants", GRANT)):
        assert (await session.call("POST", f"{dbaas}/{path}", body)).status_code == 201
    return {row["kind"]: row["id"] for row in (await session.admin("GET", "/state"))["resources"]}


async def test_a_service_holds_its_network_and_takes_its_contents_with_it() -> None:
    session, site, dbaas = await running()
    await fill(session, dbaas)
    listed = [value["metadata"]["uri"] for value in (await session.get(f"{site.project}/resources"))["values"]]
    assert [uri for uri in listed if "Aruba.Database" in uri] == [dbaas]
    assert (await session.get(dbaas))["properties"]["privateIpAddress"].startswith("10.0.1.")
    for status in (400, 202):
        assert {(await session.call("DELETE", site[name])).status_code for name in ("subnet", "group", "ip")} == {
            status
        }
        await session.call("DELETE", dbaas)
        await asyncio.sleep(1)
    assert not [row for row in (await session.admin("GET", "/state"))["resources"] if "DBaaS" in row["kind"]]


@pytest.mark.parametrize(
    ("quirks", "changes", "status"),
    [
        ({}, {}, 200),
        ({}, {"engine": None}, 400),
        ({}, {"dataCenter": None}, 400),
        ({}, {"storage": {"sizeGb": 19}}, 400),
        ({}, {"flavor": {"name": "DBO4A8"}}, 400),
        ({"flavorChange": "works"}, {"flavor": {"name": "DBO4A8"}}, 200),
        ({}, {"storage": None}, 400),
        ({"sizeOptional": True}, {"storage": None}, 200),
        ({"sameSizeRefused": True}, {}, 200),
    ],
)
async def test_what_a_put_needs(quirks: dict[str, Any], changes: dict[str, Any], status: int) -> None:
    session, site, dbaas = await running(**quirks)
    body = {"metadata": {"name": "store"}, "properties": service(site.made, **changes)}
    assert (await session.call("PUT", dbaas, body)).status_code == status


@pytest.mark.parametrize(
    ("quirks", "method", "path", "body", "status"),
    [
        ({}, "POST", "databases", {"name": "shop"}, 400),
        ({"secondCreate": 201}, "POST", "databases", {"name": "shop"}, 201),
        ({}, "POST", "databases/shop/grants", GRANT, 400),
        ({}, "POST", "databases", {"name": "a-b"}, 400),
        ({"hyphensAllowed": True}, "POST", "databases", {"name": "a-b"}, 201),
        ({}, "GET", "databases/Shop", None, 404),
        ({"namesIgnoreCase": True}, "GET", "databases/Shop", None, 200),
        ({}, "PUT", "databases/shop", {"name": "shop"}, 405),
        ({}, "DELETE", "databases/shop", None, 409),
        ({}, "DELETE", "users/shop", None, 409),
        ({"grantsGoAlong": True}, "DELETE", "users/shop", None, 204),
        ({}, "PUT", "users/shop/password", {"password": STRONG}, 400),
        ({}, "PUT", "users/shop/password", {"password": encoded("Zz9#" * 4)}, 204),
        ({}, "PUT", "users/shop/password", {"password": encoded("Zz9#" * 6)}, 400),
        ({}, "PUT", "users/shop/password", {"password": encoded("Zz9#" * 8)}, 400),
        ({}, "PUT", "users/shop/password", {"password": encoded("Zz9z" * 3)}, 400),
        ({"longestPassword": 32}, "PUT", "users/shop/password", {"password": encoded("Zz9#" * 8)}, 204),
        ({"plainPasswords": True}, "PUT", "users/shop/password", {"password": STRONG}, 204),
        ({"noPasswordCall": 405}, "PUT", "users/shop/password", USER, 405),
        ({"usersLag": 60.0}, "POST", "users", USER | {"username": "other"}, 400),
        ({"usersLag": 0.1}, "POST", "users", USER | {"username": "other"}, 201),
    ],
)
async def test_answers(quirks: dict[str, Any], method: str, path: str, body: Any, status: int) -> None:
    session, _, dbaas = await running()
    await fill(session, dbaas)
    await session.admin("POST", "/quirks", quirks)
    assert (await session.call(method, f"{dbaas}/{path}", body)).status_code == status


@pytest.mark.parametrize("quotes", [False, True])
async def test_only_an_accepted_password_counts(quotes: bool) -> None:
    session, _, dbaas = await running(refusalQuotesPassword=quotes)
    user = (await fill(session, dbaas))["DBaaSUser"]
    await session.call("PUT", f"{dbaas}/users/shop/password", {"password": encoded(STRONG * 2)})
    refusal = await session.call("PUT", f"{dbaas}/users/shop/password", {"password": encoded("feeble")})
    assert ("feeble" in refusal.text) is quotes
    assert await session.admin("GET", f"/resources/{user}/password") == {"password": STRONG * 2}


async def test_a_person_drops_a_user_and_creates_it_again() -> None:
    session, site, dbaas = await running()
    ids, before = await fill(session, dbaas), await session.get(f"{dbaas}/users/shop")
    await session.admin("DELETE", f"/resources/{ids['DBaaSUser']}")
    await asyncio.sleep(1)
    await session.admin("POST", "/resources", {"kind": "DBaaSUser", "projectId": site.project[-24:], "name": "shop"})
    assert (await session.get(f"{dbaas}/users/shop"))["creationDate"] > before["creationDate"]
    assert (await session.get(f"{dbaas}/databases/shop/grants"))["values"] == []

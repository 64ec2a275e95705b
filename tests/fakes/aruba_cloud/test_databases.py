"""The simulated DBaaS, with databases, users and grants. hooks/fakes/aruba_cloud/quirks.py defines the quirks."""

from __future__ import annotations

from typing import Any

import pytest

from tests.fakes.aruba_cloud.harness import (
    STRONG_PASSWORD,
    CloudClient,
    Project,
    base64_text,
    dbaas_properties,
    id_of,
    project_with_prerequisites,
)

USER = {"username": "shop", "password": base64_text(STRONG_PASSWORD)}
GRANT = {"user": {"username": "shop"}, "role": {"name": "liteadmin"}}


async def project_with_dbaas(**quirks: Any) -> tuple[CloudClient, Project, str]:
    """Returns the client, the project and the URI of a ready DBaaS."""
    cloud, project = await project_with_prerequisites()
    await cloud.set_quirks(**quirks)
    properties = dbaas_properties(project.uris)
    properties["networking"]["elasticIpUris"] = [project["ip"]]  # the URI of the project's elastic IP
    return cloud, project, await cloud.create(project.dbaas, "store", properties, api_version="1.1")


async def create_database_user_grant(cloud: CloudClient, dbaas: str) -> dict[str, str]:
    """Returns, by kind, the IDs under which the admin API knows the resources."""
    for path, body in (("databases", {"name": "shop"}), ("users", USER), ("databases/shop/grants", GRANT)):
        assert (await cloud.call("POST", f"{dbaas}/{path}", body)).status_code == 201
    return {row["kind"]: row["id"] for row in await cloud.resources()}


async def test_a_dbaas_blocks_the_deletion_of_its_network_and_is_deleted_with_its_contents() -> None:
    cloud, project, dbaas = await project_with_dbaas()
    await create_database_user_grant(cloud, dbaas)
    listed = [value["metadata"]["uri"] for value in (await cloud.get(f"{project.uri}/resources"))["values"]]
    assert [uri for uri in listed if "Aruba.Database" in uri] == [dbaas]
    assert (await cloud.get(dbaas))["properties"]["privateIpAddress"].startswith("10.0.1.")
    network = [project[name] for name in ("subnet", "group", "ip")]
    for status in (400, 202):  # before and after the DBaaS is deleted
        assert {(await cloud.call("DELETE", uri)).status_code for uri in network} == {status}
        await cloud.call("DELETE", dbaas)
        await cloud.finish_transitions()  # waits until the deletions have ended
    assert not [row for row in await cloud.resources() if "DBaaS" in row["kind"]]


@pytest.mark.parametrize(("quirks", "state"), [({"oldAddressIgnored": True}, "NotUsed"), ({}, "Used")])
async def test_version_1_0_can_accept_an_address_and_ignore_it(quirks: dict[str, Any], state: str) -> None:
    cloud, project = await project_with_prerequisites(**quirks)
    properties = dbaas_properties(project.uris)
    properties["networking"]["elasticIpUri"] = project["ip"]
    dbaas = await cloud.create(project.dbaas, "store", properties, api_version="1.0")
    assert (await cloud.get(project["ip"]))["status"]["state"] == state
    assert (
        await cloud.call("PUT", dbaas, {"metadata": {"name": "store"}, "properties": properties})
    ).status_code == 200
    assert (await cloud.get(project["ip"]))["status"]["state"] == state


async def test_each_version_shows_the_addresses_in_its_own_members_and_only_1_0_deletes() -> None:
    cloud, project, dbaas = await project_with_dbaas()
    old, new = [(await cloud.get(dbaas, api_version=version))["properties"] for version in ("1.0", "1.1")]
    assert old["networking"]["elasticIp"] == {"uri": project["ip"]}
    assert new["networking"]["elasticIps"] == [{"uri": project["ip"]}]
    assert [node["privateIp"] for node in new["nodes"]] == [old["privateIpAddress"]]
    assert old.keys() ^ new.keys() == {"privateIpAddress", "nodes", "highAvailability"}
    assert (await cloud.call("DELETE", dbaas, api_version="1.1")).status_code == 405
    assert (await cloud.call("DELETE", dbaas, api_version="1.0")).status_code == 202


@pytest.mark.parametrize(
    ("quirks", "changes", "status"),
    [
        ({}, {}, 200),
        ({}, {"engine": None}, 400),
        ({}, {"dataCenter": None}, 400),
        ({}, {"storage": {"sizeGb": 19}}, 400),  # the storage cannot shrink from 20 GB
        ({}, {"flavor": {"name": "DBO4A8"}}, 200),  # another flavor
        *(({"flavorChange": answer}, {"flavor": {"name": "DBO4A8"}}, 400) for answer in ("refused", None)),
        ({}, {"storage": None}, 400),
        ({"sizeOptional": True}, {"storage": None}, 200),  # a PUT without `storage` keeps the size
        ({"sameSizeRefused": True}, {}, 200),  # this quirk has no effect; it is kept for existing scripts
    ],
)
async def test_a_put_must_be_complete_and_valid(quirks: dict[str, Any], changes: dict[str, Any], status: int) -> None:
    cloud, project, dbaas = await project_with_dbaas(**quirks)
    body = {"metadata": {"name": "store"}, "properties": dbaas_properties(project.uris, **changes)}
    assert (await cloud.call("PUT", dbaas, body)).status_code == status


@pytest.mark.parametrize(
    ("quirks", "method", "path", "body", "status"),
    [
        ({}, "POST", "databases", {"name": "shop"}, 400),  # it exists already
        ({"secondCreate": 201}, "POST", "databases", {"name": "shop"}, 201),  # the status of a repeated create
        ({}, "POST", "databases/shop/grants", GRANT, 400),  # it exists already
        ({}, "POST", "databases", {"name": "a-b"}, 400),
        ({"hyphensAllowed": True}, "POST", "databases", {"name": "a-b"}, 201),
        ({}, "GET", "databases/Shop", None, 404),
        ({"namesIgnoreCase": True}, "GET", "databases/Shop", None, 200),
        ({}, "PUT", "databases/shop", {"name": "shop"}, 405),
        ({}, "DELETE", "databases/shop", None, 409),  # it still has a grant
        ({}, "DELETE", "users/shop", None, 409),
        ({"grantsGoAlong": True}, "DELETE", "users/shop", None, 204),  # the grants are deleted with the user
        ({}, "PUT", "users/shop/password", {"password": STRONG_PASSWORD}, 400),  # not in base64
        ({}, "PUT", "users/shop/password", {"password": base64_text("Zz9#" * 4)}, 204),
        ({}, "PUT", "users/shop/password", {"password": base64_text("Zz9#" * 6)}, 400),  # over 20 characters
        ({}, "PUT", "users/shop/password", {"password": base64_text("Zz9#" * 8)}, 400),
        ({}, "PUT", "users/shop/password", {"password": base64_text("Zz9z" * 3)}, 400),  # no special character
        ({"longestPassword": 32}, "PUT", "users/shop/password", {"password": base64_text("Zz9#" * 8)}, 204),
        ({"plainPasswords": True}, "PUT", "users/shop/password", {"password": STRONG_PASSWORD}, 204),
        ({"noPasswordCall": 405}, "PUT", "users/shop/password", USER, 405),  # the cloud cannot change passwords
        ({"usersLag": 60.0}, "POST", "users", USER | {"username": "other"}, 400),  # no users in the first 60 s
        ({"usersLag": 0.1}, "POST", "users", USER | {"username": "other"}, 201),
    ],
)
async def test_requests_for_databases_users_and_grants_get_the_status_of_the_quirk(
    quirks: dict[str, Any], method: str, path: str, body: Any, status: int
) -> None:
    cloud, _, dbaas = await project_with_dbaas()
    await create_database_user_grant(cloud, dbaas)
    await cloud.set_quirks(**quirks)
    assert (await cloud.call(method, f"{dbaas}/{path}", body)).status_code == status


@pytest.mark.parametrize("quotes_password", [False, True])
async def test_a_refused_password_does_not_replace_the_stored_one(quotes_password: bool) -> None:
    cloud, _, dbaas = await project_with_dbaas(refusalQuotesPassword=quotes_password)
    user = (await create_database_user_grant(cloud, dbaas))["DBaaSUser"]
    await cloud.call("PUT", f"{dbaas}/users/shop/password", {"password": base64_text(STRONG_PASSWORD * 2)})
    refusal = await cloud.call("PUT", f"{dbaas}/users/shop/password", {"password": base64_text("feeble")})
    assert ("feeble" in refusal.text) is quotes_password
    assert await cloud.admin("GET", f"/resources/{user}/password") == {"password": STRONG_PASSWORD * 2}


async def test_a_user_that_is_dropped_and_created_again_has_no_grants() -> None:
    cloud, project, dbaas = await project_with_dbaas()
    ids, before = await create_database_user_grant(cloud, dbaas), await cloud.get(f"{dbaas}/users/shop")
    await cloud.admin("DELETE", f"/resources/{ids['DBaaSUser']}")
    await cloud.finish_transitions()
    await cloud.admin("POST", "/resources", {"kind": "DBaaSUser", "projectId": id_of(project.uri), "name": "shop"})
    assert (await cloud.get(f"{dbaas}/users/shop"))["creationDate"] > before["creationDate"]
    assert (await cloud.get(f"{dbaas}/databases/shop/grants"))["values"] == []

"""The simulated cloud returns a declared response to every request that the published schemas allow.

Schemathesis generates the requests from a fixed seed. Half of them contain IDs of existing resources.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Mapping
from typing import Any

import pytest
import schemathesis
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from schemathesis.core import NOT_SET
from schemathesis.core.result import Ok

from hooks.common.http import Response
from tests.fakes.aruba_cloud.harness import CloudClient, id_of
from tests.fakes.contract.exceptions import known_difference  # an accepted deviation from the OpenAPI files
from tests.fakes.contract.jobs_and_backups import add_job_and_backup
from tests.fakes.contract.openapi import FILES, find_violations, load_openapi, needs_pinned_files, version_of
from tests.fakes.contract.scenario import add_keys_and_registry, add_services, create_resources
from tests.support.time import virtual_loop

pytestmark = pytest.mark.sweep

REQUESTS_PER_OPERATION = 15
SHARDS = 8
"""The operations are divided among this many tests, since the files cannot be read while tests are collected."""
IN_PROJECTS = re.compile(r"/projects.*")
EXCLUDED_PATHS = re.compile(
    r"loadBalancers|vpcPeerings|vpnTunnels|restores|resetAdminPassword|tach$|(Id}|Name})/backups"
    r"|Database/backups/{id}/|plannings|executions|backupPolic|Storage/images|^PATCH .*/registries/"
)
"""The operations that are not fuzzed, by method and path. `tach$` matches attach and detach."""


@pytest.fixture(scope="module")
def operations() -> list[Any]:
    found = []
    for name in FILES:
        schema = schemathesis.openapi.from_dict(load_openapi(name) | {"x-version": version_of(name)})
        found += [result.ok() for result in schema.get_all_operations() if isinstance(result, Ok)]
    return [item for item in found if IN_PROJECTS.match(item.path) and not EXCLUDED_PATHS.search(item.label)]


@pytest.mark.parametrize("shard", range(SHARDS))
def test_every_response_is_declared_or_a_known_difference(shard: int, operations: list[Any]) -> None:
    for operation in operations[shard::SHARDS]:
        _fuzz(operation)


@needs_pinned_files
def test_all_implemented_operations_are_fuzzed(operations: list[Any]) -> None:
    assert len(operations) == 125  # the operations of FILES below /projects, without EXCLUDED_PATHS


def _fuzz(operation: Any) -> None:
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        cloud, uris = runner.run(_cloud_with_every_kind())

        @settings(
            max_examples=REQUESTS_PER_OPERATION,
            derandomize=True,
            database=None,
            deadline=None,
            phases=[Phase.generate],
            suppress_health_check=list(HealthCheck),
        )
        @given(case=operation.as_strategy(), use_existing_ids=st.booleans())
        def fuzz(case: Any, use_existing_ids: bool) -> None:
            response = runner.run(_send(cloud, case, _ids(operation.path, uris) if use_existing_ids else {}))
            url = response.request.url
            version = url.params.get("api-version")
            found = find_violations(operation.method.upper(), url.path, response.status_code, response.content, version)
            assert [violation for violation in found if known_difference(violation) is None] == [], operation.label

        fuzz()


async def _cloud_with_every_kind() -> tuple[CloudClient, dict[str, str]]:
    cloud = CloudClient()
    await cloud.login("one", "secret-1")
    uris = await add_services(cloud, await create_resources(cloud))
    return cloud, uris | await add_keys_and_registry(cloud, uris) | await add_job_and_backup(cloud, uris)


def _ids(path: str, uris: Mapping[str, str]) -> dict[str, str]:
    """Returns the IDs of existing resources for the placeholders of a path."""
    collection = path.rstrip("/").rpartition("/{")[0].rpartition("/")[2]
    resource_by_collection = {  # the values here and in `names` are keys of `uris`
        "vpcs": "vpc",
        "subnets": "subnet",
        "securityGroups": "group",
        "securityRules": "rule0",
        "backups": "backup",
    }
    resource_by_collection |= {"elasticIps": "ip", "keyPairs": "key", "blockStorages": "data", "snapshots": "snapshot"}
    resource_by_collection |= {"dbaas": "dbaas", "kaas": "kaas", "registries": "registry"}
    names = {"projectId": "project", "vpcId": "vpc", "securityGroupId": "group", "keyPairId": "key"}
    names |= {
        "cloudServerId": "server",
        "dbaasId": "dbaas",
        "id": "kaas" if "/kaas/" in path else resource_by_collection.get(collection, "project"),
    }
    if "/kms/" in path:
        names |= {"id": "kms", "keyId": "keys", "kmipId": "kmip"}
    names |= {"jobId": "job"} | ({"id": "dump"} if "Database/backups" in path else {})  # a database backup
    fixed_names = {"databaseName": "shop", "name": "shop", "username": "shop", "nodePoolName": "main"}
    return fixed_names | {name: id_of(uris[kind]) for name, kind in names.items()}


async def _send(cloud: CloudClient, case: Any, ids: Mapping[str, str]) -> Response:
    await cloud.finish_transitions()  # waits until the resources have reached their next state
    case.path_parameters = {name: ids.get(name, value) for name, value in (case.path_parameters or {}).items()}
    body = None if case.body is NOT_SET else case.body
    content = {} if body is None else {"json": body}
    query = {name: str(value) for name, value in (case.query or {}).items()}
    query["api-version"] = case.operation.schema.raw_schema["x-version"]
    return await cloud.client.request(case.method, case.formatted_path, params=query, **content)

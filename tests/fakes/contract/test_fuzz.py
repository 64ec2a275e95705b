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
from tests.fakes.aruba_cloud.caller import Session
from tests.fakes.contract.exceptions import excuse
from tests.fakes.contract.operations import add_job_and_backup
from tests.fakes.contract.oracle import FILES, judge, load
from tests.fakes.contract.session import add_keys_and_registry, add_services, build
from tests.support.time import virtual_loop

EXAMPLES = 15
SHARES = 8
"""The operations are divided among this many tests, since the files cannot be read while tests are collected."""
IN_PROJECTS = re.compile(r"/projects.*")
OTHERS = re.compile(
    r"loadBalancers|vpcPeerings|vpnTunnels|restores|resetAdminPassword|tach$|(Id}|Name})/backups"
    r"|Database/backups/{id}/|plannings|executions|backupPolic"
)


@pytest.fixture(scope="module")
def operations() -> list[Any]:
    found = []
    for name in FILES:
        schema = schemathesis.openapi.from_dict(load(name))
        found += [result.ok() for result in schema.get_all_operations() if isinstance(result, Ok)]
    return [item for item in found if IN_PROJECTS.match(item.path) and not OTHERS.search(item.path)]


@pytest.mark.sweep
@pytest.mark.parametrize("share", range(SHARES))
def test_only_declared_answers(share: int, operations: list[Any]) -> None:
    for operation in operations[share::SHARES]:
        _fuzz(operation)


def test_nothing_is_left_out(operations: list[Any]) -> None:
    assert len(operations) == 119


def _fuzz(operation: Any) -> None:
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        session, made = runner.run(_furnished())

        @settings(
            max_examples=EXAMPLES,
            derandomize=True,
            database=None,
            deadline=None,
            phases=[Phase.generate],
            suppress_health_check=list(HealthCheck),
        )
        @given(case=operation.as_strategy(), real=st.booleans())
        def fuzz(case: Any, real: bool) -> None:
            answer = runner.run(_send(session, case, _ids(operation.path, made) if real else {}))
            found = judge(operation.method.upper(), answer.request.url.path, answer.status_code, answer.content)
            assert [violation for violation in found if excuse(violation) is None] == [], operation.label

        fuzz()


async def _furnished() -> tuple[Session, dict[str, str]]:
    session = Session()
    await session.login("one", "secret-1")
    made = await add_services(session, await build(session))
    return session, made | await add_keys_and_registry(session, made) | await add_job_and_backup(session, made)


def _ids(path: str, made: Mapping[str, str]) -> dict[str, str]:
    """Returns the IDs of existing resources for the placeholders of a path."""
    owner = path.rstrip("/").rpartition("/{")[0].rpartition("/")[2]
    leaf = {
        "vpcs": "vpc",
        "subnets": "subnet",
        "securityGroups": "group",
        "securityRules": "rule0",
        "backups": "backup",
    }
    leaf |= {"elasticIps": "ip", "keyPairs": "key", "blockStorages": "data", "snapshots": "snapshot"}
    leaf |= {"dbaas": "dbaas", "kaas": "kaas", "registries": "registry"}
    names = {"projectId": "project", "vpcId": "vpc", "securityGroupId": "group", "keyPairId": "key"}
    names |= {
        "cloudServerId": "server",
        "dbaasId": "dbaas",
        "id": "kaas" if "/kaas/" in path else leaf.get(owner, "project"),
    }
    if "/kms/" in path:
        names |= {"id": "kms", "keyId": "keys", "kmipId": "kmip"}
    names |= {"jobId": "job"} | ({"id": "dump"} if "Database/backups" in path else {})
    flat = {"databaseName": "shop", "name": "shop", "username": "shop", "nodePoolName": "main"}
    return flat | {name: made[kind][-24:] for name, kind in names.items()}


async def _send(session: Session, case: Any, ids: Mapping[str, str]) -> Response:
    await asyncio.sleep(1)
    case.path_parameters = {name: ids.get(name, value) for name, value in (case.path_parameters or {}).items()}
    body = None if case.body is NOT_SET else case.body
    content = {} if body is None else {"json": body}
    query = {name: str(value) for name, value in (case.query or {}).items()}
    return await session.client.request(case.method, case.formatted_path, params=query, **content)

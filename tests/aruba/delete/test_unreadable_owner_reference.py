"""The deletions of an owner and its child do not wait for each other if the child no longer names that owner."""

import asyncio

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.system import running_system

VPC_CRD_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/vpcs.arubacloud.com"
SCHEMA_WITHOUT_CHECKS = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}


@pytest.mark.parametrize("project_name", [None, "another"])
async def test_a_vpc_that_no_longer_names_its_project_can_be_deleted_together_with_the_project(project_name):
    async with running_system() as system:
        await kinds.create_subject(system, "Subnet")
        crd = (await system.kube.get(VPC_CRD_PATH)).json()
        crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"] = SCHEMA_WITHOUT_CHECKS
        (await system.kube.put(VPC_CRD_PATH, json=crd)).raise_for_status()
        await system.patch("VPC", "shop", {"spec": {"projectReference": {"name": project_name}}})
        await asyncio.sleep(30)
        assert not await all_active_and_ready(system)
        for kind in ("Project", "VPC"):
            await system.delete(kind, "shop")
        await until_all_deleted(system)

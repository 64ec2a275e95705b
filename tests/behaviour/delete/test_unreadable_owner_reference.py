"""An object that no longer names its owner does not wait for that owner, which would wait for it in turn."""

import asyncio

from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.system import running_system

DEFINITION = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/vpcs.arubacloud.com"
NO_CHECKS = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}


async def test_a_vpc_without_the_name_of_its_project_can_be_deleted_together_with_the_project():
    async with running_system() as system:
        await kinds.create_subject(system, "Subnet")
        crd = (await system.kube.get(DEFINITION)).json()
        crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"] = NO_CHECKS
        (await system.kube.put(DEFINITION, json=crd)).raise_for_status()
        await system.patch("VPC", "shop", {"spec": {"projectReference": {"name": None}}})
        await asyncio.sleep(30)
        assert "[SpecUnreadable]" in (await system.status("VPC", "shop"))["message"]
        for kind in ("Project", "VPC"):
            await system.delete(kind, "shop")
        await until_all_deleted(system)

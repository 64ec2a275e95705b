"""Tests that one object costs a limited amount of work and memory, whatever its author writes into it."""

from __future__ import annotations

import asyncio
from itertools import product

from hooks.aruba.model.long_form import MAX_LIST_LENGTH  # a longer list is cut to this length plus one, and refused
from tests.aruba.load.kubernetes_reads import count_kubernetes_reads
from tests.support import kinds
from tests.support.manifests import ref
from tests.support.manual_calls import HookCaller
from tests.support.noisy_neighbor import NoisyNeighbor
from tests.support.system import HOOKS, running_system
from tests.support.tenants import in_namespace, last_call_or_login_number, until_subject_has_reason


async def test_a_list_of_thousands_of_references_is_refused_and_not_followed() -> None:
    many = [ref(f"net-{number}") for number in range(2000)]
    async with running_system() as system:
        await system.apply(kinds.subject("CloudServer", subnetReferences=many))
        stored = await until_subject_has_reason(system, "CloudServer", "IntentionValidationFailed")
        assert f"spec.subnetReferences: must have at most {MAX_LIST_LENGTH} entries" in stored["status"]["message"]
        response = await HookCaller(system, "CloudServer", "shop").call("customize", stored, HOOKS)
        assert max(len(rule["names"]) for rule in response.body["relatedResources"]) == MAX_LIST_LENGTH + 1


async def test_too_many_security_group_references_detach_nothing_from_a_server() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        server, since = await kinds.live_subject(system, "CloudServer"), await last_call_or_login_number(system)
        groups = [*(ref(f"more-{number}") for number in range(200)), *server["spec"]["securityGroupReferences"]]
        await system.patch("CloudServer", "shop", {"spec": {"securityGroupReferences": groups}})
        await asyncio.sleep(20)
        edited = await kinds.live_subject(system, "CloudServer")
        assert f"must have at most {MAX_LIST_LENGTH} entries" in edited["status"]["message"]
        assert edited["metadata"]["labels"] == server["metadata"]["labels"]
        assert await system.writes(since) == []


async def test_references_into_many_namespaces_cost_few_reads() -> None:
    references = [ref("net", f"missing-{number:02}") for number in range(MAX_LIST_LENGTH)]
    async with running_system() as system:
        await system.apply(kinds.subject("CloudServer", subnetReferences=references))
        await until_subject_has_reason(system, "CloudServer", "WaitingForReferences")
        await asyncio.sleep(5)
        before = count_kubernetes_reads(system)
        await HookCaller(system, "CloudServer", "shop").sync(HOOKS)
        missing_kinds = {field.to.kind for field in kinds.KINDS["CloudServer"].references if field.to}
        limit = 1 + len(missing_kinds)  # one list for each missing kind looks for renames
        assert count_kubernetes_reads(system) - before <= limit


async def test_a_reference_to_an_invalid_namespace_name_is_reported() -> None:
    async with running_system() as system:
        await system.apply(kinds.subject("VPC", projectReference=ref("shop", "Not_A_Name")))
        await until_subject_has_reason(system, "VPC", "WaitingForReferences")


async def test_large_objects_that_wait_do_not_take_the_memory_of_other_calls() -> None:
    """An edit of the Pending VPC starts calls that wait. Each brace in a body raises its estimated memory."""
    async with running_system() as system:
        neighbor = NoisyNeighbor(system, failing=False)  # injects no fault here, and only measures times
        usual_seconds = await neighbor.prepare()  # the time that an ElasticIP needs to become Active
        await system.apply(in_namespace(kinds.subject("VPC"), "evil"))
        for kind, number in product(("SecurityGroup", "Subnet"), range(10)):
            item = in_namespace(kinds.subject(kind, vpcReference=ref("shop", "evil")), "evil")
            item["metadata"] |= {"name": f"large-{number}", "annotations": {"ballast": "{" * 100_000}}
            await system.apply(item)
        await asyncio.sleep(3)
        assert (await system.status("Subnet", "large-0", namespace="evil"))["phase"] == "Pending"
        await system.patch("VPC", "shop", {"metadata": {"annotations": {"edit": "1"}}}, namespace="evil")
        await asyncio.sleep(0.1)
        assert await neighbor.time_to_active() <= 2 * usual_seconds

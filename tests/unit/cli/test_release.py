"""`finalizers` removes all metadata of the operator from an object, or none of it, and makes no cloud calls."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import pytest

from hooks.__main__ import main
from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import OPERATOR_ANNOTATIONS, USED_BY
from hooks.cli.connection.cluster import ARUBA_API, CommandClient
from hooks.cli.objects.releasing.active_operators import ActiveOperator, find_active_operators
from hooks.cli.objects.releasing.metadata import ReleaseResult, ReleaseTarget, read_metadata, release_object
from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response
from tests.support import kinds
from tests.support.manifests import vpc
from tests.support.system import KUBE, System
from tests.unit.cli.installed import DEPLOYMENTS, InstalledCluster, api_error, go_operator
from tests.unit.cli.released_objects import (
    GO_FINALIZER,
    METACONTROLLER_FINALIZER,
    system_without_operator,
    vpc_with_operator_metadata,
)

REFERENCE_PAGE = Path(__file__).parents[3] / "docs" / "reference" / "annotations.md"
KINDS = discover()
VPC = KINDS["VPC"]
VPC_PATH = f"{ARUBA_API}/namespaces/default/vpcs/net-a"
RUNNING_OPERATOR = ActiveOperator("the operator", "stop it")


def api_client(system: System) -> CommandClient:
    return CommandClient(system.kube, system.clock)


async def release(system: System, *operators: ActiveOperator, apply: bool = True) -> ReleaseResult:
    return await release_object(api_client(system), ReleaseTarget(VPC, VPC_PATH, operators), apply)  # apply is --yes


async def test_all_metadata_of_this_operator_and_the_go_operator_is_removed_and_nothing_else() -> None:
    async with system_without_operator(vpc_with_operator_metadata("other.io/keep")) as system:
        report = await release(system)
        assert report.succeeded
        assert len(report.lines) == 8  # two finalizers, four annotations and two labels
        metadata = (await system.get("VPC", "net-a"))["metadata"]
        assert metadata["finalizers"] == ["other.io/keep"]
        assert metadata["annotations"] == {"arubacloud.com/resource-name": "mine", "team": "shop"}
        assert metadata["labels"] == {"app": "shop"}
        assert await system.calls() == []


async def test_without_the_option_yes_the_changes_are_only_shown() -> None:
    async with system_without_operator(vpc_with_operator_metadata()) as system:
        before = await system.get("VPC", "net-a")
        report = await release(system, apply=False)
        assert report.succeeded
        assert "would be released" in report.text
        assert f"finalizer   {METACONTROLLER_FINALIZER}" in report.lines
        assert await system.get("VPC", "net-a") == before


async def test_an_object_in_deletion_is_released_even_if_an_operator_runs() -> None:
    async with system_without_operator(vpc_with_operator_metadata()) as system:
        await system.delete("VPC", "net-a")
        report = await release(system, RUNNING_OPERATOR)
        assert report.succeeded
        assert "this completes its deletion" in report.text
        assert "already started" in report.text
        assert await system.get("VPC", "net-a") is None


@pytest.mark.parametrize("deleted", [False, True])
async def test_an_object_that_remains_is_not_released_while_an_operator_runs(deleted: bool) -> None:
    """An object in deletion with other finalizers remains too, and the operator would call finalize again."""
    async with system_without_operator(vpc_with_operator_metadata("other.io/keep")) as system:
        if deleted:
            await system.delete("VPC", "net-a")
        before = await system.get("VPC", "net-a")
        report = await release(system, RUNNING_OPERATOR)
        assert not report.succeeded
        assert report.obstacles == (RUNNING_OPERATOR,)
        assert await system.get("VPC", "net-a") == before


async def test_an_object_without_operator_metadata_is_not_changed() -> None:
    async with system_without_operator(vpc()) as system:
        before = await system.get("VPC", "net-a")
        report = await release(system, RUNNING_OPERATOR)
        assert report.succeeded
        assert "nothing to remove" in report.text
        assert await system.get("VPC", "net-a") == before


async def test_a_missing_object_is_reported() -> None:
    async with system_without_operator() as system:
        assert await release(system) == ReleaseResult(succeeded=False, text="this object does not exist")


class ConcurrentWriter(AsyncBaseTransport):
    """Changes the cluster before each of the first `times` patches."""

    def __init__(self, system: System, times: int, act: Callable[[], Awaitable[Any]]) -> None:
        self._system, self._left, self._act = system, times, act

    async def handle_async_request(self, request: Request) -> Response:
        if request.method == "PATCH" and self._left:
            self._left -= 1
            await self._act()
        return await self._system.net.handle_async_request(request)


async def release_with_concurrent_writes(
    system: System, times: int, act: Callable[[], Awaitable[Any]]
) -> ReleaseResult:
    async with AsyncClient(transport=ConcurrentWriter(system, times, act), base_url=f"http://{KUBE}") as client:
        return await release_object(CommandClient(client, system.clock), ReleaseTarget(VPC, VPC_PATH, ()), apply=True)


async def test_after_a_conflict_the_object_is_read_again() -> None:
    async with system_without_operator(vpc_with_operator_metadata()) as system:

        async def add_a_finalizer() -> None:
            await system.patch(
                "VPC", "net-a", {"metadata": {"finalizers": [METACONTROLLER_FINALIZER, GO_FINALIZER, "new.io/one"]}}
            )

        assert (await release_with_concurrent_writes(system, times=1, act=add_a_finalizer)).succeeded
        assert (await system.get("VPC", "net-a"))["metadata"]["finalizers"] == ["new.io/one"]


async def test_a_second_conflict_ends_the_command() -> None:
    async with system_without_operator(vpc_with_operator_metadata()) as system:
        numbers = iter(range(9))

        async def touch() -> None:
            await system.patch("VPC", "net-a", {"metadata": {"labels": {"n": str(next(numbers))}}})

        report = await release_with_concurrent_writes(system, times=2, act=touch)
        assert not report.succeeded
        assert "changed twice in the meantime" in report.text
        assert METACONTROLLER_FINALIZER in (await system.get("VPC", "net-a"))["metadata"]["finalizers"]


async def test_an_object_deleted_in_the_meantime_counts_as_released() -> None:
    async with system_without_operator(vpc_with_operator_metadata()) as system:

        async def delete() -> None:
            await system.patch("VPC", "net-a", {"metadata": {"finalizers": []}})
            await system.delete("VPC", "net-a")

        report = await release_with_concurrent_writes(system, times=1, act=delete)
        assert report == ReleaseResult(succeeded=True, text="deleted in the meantime")


async def test_a_new_object_with_the_same_name_is_not_changed() -> None:
    async with system_without_operator(vpc_with_operator_metadata()) as system:

        async def replace() -> None:
            await system.patch("VPC", "net-a", {"metadata": {"finalizers": []}})
            await system.delete("VPC", "net-a")
            await system.apply(vpc_with_operator_metadata())

        report = await release_with_concurrent_writes(system, times=1, act=replace)
        assert report.succeeded
        assert "the new object of the same name is not changed" in report.text
        assert METACONTROLLER_FINALIZER in (await system.get("VPC", "net-a"))["metadata"]["finalizers"]


@pytest.mark.every_kind
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_after_the_release_the_cloud_resource_remains_without_its_object(kind: str) -> None:
    """Everything that the running operator wrote is removed. The object can be deleted without any cloud call."""
    async with system_without_operator() as system:
        running = asyncio.ensure_future(system.metacontroller.run())
        await system.metacontroller.started()
        await kinds.create_subject(system, kind)
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        before = await system.writes()
        path = f"{ARUBA_API}/namespaces/default/{KINDS[kind].names.plural}/{kinds.name(kind)}"
        assert (await release_object(api_client(system), ReleaseTarget(KINDS[kind], path, ()), apply=True)).succeeded
        metadata = (await system.get(kind, kinds.name(kind)))["metadata"]
        assert not metadata.get("finalizers")
        assert not metadata.get("labels")
        assert not [name for name in metadata.get("annotations") or {} if name.startswith("arubacloud.com/")]
        await system.delete(kind, kinds.name(kind))
        assert await system.get(kind, kinds.name(kind)) is None
        assert [row for row in await system.resources(kind) if row["name"] == kinds.name(kind)]
        assert await system.writes() == before


async def active_operator_names(installation: InstalledCluster) -> list[str]:
    async with installation.http_client() as client:
        return [operator.name for operator in await find_active_operators(CommandClient(client, System().clock), VPC)]


async def test_active_operators_are_found() -> None:
    installation = InstalledCluster()  # scripted responses of a cluster that has the operator, by path
    assert await active_operator_names(installation) == [
        "the operator (Deployment aruba-system/aruba-cloud-operator-hooks)"
    ]
    installation.paths["/apis/metacontroller.k8s.io/v1alpha1/compositecontrollers"] = {"items": []}
    assert await active_operator_names(installation) == []
    installation.paths[DEPLOYMENTS]["items"].append(go_operator(replicas=0))
    assert await active_operator_names(installation) == []
    installation.paths[DEPLOYMENTS]["items"].append(go_operator())
    assert await active_operator_names(installation) == [
        "the Go operator (Deployment aruba-system/aruba-controller-manager)"
    ]


async def test_an_operator_counts_as_possibly_running_if_its_lookup_fails() -> None:
    installation = InstalledCluster()
    installation.paths["/apis/metacontroller.k8s.io/v1alpha1/compositecontrollers"] = api_error(403, "not you")
    installation.paths[DEPLOYMENTS] = api_error(403, "not you")
    first, second = await active_operator_names(installation)
    assert "a possible CompositeController (lookup failed: " in first
    assert "a possible Go operator (lookup failed: " in second


@pytest.mark.parametrize(
    ("words", "text"),
    [
        (["vpc"], "NS/NAME"),
        (["vpc", "a/b/c"], "'a/b/c' is not NS/NAME"),
        (["vpc", "a/B"], "'a/B' is not NS/NAME"),
        (["vpc", "a/b", "--cloud"], "either"),
        (["vpc", "a/b", "-n", "c"], "a/b is not in --namespace c"),
        (["vpx", "a/b"], "did you mean vpc?"),
        (["zzzz", "a/b"], "the kinds are Backup, BlockStorage, "),
        (["vpc", "--cloud", "-n", "A_B"], "name"),
        (["vpc", "a/b", "--kubeconfig", "/nonexistent"], "/nonexistent"),
    ],
)
def test_invalid_arguments_exit_with_code_2_and_one_error_line(
    words: list[str], text: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["finalizers", *words]) == 2
    output = capsys.readouterr()
    assert output.out == ""
    assert output.err.startswith("finalizers: ")
    assert text in output.err
    assert output.err.count("\n") == 1


def test_the_reference_lists_every_annotation_that_release_removes() -> None:
    section = REFERENCE_PAGE.read_text().split("## Annotations and labels that the operator writes\n")[1]
    assert [name for name in OPERATOR_ANNOTATIONS if f"`{name.partition('/')[2]}`" not in section] == []


def test_release_removes_the_used_by_annotation_of_a_volume() -> None:
    """Otherwise the admission policy would refuse the volume's deletion for ever."""
    operator_metadata = read_metadata(KINDS["BlockStorage"], {"metadata": {"annotations": {USED_BY: "shop/web"}}})
    assert operator_metadata.annotations == (USED_BY,)

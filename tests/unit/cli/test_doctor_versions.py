"""`doctor` before and after a change of the version: names that hide other kinds, and the way back."""

from __future__ import annotations

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.cli.doctor import _definitions
from hooks.cli.doctor.way_back import way_back
from hooks.cli.shared.cluster import Cluster
from hooks.http import AsyncClient
from tests.support.releases import released
from tests.support.time import LoopClock
from tests.unit.cli.installed import KINDS, Installed, status
from tests.unit.cli.test_doctor import only_problem


async def test_a_name_that_another_group_has_too() -> None:
    world = Installed()
    groups = [f"{name}/v1" for name in ("velero.io", "silent.example", "arubacloud.com")]
    world.paths["/apis"] = {"groups": [{"name": one[:-3], "preferredVersion": {"groupVersion": one}} for one in groups]}
    world.paths["/apis/velero.io/v1"] = world.paths["/apis/arubacloud.com/v1"] = {"resources": [{"name": "backups"}]}
    world.paths["/apis/silent.example/v1"] = status(503)
    assert (await only_problem(world)).what.endswith("only one of backups.arubacloud.com and backups.velero.io")


async def going_back(world: Installed, older) -> list[str]:
    async with AsyncClient(transport=world, base_url="http://kube.test") as client:
        return [str(one) async for one in way_back(Cluster(client, LoopClock()), crds(discover()), older)]


async def test_what_stands_in_the_way_back(tmp_path) -> None:
    folder = released("d35a473", tmp_path, "crds") / "crds"
    older = _definitions(str(folder))
    world = Installed()
    assert await going_back(world, older) == ["ok    the older version can read all objects"]
    assert "has no CRD of this operator" in (await going_back(world, []))[0]
    meta = {"name": "a", "namespace": "shop"}
    world.paths[f"{KINDS}/backups"] = {"items": [{"metadata": meta}]}
    world.paths[f"{KINDS}/elasticips"] = {"items": [{"metadata": meta, "spec": {"projectReference": {"name": "p"}}}]}
    rule = {"port": 22, "target": {"elasticIPReference": {"name": "office"}}}
    world.paths[f"{KINDS}/securityrules"] = {"items": [{"metadata": meta, "spec": rule}]}
    told = "\n".join(await going_back(world, older))
    for words in (
        "does not know Backup shop/a", "spec.projectReference.namespace is required", "spec.port must be a text",
        "spec.target.elasticIPReference is unknown",
    ):  # fmt: skip
        assert words in told

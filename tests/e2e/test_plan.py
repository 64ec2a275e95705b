"""`plan` understands the answers of a real API server to its dry runs."""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.__main__ import main
from tests.e2e.system import real_system

pytestmark = pytest.mark.real_time


def project(tenant="ARU-1", **metadata):
    metadata = {"name": "planned", "namespace": "default", **metadata}
    return {
        "apiVersion": "arubacloud.com/v1alpha1",
        "kind": "Project",
        "metadata": metadata,
        "spec": {"tenant": tenant},
    }


async def test_dry_runs(cluster, tmp_path, capsys, monkeypatch):
    async def plan(code, items, *more):
        file = tmp_path / "plan.json"
        file.write_text(json.dumps({"kind": "List", "items": items}))
        words = ["plan", "-f", str(file), "--kubeconfig", str(cluster.admin), "--detailed-exitcode", *more]
        ended = await asyncio.to_thread(main, words)
        said = " ".join("".join(capsys.readouterr()).split())
        assert ended == code, said
        return said

    async with real_system(cluster, tmp_path) as system:
        for name, value in system.environ.items():
            monkeypatch.setenv(name, value)
        space = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "not-yet"}}
        assert "1 to add" in await plan(2, [space, project(namespace="not-yet")])
        assert '"not-yet" not found' in await plan(1, [project(namespace="not-yet")])
        assert await system.get("Project", "planned") is None
        await system.apply(project())
        await system.until(system.all_active)
        assert "No changes" in await plan(0, [project()])
        assert "immutable" in await plan(1, [project("ARU-2")])
        said = await plan(1, [project(lables={"a": "b"})])
        assert ("metadata.lables" in said, "ARU-1" in said) == (True, False)
        assert "1 to destroy" in await plan(2, [project()], "--delete")
        assert "deletionTimestamp" not in (await system.get("Project", "planned"))["metadata"]

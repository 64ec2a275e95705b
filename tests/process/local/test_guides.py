"""Runs the commands of the README and of the guides about existing resources, in a real shell."""

from __future__ import annotations

import asyncio
import json
from pathlib import Path

import pytest

from hooks.common.http import AsyncClient
from tests.process.local.conftest import Newcomer
from tests.support.foreign_project import ForeignProject, make_foreign_project
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

START, CREATE, DELETE = (step.text for step in steps("README.md") if step.section == "A server in four commands")
STATE = ".local-state/aruba"
IDS = "kubectl get aruba -A -o jsonpath='{.items[*].status.resourceID}'"
LOSE_THE_OBJECTS = """
kubectl annotate aruba --all arubacloud.com/delete-policy=orphan
kubectl delete aruba --all
"""
TWO_CONTEXTS = """
for name in old new; do
  kubectl config set-context $name $(kubectl config view --minify \
    -o jsonpath='--cluster={.contexts[0].context.cluster} --user={.contexts[0].context.user}')
done
"""
"""Both lead to the same cluster. As in another one, the moved objects get new UIDs."""


@pytest.fixture
def cloud(newcomer: Newcomer, checkout: Path) -> str:
    """Starts local mode as the README says, and returns the address of its cloud."""
    newcomer.start(START)
    newcomer.export(CREATE.splitlines()[0])
    return json.loads((checkout / STATE / "endpoints.json").read_text())["cloud"]


def commands(page: str, section: str = "") -> list[str]:
    found = [step.text for step in steps(f"docs/{page}.md") if not step.file and section in ("", step.section)]
    assert found
    return found


def in_cloud(address: str, action):
    async def run():
        async with AsyncClient(base_url=address, trust_env=False, timeout=120) as http:
            return await action(http)

    return asyncio.run(run())


def resources(address: str) -> set[str]:
    state = in_cloud(address, lambda http: ForeignProject(http).admin("GET", "state"))
    return {row["id"] for row in state["resources"]}


def test_the_server_of_the_readme_survives_a_restore_and_a_move(newcomer: Newcomer, cloud: str) -> None:
    assert len(f"{START}\n{CREATE}".splitlines()) == 4
    assert "cloudserver.arubacloud.com/shop condition met" in newcomer.run(CREATE)
    newcomer.run("kubectl wait --for=condition=Ready aruba --all --timeout=2m")
    before = newcomer.run(IDS).split()
    for block in commands("explanation/faq") + commands("how-to/install", "OpenShift"):
        assert "Active" in newcomer.run(block)

    save, restore, seen_by_operator, hand_over, *move = commands("how-to/backup")
    for block in (save, LOSE_THE_OBJECTS, restore, seen_by_operator, TWO_CONTEXTS, *move, hand_over):
        newcomer.run(block)
    assert newcomer.run(IDS).split() == before

    assert set(before) <= resources(cloud)
    newcomer.run(DELETE)
    assert resources(cloud).isdisjoint(before)


def test_a_project_is_restored_from_git(newcomer: Newcomer, cloud: str) -> None:
    save, restore, *_ = commands("how-to/backup")
    project = "{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: shop}, spec: {tenant: mine}}"
    newcomer.run(f"{save}\nprintf -- '---\\n{project}' > backup.yaml\nkubectl create -f backup.yaml")
    newcomer.run("kubectl wait --for=condition=Ready aruba --all --timeout=2m")
    created = newcomer.run(IDS)
    for block in (LOSE_THE_OBJECTS, restore, DELETE):
        newcomer.run(block)
    assert created not in resources(cloud)


def test_a_volume_is_renamed(newcomer: Newcomer, cloud: str) -> None:
    before_file, create, after_file, plan, apply = steps("docs/how-to/rename.md")
    for step in (before_file, create, after_file):
        newcomer.follow(step)
    before = resources(cloud)
    shown = newcomer.run(f"source {STATE}/env\n{plan.text}")
    assert "0 to destroy, 1 to move. 4 of 4 objects would be Ready or gone" in shown
    newcomer.follow(apply)
    assert set(newcomer.run(IDS).split()) == resources(cloud) == before


def test_a_project_comes_from_terraform(newcomer: Newcomer, cloud: str) -> None:
    foreign = in_cloud(cloud, lambda http: make_foreign_project(http, server=False))
    before = resources(cloud)
    for block in commands("how-to/adopt-a-project", "Coming from Terraform"):
        newcomer.run(f"PROJECT_ID={foreign.project}\n{block}")
    assert set(newcomer.run(IDS).split()) == before
    newcomer.run("kubectl delete -f shop/elasticip-spare-ip.yaml")
    assert before - resources(cloud) == {foreign.id("ElasticIP", "Spare-Ip")}

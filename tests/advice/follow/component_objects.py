from __future__ import annotations

from tests.advice.component import ComponentProblem
from tests.support.component.app import manifest
from tests.support.component.upgrades import PVC, claim_spec
from tests.support.component.user import config_map

Problem = ComponentProblem  # holds the Component `app`; its `edit` changes the manifest that the tool applies
VOLUME = manifest(PVC, "files", spec=claim_spec())
HISTORY = {"rollback": {"history": 3}}
OLD, NEW = config_map("a", text="old"), config_map("a", text="new")  # two versions of the ConfigMap `a`


def has_text(text: str):
    """Returns a check that the Component is ready and that the ConfigMap `a` in its target cluster has this text."""

    async def solved(problem: Problem) -> bool:
        return await problem.is_ready() and (await problem.target.live("ConfigMap", "a"))["data"]["text"] == text

    return solved

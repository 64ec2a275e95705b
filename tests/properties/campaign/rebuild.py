"""The variant `rebuild`: as `resize`, but the user edits the boot volume, the key pair and the user data.

The cloud also refuses some creates. At the end the only server is built from the spec, and no volume was deleted.
"""

from __future__ import annotations

from functools import partial

from tests.properties.campaign.harness import run_plan
from tests.properties.campaign.plan import draw_plan
from tests.properties.campaign.resize import ReplacingUser, scenario
from tests.properties.driver.result import Result
from tests.support.manifests import ref
from tests.support.resizing import ATTACHED, SERVER_CREATES, boot_volume, built_from, copy_of_part, servers
from tests.support.types import Object

VALUES = {
    "bootVolumeReference": (ref("shop"), ref("shop-next")),
    "keyPairReference": (ref("shop"), ref("shop-next"), None),
    "userData": ("#cloud-config\n", "#cloud-config\npackages: [redis]\n", None),
}
REFUSAL = {"status": 422, "body": {"title": "Refused", "status": 422, "errors": [{"field": "bootVolume"}]}}


async def run_seed(seed: int) -> Result:
    plan = draw_plan(seed)._replace(objects="rebuild")
    return await run_plan(seed, plan, partial(scenario, user_class=RebuildingUser), kinds=["ScheduledJob"])


class RebuildingUser(ReplacingUser):
    policy = "rebuildPolicy"

    @staticmethod
    def further_objects() -> list[Object]:
        return [boot_volume("shop-next", image="DE12-001"), copy_of_part("KeyPair", "shop-next")]

    async def edit(self) -> None:
        if self.edits == 0 and (refusals := self._rng.choice((0, 0, 1, 2))):
            await self._system.inject_faults({"match": SERVER_CREATES, "then": REFUSAL, "times": refusals})
        field = self._rng.choice(list(VALUES))
        others = [value for value in VALUES[field] if value != self.wanted[-1]["spec"].get(field)]
        await self.set_field(field, self._rng.choice(others))

    def expected_attachments(self) -> dict[str, set[str]]:
        return ATTACHED | {"BlockStorage": {self.wanted[-1]["spec"]["bootVolumeReference"]["name"], "shop-data"}}

    def wrong_server(self, state: str) -> list[str]:
        spec = self.wanted[-1]["spec"]
        key_pair = spec.get("keyPairReference") or {}
        expected = (spec["bootVolumeReference"]["name"], key_pair.get("name"), spec.get("userData") or "")
        found = [built_from(server) for server in servers(self._system)]
        return super().wrong_server(state) if found == [expected] else [f"the servers are built from {found}"]

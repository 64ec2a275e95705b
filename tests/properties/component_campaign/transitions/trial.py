"""One seed with a story of transitions."""

from __future__ import annotations

import json

from hooks.common.clock import seeded_random
from tests.properties.campaign.chaos import Lagging
from tests.properties.campaign.result import Result
from tests.properties.campaign.traffic import Traffic
from tests.properties.component_campaign.transitions.controllers import VolumeControllers
from tests.properties.component_campaign.transitions.faults import Faults
from tests.properties.component_campaign.transitions.scene import NotSettled, Scene
from tests.properties.component_campaign.transitions.source import DATABASES, NAMESPACE
from tests.properties.component_campaign.transitions.story import Story
from tests.support.component.running import ComponentSystem
from tests.support.component.user import crd_manifest


async def trial(seed: int) -> Result:
    """The user and the faults have their own random numbers, so that a change of the operator changes few stories."""
    result, delivery = Result(seed, "transitions"), Lagging(seeded_random(seed + 1))
    cluster = ComponentSystem(delivery)
    await cluster.prepare()

    def note(event: str) -> None:
        result.story.append(f"{cluster.clock.monotonic():8.2f} {event}")

    traffic = Traffic(cluster.net)
    VolumeControllers(cluster.api)
    scene = Scene(cluster, seeded_random(seed + 10**9), note)
    await scene.kubectl.install(crd_manifest(DATABASES, "Database"))
    await scene.kubectl.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    faults = Faults(cluster, delivery, seeded_random(seed), note)
    try:
        await Story(scene, faults.arm, seeded_random(seed + 2 * 10**9)).play()
    except NotSettled as late:
        scene.observer.problems.append(str(late))
    finally:
        await faults.end()
    errors = [line for line in cluster.log.getvalue().splitlines() if json.loads(line)["level"] == "ERROR"]
    result.problems += [*scene.observer.problems, *(f"hooks logged {line[:2000]}" for line in errors[:3])]
    result.figures = f"{cluster.clock.monotonic():.0f} s, {cluster.api._store.version} writes"
    result.digest = traffic.digest
    return result

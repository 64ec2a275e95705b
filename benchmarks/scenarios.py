"""The table of scenarios. To add one, write an `async` function that returns figures, and add a row."""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any, NamedTuple

from benchmarks import large_cluster
from benchmarks.command_times import INPUTS, time_commands
from benchmarks.commands import commands
from benchmarks.components import many_components
from benchmarks.deletion import delete_all, delete_project
from benchmarks.fairness import FAILING, fairness, noisy_neighbour
from benchmarks.figures import Figure
from benchmarks.groups import groups
from benchmarks.hostile import hostile
from benchmarks.long_run import long_run
from benchmarks.lookups import lookups
from benchmarks.neighbours import neighbours
from benchmarks.platform import platform
from benchmarks.policies import cloud_policies, component_policies
from benchmarks.random_calls import random_calls
from benchmarks.realistic import realistic_stack
from benchmarks.rendering import kustomizing, rendering
from benchmarks.rest import at_rest
from benchmarks.restart import restart
from benchmarks.rivals import comparisons, go_operator
from benchmarks.rivals.at_rest import cost_at_rest
from benchmarks.stacks import stacks
from benchmarks.startup import startup


class Scenario(NamedTuple):
    measure: Callable[..., Coroutine[Any, Any, list[Figure]]]
    sizes: tuple[int, ...] = ()
    """`measure` is called once with each size; without sizes, once without an argument."""
    virtual_time: bool = False
    accepts_real: bool = False
    """With `real=True`, `measure` uses the real control plane and Metacontroller in place of the fakes."""
    default: bool = True
    """Whether it runs without ONLY."""
    needs: tuple[str, ...] = ()
    """The environment variables without which it cannot run."""


REAL = ("METACONTROLLER",)
FLUX = ("SOURCE_CONTROLLER", "KUSTOMIZE_CONTROLLER", "HELM_CONTROLLER")
SCENARIOS = {
    "realistic": Scenario(realistic_stack, virtual_time=True),
    "platform": Scenario(platform, virtual_time=True),
    "idle": Scenario(at_rest, virtual_time=True),
    "groups": Scenario(groups, virtual_time=True),
    "life": Scenario(stacks, (1, 5, 20), accepts_real=True),
    "rest": Scenario(restart, (100, 1_000, 10_000)),
    "delete_all": Scenario(delete_all, (2_000,), accepts_real=True, default=False),
    "delete_project": Scenario(delete_project, (5_000,), accepts_real=True, default=False),
    "fairness": Scenario(fairness, virtual_time=True),
    "crowd": Scenario(noisy_neighbour, (FAILING,), accepts_real=True, default=False),
    "hostile": Scenario(hostile),
    "components": Scenario(many_components, (500,)),
    "neighbours": Scenario(neighbours),
    "random_calls": Scenario(random_calls),
    "rendering": Scenario(rendering),
    "kustomize": Scenario(kustomizing),
    "lookups": Scenario(lookups),
    "startup": Scenario(startup),
    **{f"{name}_commands": Scenario(partial(time_commands, name)) for name in INPUTS},
    "commands": Scenario(commands, (10_000,), default=False),
    "chart": Scenario(comparisons.chart, needs=(*REAL, "CHART")),
    "deploy": Scenario(comparisons.deploy_chart, needs=(*REAL, "CHART")),
    "slow_chart": Scenario(comparisons.slow_chart, needs=(*REAL, "CHART")),
    "waves": Scenario(comparisons.waves, (1_000,), needs=REAL),
    "chain": Scenario(comparisons.chain, (10,), needs=REAL),
    "default_chain": Scenario(comparisons.default_chain, (10,), needs=(*REAL, "KUSTOMIZE_CONTROLLER"), default=False),
    "small": Scenario(comparisons.small, (200,), needs=REAL),
    "slow": Scenario(comparisons.slow, (200,), needs=REAL),
    "one_change": Scenario(comparisons.one_change, (5_000,), needs=REAL, default=False),
    "growth": Scenario(comparisons.growth, (2_000,), needs=REAL, default=False),
    "other_secrets": Scenario(large_cluster.secrets, (4_500,), needs=REAL, default=False),
    "other_jobs": Scenario(large_cluster.jobs, (3_000,), needs=REAL, default=False),
    "long_run": Scenario(long_run, (60,), needs=REAL, default=False),
    "cost_at_rest": Scenario(cost_at_rest, (11,), needs=(*REAL, *FLUX)),
    "replicas": Scenario(comparisons.replicas, (50,), needs=REAL),
    "cloud_policies": Scenario(cloud_policies, (20,), needs=REAL),
    "component_policies": Scenario(component_policies, (50,), needs=REAL),
    "go_operator": Scenario(go_operator.compare, (20,), needs=(*REAL, "GO_OPERATOR", "GO_OPERATOR_CRDS")),
}

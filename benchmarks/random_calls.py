"""The CPU time of a first render with many random calls, each of which gets a stored seed."""

import time
from collections.abc import Callable
from statistics import median

from benchmarks.figures import Figure
from tests.support.component.password_charts import built_from_many_calls, loop
from tests.support.rendering import chart, render_objects

FEW, MANY = 100, 500
REPETITIONS = 5
TEMPLATES: dict[str, Callable[[int], str]] = {
    "digits": lambda calls: built_from_many_calls(*(f"token-{number}" for number in range(calls // 20))),
    "passwords": lambda calls: loop(*(f"user-{number}" for number in range(calls))),
}
"""Each returns a template that makes the given number of calls."""


async def random_calls() -> list[Figure]:
    figures = []
    for name, template in TEMPLATES.items():
        few, many = (median(_cpu_seconds(template(calls)) for _ in range(REPETITIONS)) for calls in (FEW, MANY))
        figures += [
            Figure(f"random_{name}_{MANY}_cpu", many, "seconds"),
            Figure(f"random_{name}_{MANY}_to_{FEW}", many / few, "times", limit=1.5 * MANY / FEW),
        ]
    return figures


def _cpu_seconds(template: str) -> float:
    began = time.process_time()
    assert render_objects(chart(db=template))
    return time.process_time() - began

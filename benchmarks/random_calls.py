"""The CPU time of a first render with many random calls, beside the last release that stored no seeds."""

import asyncio
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median

from benchmarks.figures import Figure
from tests.support.component.password_charts import built_from_many_calls, loop
from tests.support.pages import REPO_ROOT
from tests.support.releases import BEFORE_RELEASE_SECRETS, extract_release
from tests.support.rendering import chart

CHARTS = {
    "digits": chart(db=built_from_many_calls(*(f"token-{number}" for number in range(25)))),
    "passwords": chart(db=loop(*(f"user-{number}" for number in range(500)))),
}
"""Each makes 500 calls."""
MEASURE = """
import json, sys, time
from tests.support.rendering import chart, config_map_template, render_objects
render_objects(chart(a=config_map_template("randAlpha 9")))
files = json.load(sys.stdin)
began = time.process_time()
assert render_objects(files)
print(time.process_time() - began)
"""


async def random_calls() -> list[Figure]:
    with tempfile.TemporaryDirectory() as folder:
        release = extract_release(BEFORE_RELEASE_SECRETS, Path(folder), "hooks", "tests")
        return [await asyncio.to_thread(_compare, name, files, release) for name, files in CHARTS.items()]


def _compare(name: str, files: dict[str, str], release: Path) -> Figure:
    ratios = tuple(_cpu_seconds(REPO_ROOT, files) / _cpu_seconds(release, files) for _ in range(3))
    return Figure(f"first_render_500_{name}_to_{BEFORE_RELEASE_SECRETS}", median(ratios), "ratio", limit=2, runs=ratios)


def _cpu_seconds(checkout: Path, files: dict[str, str]) -> float:
    environ = os.environ | {"PYTHONPATH": str(checkout)}
    command = [sys.executable, "-c", MEASURE]
    return float(subprocess.check_output(command, input=json.dumps(files), cwd=checkout, env=environ, text=True))

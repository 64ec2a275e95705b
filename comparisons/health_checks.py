"""Compares the bundled health checks with the verdicts that Argo CD has recorded for statuses of the same kinds.

Usage: python -m comparisons.health_checks FOLDER, where FOLDER is `resource_customizations` in a checkout of Argo CD.
The exit code is 1 if a status has failed for us, but is not Degraded for Argo CD.
"""

import sys
from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

import yaml

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import find_objects
from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.engine.observe.readiness import assess_with_check, check_input, check_result
from hooks.component.model.health_checks import Rule, bundled_rules
from hooks.component.render.health_checks import evaluate


class Case(NamedTuple):
    name: str
    theirs: str
    ours: ReadinessResult

    @property
    def is_false_failure(self) -> bool:
        return self.ours.has_failed_check and self.theirs != "Degraded"

    @property
    def agrees(self) -> bool:
        is_healthy, is_degraded = self.theirs == "Healthy", self.theirs == "Degraded"
        return (self.ours.ready, self.ours.has_failed_check) == (is_healthy, is_degraded)


def read_cases(folder: Path) -> Iterator[Case]:
    for (group, kind), rule in bundled_rules().items():
        index = folder / group / kind / "health_test.yaml"
        if not index.exists():
            print(f"No recorded status: {kind}")
            continue
        for test in yaml.safe_load(index.read_text())["tests"]:
            [(_, live)] = find_objects({"": (index.parent / test["inputPath"]).read_text()}).objects
            live["metadata"].setdefault("generation", 1)  # as the API server does
            yield Case(f"{kind}/{test['inputPath']}", test["healthStatus"]["status"], _assess(live, rule))


def _assess(live: Raw, rule: Rule) -> ReadinessResult:
    [reply] = evaluate(([rule], [(0, check_input(live))]))
    found = assess_with_check(live, rule, check_result(reply), datetime.now(UTC))
    assert isinstance(found, ReadinessResult), "the recorded objects have no hints"
    return found


def compare(folder: Path) -> int:
    cases = list(read_cases(folder))
    if not cases:
        sys.exit(f"{folder} has no recorded status: name the folder resource_customizations")
    for case in cases:
        if not case.agrees:
            print(f"{case.name}: {case.theirs} for Argo CD, {case.ours.readiness} for us. {case.ours.text}")
    counts = Counter((case.theirs, case.ours.readiness) for case in cases)
    for (theirs, ours), count in sorted(counts.items()):
        print(f"{count:3} {theirs} for Argo CD, {ours} for us")
    false_failures = sum(case.is_false_failure for case in cases)
    print(f"Statuses: {len(cases)}. Failed only for us: {false_failures}")
    return int(false_failures > 0)


if __name__ == "__main__":
    sys.exit(compare(Path(sys.argv[1])))

"""`make compare-charts`: compares each chart below a folder. Exits with 1 if one differs or is not repeatable."""

from __future__ import annotations

import shutil
import sys
from argparse import ArgumentParser
from collections import Counter
from pathlib import Path

from comparisons.rendering.compare import DIFFERENT, NOT_REPEATABLE, charts_below, compare, running_renderer
from hooks.component.render.fault import BadInput
from tests.e2e.programs import Unavailable, binary


def main() -> int:
    parser = ArgumentParser(prog="compare-charts")
    parser.add_argument("folder")
    parser.add_argument("--helm")
    args = parser.parse_args()
    if not (charts := charts_below(args.folder)):
        parser.error(f'there is no Chart.yaml below "{args.folder}": name a folder with CHARTS=DIR')
    try:
        helm = shutil.which(args.helm or binary("helm"))
    except Unavailable as fault:
        parser.error(f"{fault}, or name a Helm 4 with HELM=PROGRAM")
    if helm is None:
        parser.error(f"{args.helm} is no program: correct HELM")
    verdicts: Counter[str] = Counter()
    with running_renderer() as operator:
        for chart in charts:
            try:
                verdict, reason = compare(operator, Path(helm), chart, values={})
            except BadInput as fault:
                verdict, reason = DIFFERENT, str(fault)
            verdicts[verdict] += 1
            print(": ".join(filter(None, (str(chart), verdict, reason))), flush=True)
    print("; ".join(f"{count} {verdict}" for verdict, count in verdicts.most_common()))
    return int(DIFFERENT in verdicts or NOT_REPEATABLE in verdicts)


if __name__ == "__main__":
    sys.exit(main())

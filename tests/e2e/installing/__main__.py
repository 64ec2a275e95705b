"""`make install-charts`: takes each chart below a folder through its life. Exits with 1 if one fails."""

from __future__ import annotations

import asyncio
import sys
import time
from argparse import ArgumentParser

from tests.e2e.controlplane.cluster import temporary
from tests.e2e.installing.absent import WITHOUT_WEBHOOKS
from tests.e2e.installing.life import live_through
from tests.e2e.rendering.compare import charts_below


def main() -> int:
    parser = ArgumentParser(prog="install-charts")
    parser.add_argument("folder")
    args = parser.parse_args()
    if not (charts := charts_below(args.folder)):
        parser.error(f'there is no Chart.yaml below "{args.folder}": name a folder with CHARTS=DIR')
    failed = 0
    for chart in charts:
        began = time.monotonic()
        try:
            with temporary(WITHOUT_WEBHOOKS) as cluster:  # each its own, because charts leave CRDs behind
                runs = asyncio.run(live_through(cluster, chart))
            verdict = "passed, hook runs: " + ", ".join(f"{name} {len(ran)}" for name, ran in runs.items())
        except AssertionError as fault:
            failed, verdict = failed + 1, f"FAILED: {fault}"
        print(f"{chart}: {verdict} ({time.monotonic() - began:.0f} s)", flush=True)
    print(f"{len(charts) - failed} passed; {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())

"""`demo`: applies an example on this machine, waits until all of it is ready, deletes it, and prints a summary.

It runs `local` in a process of its own and reads objects with the real kubectl. It needs no input, and exits with 0
only if everything went as expected. Each scenario is a module; start with `aruba`.
"""

import asyncio
import sys
import tempfile
from argparse import Namespace
from importlib import import_module
from pathlib import Path

from hooks.cli.commands.demo import tenants
from hooks.cli.commands.demo.harness import DemoFailed
from hooks.cli.installation.operators import check_installed
from hooks.cli.output.formatting import print_stderr, report_failure
from hooks.cli.usage.options import BOTH
from hooks.common.clock import SystemClock, system_random
from hooks.common.text import printable


def run(args: Namespace) -> int:
    """Returns 0 if everything went as expected, 1 if not, and 2 if a package is missing."""
    if problem := check_installed(BOTH if args.platform else args.operator):
        return report_failure("demo", problem)
    seed = system_random().randrange(10_000) if args.seed is None else args.seed
    with tempfile.TemporaryDirectory(prefix="hooks-demo-") as folder:
        try:
            if args.tenants:
                asyncio.run(tenants.run_demo(Path(folder), args.timings, seed, SystemClock(), system_random()))
            else:
                scenario = import_module(f"{__name__}.{'platform' if args.platform else args.operator}")
                asyncio.run(scenario.run_demo(Path(folder), args.timings, seed, SystemClock()))
        except DemoFailed as error:
            _print_failure(error)
            return 1
    return 0


def _print_failure(error: DemoFailed) -> None:
    """Prints the cause as a message, and the further lines whole, because a traceback names its error at the end."""
    cause, *details = str(error).splitlines()
    sys.stdout.flush()
    print_stderr("demo", cause)
    for line in details:
        print(printable(line), file=sys.stderr)

"""The command behind `make mutate`. It exits with 1 unless all mutants are killed, and with 2 if it cannot run."""

import argparse
import asyncio
import signal
import subprocess
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from tools.mutate.mutants import rewrite
from tools.mutate.runner import Runner, Trial, Worker, WorkerError
from tools.mutate.selection import SelectionError, select_lines


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tools.mutate", description=__doc__)
    parser.add_argument("--files", nargs="*", type=Path, default=[], help="mutate only these files and folders")
    parser.add_argument("--since", help="mutate only what has changed since this commit; without --files, it is HEAD")
    parser.add_argument("--tests", nargs="*", default=[], help="use only the quick tests in these files and folders")
    parser.add_argument("--minutes", type=float, required=True, help="the time limit")
    parser.add_argument("--workers", type=int, default=1, help="the number of pytest processes")
    args = parser.parse_args()
    if args.workers < 1 or args.minutes <= 0:
        parser.error("--minutes and --workers must be greater than 0")
    try:
        return mutate(args)
    except* (SelectionError, SyntaxError, WorkerError) as errors:
        print(errors.exceptions[0], file=sys.stderr)
    return 2


def mutate(args: argparse.Namespace) -> int:
    selection = select_lines(args.files, args.since or (None if args.files else "HEAD"))
    mutants = []
    for file, lines in selection.items():
        mutants += rewrite(file, Path(file).read_bytes(), lines)[1]
    if not mutants:
        print("The selected lines have nothing to mutate. Name an earlier commit with SINCE=, or files with FILES=.")
        return 0
    # The tests run in a copy: mutated code may write any file, and the developer may go on editing.
    with tempfile.TemporaryDirectory(prefix="mutate-", ignore_cleanup_errors=True) as folder:
        checkout = Path(folder, "checkout")
        subprocess.run([Path(".ci/copy"), checkout], check=True)
        tests = [path.removeprefix(f"{Path.cwd()}/") for path in args.tests]
        workers = [Worker(checkout, Path(folder, str(number)), selection, tests) for number in range(args.workers)]
        runner = Runner(mutants, workers)
        asyncio.run(run_until_stopped(runner, args.minutes * 60))
    return report(runner)


async def run_until_stopped(runner: Runner, seconds: float) -> None:
    task = asyncio.create_task(runner.run())
    loop = asyncio.get_running_loop()

    def stop() -> None:
        if not task.cancelling():  # a second cancellation would interrupt the cleanup
            task.cancel()

    loop.call_later(seconds, stop)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        loop.add_signal_handler(number, stop)
    with suppress(asyncio.CancelledError):
        await task


def report(runner: Runner) -> int:
    for test in sorted(runner.unusable_tests):
        print(f"Not used, because it has failed without a mutant: {test}")
    if not runner.has_coverage:
        print("Stopped before any mutant was tested. Raise MINUTES=, or choose fewer tests with TESTS=.")
        return 2
    alive = [trial for trial in runner.trials.values() if not trial.is_killed]
    for trial in sorted(alive, key=lambda trial: trial.mutant):
        print(f"{trial.mutant}  [{describe_result(trial)}]")
    total = len(runner.trials)
    undecided = sum(1 for trial in alive if trial.pending)
    print(f"{total} mutants: {total - len(alive)} killed, {len(alive) - undecided} survived, {undecided} undecided")
    if undecided:
        print("Stopped before all tests had run. Raise MINUTES=, or choose fewer files with FILES=.")
    return 1 if alive else 0


def describe_result(trial: Trial) -> str:
    if trial.pending:
        return f"undecided; tests passed: {trial.passed} of {trial.passed + len(trial.pending)}"
    if trial.passed:
        return f"survived; tests passed: {trial.passed}"
    return "survived; no selected test has this case"


if __name__ == "__main__":
    sys.exit(main())

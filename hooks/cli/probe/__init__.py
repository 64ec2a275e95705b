"""`probe`: checks with a real account which of the operator's assumptions about the cloud hold.

It needs no cluster. It only reads, unless an option lets it create a project of its own.
"""

from __future__ import annotations

import asyncio
import json
import os
import shlex
import sys
from argparse import ArgumentParser, Namespace
from datetime import timedelta
from pathlib import Path

import uvloop

from hooks import stack
from hooks.aruba.kinds import discover
from hooks.aruba.settings import Settings
from hooks.cli.probe import clusters, databases, trials
from hooks.cli.probe.account import Account, Stop, must
from hooks.cli.probe.cleanup import clean_up
from hooks.cli.probe.extras import TRIALS, Trial
from hooks.cli.probe.findings import Findings
from hooks.cli.probe.journal import Journal
from hooks.cli.probe.reading import examine
from hooks.cli.probe.workshop import Workshop
from hooks.cli.shared.cloud import RetryingCloud
from hooks.clock import Clock, SystemClock
from hooks.http import AsyncClient
from hooks.meta.text import one_line
from hooks.meta.times import parse_duration
from hooks.reading.fault import Unreadable
from hooks.settings import Watched

PROJECTS = 5
"""Projects that are read if none is named."""

EXAMPLES = """
%(prog)s
%(prog)s --network
%(prog)s --managed
%(prog)s --trial peering keys
%(prog)s --cleanup probe-journal.json
"""


def add_arguments(parser: ArgumentParser) -> None:
    what = parser.add_mutually_exclusive_group()
    what.add_argument("--project", metavar="ID", help=f"the project to read (default: the first {PROJECTS})")
    what.add_argument("--network", action="store_true", help=f"create and delete {trials.NETWORK}")
    what.add_argument("--billable", action="store_true", help=f"as --network, and {trials.BILLABLE}")
    what.add_argument("--managed", action="store_true", help=f"as --network, and {trials.MANAGED}")
    trial = f"as --network, and resources that may be BILLED: {', '.join(TRIALS)}"
    what.add_argument("--trial", nargs="+", action="extend", choices=TRIALS, default=[], metavar="NAME", help=trial)
    what.add_argument("--cleanup", type=Path, metavar="JOURNAL", help="delete what an interrupted probe has left")
    parser.add_argument("--yes", action="store_true", help="do not ask before creating")
    parser.add_argument("--report", type=Path, default=Path("probe-report.json"), help="default: %(default)s")
    parser.add_argument("--journal", type=Path, default=Path("probe-journal.json"), help="default: %(default)s")
    limit = "limit for the trial, and again for the cleanup (default: 45m; with --managed or --trial, 3h)"
    parser.add_argument("--timeout", type=parse_duration, help=limit)
    parser.add_argument("--kubernetes-version", default="1.33.2", help="for --managed (default: %(default)s)")
    upgrade = "for --managed: a later version, to which an upgrade is scheduled (default: %(default)s)"
    parser.add_argument("--upgrade-version", default="1.34.1", help=upgrade)
    parser.add_argument("--tenant", default="", help="whose API key to read from Vault")
    parser.add_argument("--config-dir", type=Path, help="directory with the ConfigMap's settings, one file per key")
    parser.add_argument("--secret-dir", type=Path, help="directory with the Secret's settings, one file per key")


def run(args: Namespace) -> int:
    """Returns 0; 1 if an assumption is contradicted; 2 if the probe could not finish, or has left something."""
    watched = Watched(Settings, args.config_dir, args.secret_dir, os.environ)
    if watched.current is None or watched.faults:
        print(*watched.faults, sep="\n", file=sys.stderr)
        return 2
    if _writes(args) and not _agreed(args):
        return 2

    async def work(settings: Settings) -> int:
        async with stack.pool() as http:
            return await probe(args, settings, http, SystemClock())

    try:
        return uvloop.run(work(watched.current))
    except KeyboardInterrupt:
        return 2


def _writes(args: Namespace) -> bool:
    return bool(args.network or args.billable or args.managed or args.trial)


def _trials(args: Namespace) -> list[Trial]:
    return [trial for name, trial in TRIALS.items() if name in args.trial]


def _limit(args: Namespace) -> timedelta:
    return timedelta(minutes=180 if args.managed or args.trial else 45) if args.timeout is None else args.timeout


def _agreed(args: Namespace) -> bool:
    if args.journal.exists():
        _tell_of_journal(args)
        return False
    _log(f"this creates {trials.NETWORK}")
    if args.billable or args.managed:
        _log(f"and {trials.BILLABLE if args.billable else trials.MANAGED}")
    for trial in _trials(args):
        _log(f"and {trial.creates}, which may be BILLED")
    if not args.yes:
        _log("it deletes all that again. Type yes to go on:")
    if args.yes or sys.stdin.readline().strip().lower() == "yes":
        return True
    _log("nothing was created")
    return False


async def probe(
    args: Namespace, settings: Settings, http: AsyncClient, clock: Clock, connect: clusters.Connect = clusters.connect
) -> int:
    findings, finished = Findings(), False
    async with RetryingCloud(settings, http, clock, args.tenant, _log) as cloud:
        account = Account(discover(), cloud, clock)
        try:
            if args.cleanup:
                return 0 if await _clean(account, args.cleanup, settings, _limit(args)) else 2
            if _writes(args):
                finished = await _try(account, findings, settings, args, connect)
            else:
                finished = await _read(account, findings, args)
        except (Stop, OSError) as why:
            _log(str(why))
        finally:
            _tell_of_journal(args)
    if findings.empty:  # an earlier report stays
        return 2
    print(*findings.lines(), sep="\n")
    try:
        args.report.write_text(json.dumps(findings.report(), indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    except OSError as why:
        _log(f"--report cannot be written: {why}")
        return 2
    _log(f"the report is in {args.report}. It has no keys, names, IDs or addresses")
    return int(findings.contradicted) if finished else 2


async def _read(account: Account, findings: Findings, args: Namespace) -> bool:
    projects = [one for one in await account.projects() if (args.project or "").lower() in ("", one.live.id.lower())]
    if not projects:
        raise Stop("this API key sees no such project: check --project, or let --network create one")
    for project in projects[:PROJECTS]:
        await examine(account, project, findings)
    return True


async def _try(
    account: Account, findings: Findings, settings: Settings, args: Namespace, connect: clusters.Connect
) -> bool:
    journal = Journal.begin(await _key(account), account.clock.now())
    journal.save(args.journal)
    shop, finished = Workshop(account, findings, journal, args.journal, _log), False
    try:
        async with asyncio.timeout(_limit(args).total_seconds()):
            network = await trials.network(shop)
            machine = await trials.machine(shop, network) if args.billable else None
            await examine(account, network.project.found, findings)
            if machine is not None:
                await trials.take_apart(shop, machine)
            if args.managed:
                service = await databases.service(shop, network)
                await examine(account, network.project.found, findings)
                await databases.take_apart(shop, service)
                versions = args.kubernetes_version, args.upgrade_version
                await clusters.cluster(shop, network, service, versions, connect)
            for trial in _trials(args):
                await trial.run(shop, network)
            finished = True
    except (Stop, TimeoutError) as why:
        _log(f"stopped: {str(why) or 'the time is over; --timeout allows more'}")
    return await _clean(account, args.journal, settings, _limit(args)) and finished


async def _key(account: Account) -> str:
    return must(await account.cloud.listing(account.catalog["Project"].collection.path)).account


async def _clean(account: Account, file: Path, settings: Settings, within: timedelta) -> bool:
    """Removes the journal only if nothing is left."""
    try:
        journal = Journal.load(file)
    except Unreadable as fault:
        raise Stop(str(fault)) from None
    if journal.account != await _key(account):
        raise Stop(f"{file} is of another API key: use that one, or delete the project {journal.project} by hand")
    _log(f"deleting the project {journal.project}")
    left = await clean_up(account, journal, settings.create_window, within)
    for line in left or ["nothing"]:
        _log(f"left: {line}")
    if not left:
        file.unlink()  # noqa: ASYNC240
    return not left


def _tell_of_journal(args: Namespace) -> None:
    if not args.cleanup and args.journal.exists():
        _log(f"resources may be left, and billed. Run: aruba-hooks probe --cleanup {shlex.quote(str(args.journal))}")


def _log(text: str) -> None:
    print(f"probe: {one_line(text, 1000)}", file=sys.stderr, flush=True)

"""`probe`: checks with a real account which of the operator's assumptions about the cloud hold.

It needs no cluster. It only reads, unless an option lets it create a project of its own. Start with `findings`, which
lists the assumptions. `needs` checks the table of needs, and `comparison` compares responses with requests.
"""

from __future__ import annotations

import asyncio
import json
import os
import sys
from argparse import Namespace
from datetime import timedelta
from pathlib import Path

import uvloop

from hooks.aruba.kinds import discover
from hooks.aruba.settings import Settings
from hooks.cli.probe import clusters, databases, server_changes, trials
from hooks.cli.probe.account import AccountReader, ProbeError, or_raise
from hooks.cli.probe.cleanup import clean_up
from hooks.cli.probe.findings import ProbeFindings
from hooks.cli.probe.journal import ProbeJournal
from hooks.cli.probe.needs import NeedChecker
from hooks.cli.probe.options import OPTION_BY_KIND, ProbeScope
from hooks.cli.probe.read_only import probe_project
from hooks.cli.probe.remedies import CLEAN_UP
from hooks.cli.probe.session import ProbeSession
from hooks.cli.shared.cloud import RetryingCloud
from hooks.cli.shared.formatting import print_stderr, report_failure
from hooks.cli.usage.probe import MAX_PROJECTS
from hooks.common.advice import Message
from hooks.common.clock import Clock, SystemClock
from hooks.common.http import AsyncClient, clients
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.settings import SettingsWatcher


def run(args: Namespace) -> int:
    """Returns 0; 1 if an assumption is contradicted; 2 if the probe could not finish, or has left something.

    A missing need always gives 1, because it is itself the reason why the probe could not finish.
    """
    if ProbeScope.of(args).network and (args.project or args.cleanup):
        return report_failure(
            "probe", "--project and --cleanup create nothing: remove them, or the options that create resources"
        )
    watcher = SettingsWatcher(Settings, args.config_dir, args.secret_dir, os.environ)
    if watcher.current is None or watcher.faults:
        print(*watcher.faults, sep="\n", file=sys.stderr)
        return 2
    if ProbeScope.of(args).network and not _ask_for_confirmation(args):
        return 2

    async def connect_and_probe(settings: Settings) -> int:
        async with clients.outbound_client() as http:
            return await run_probe(args, settings, http, SystemClock())

    try:
        return uvloop.run(connect_and_probe(watcher.current))
    except KeyboardInterrupt:
        return 2


def _time_limit(args: Namespace) -> timedelta:
    return ProbeScope.of(args).default_time_limit if args.timeout is None else args.timeout


def _ask_for_confirmation(args: Namespace) -> bool:
    if args.journal.exists():
        _warn_of_leftovers(args)
        return False
    for line in ProbeScope.of(args).describe_resources():
        _log(line)
    if not args.yes:
        _log("the probe deletes all of these afterwards. Type yes to continue:")
    if args.yes or sys.stdin.readline().strip().lower() == "yes":
        return True
    _log("nothing was created")
    return False


async def run_probe(
    args: Namespace, settings: Settings, http: AsyncClient, clock: Clock, connect: clusters.Connect = clusters.connect
) -> int:
    catalog = discover()
    findings, finished = ProbeFindings(NeedChecker(catalog, OPTION_BY_KIND)), False
    async with RetryingCloud(settings, http, clock, args.tenant, _log) as cloud:
        account = AccountReader(catalog, cloud, clock, (findings.needs.check,))
        try:
            if args.cleanup:
                return 0 if await _clean_up_journal(account, args.cleanup, settings, _time_limit(args)) else 2
            if ProbeScope.of(args).network:
                finished = await _run_trials(account, findings, settings, args, connect)
            else:
                finished = await _probe_read_only(account, findings, args)
        except (ProbeError, OSError) as error:
            _log(str(error))
        finally:
            _warn_of_leftovers(args)
    if findings.is_empty:  # keep an earlier report
        return 2
    print(*findings.format_lines(), sep="\n")
    try:
        args.report.write_text(json.dumps(findings.as_json(), indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    except OSError as error:
        return report_failure("probe", f"--report cannot be written: {error}")
    _log(f"the report is in {args.report}. It contains no keys, names, IDs or addresses")
    return int(findings.is_contradicted) if finished or findings.needs.is_contradicted else 2


async def _probe_read_only(account: AccountReader, findings: ProbeFindings, args: Namespace) -> bool:
    requested = (args.project or "").lower()
    projects = [item for item in await account.list_projects() if requested in ("", item.live.id.lower())]
    if not projects:
        raise ProbeError("no such project is visible to this API key: check --project, or use --network to create one")
    for project in projects[:MAX_PROJECTS]:
        await probe_project(account, project, findings)
    return True


async def _run_trials(
    account: AccountReader, findings: ProbeFindings, settings: Settings, args: Namespace, connect: clusters.Connect
) -> bool:
    journal = ProbeJournal.begin(await _read_key_digest(account), account.clock.now())
    journal.save(args.journal)
    session, finished = ProbeSession(account, findings, journal, args.journal, _log), False
    scope = ProbeScope.of(args)
    try:
        async with asyncio.timeout(_time_limit(args).total_seconds()):
            network = await trials.probe_network(session)
            server = await trials.probe_server(session, network) if scope.billable else None
            await probe_project(session.account, network.project.found, findings)
            if server is not None:
                await server_changes.probe_tags(session, server.server)
                await trials.probe_deletion(session, server)
            if scope.managed:
                dbaas = await databases.probe_dbaas(session, network)
                await probe_project(session.account, network.project.found, findings)
                await databases.probe_deletion(session, dbaas)
                versions = args.kubernetes_version, args.upgrade_version
                await clusters.probe_cluster(session, network, dbaas, versions, connect)
            for trial in scope.trials:
                await trial.run(session, network)
            finished = True
    except (ProbeError, TimeoutError) as error:
        _log(f"stopped: {str(error) or 'the time limit was reached; raise it with --timeout'}")
    return await _clean_up_journal(account, args.journal, settings, _time_limit(args)) and finished


async def _read_key_digest(account: AccountReader) -> str:
    return or_raise(await account.cloud.list_resources(account.catalog["Project"].collection.path)).account


async def _clean_up_journal(account: AccountReader, file: Path, settings: Settings, timeout: timedelta) -> bool:
    """Deletes the project that a journal names. Removes the journal and returns True only if nothing is left."""
    try:
        journal = ProbeJournal.load(file)
    except InvalidFileError as error:
        raise ProbeError(str(error)) from None
    if journal.account != await _read_key_digest(account):
        raise ProbeError(
            f"{file} belongs to another API key: use that key, or delete the project {journal.project} manually"
        )
    _log(f"deleting the project {journal.project}")
    leftovers = await clean_up(account._replace(observers=()), journal, settings.create_window, timeout)
    for line in leftovers or ["nothing"]:
        _log(f"left: {line}")
    if not leftovers:
        file.unlink()  # noqa: ASYNC240
    return not leftovers


def _warn_of_leftovers(args: Namespace) -> None:
    if not args.cleanup and args.journal.exists():
        sources = {"--tenant": args.tenant, "--config-dir": args.config_dir, "--secret-dir": args.secret_dir}
        flags = tuple(word for flag, value in sources.items() if value for word in (flag, str(value)))
        advice = CLEAN_UP.advise(journal=args.journal, flags=flags)
        print_stderr("probe", Message("billed resources may be left", (advice,)))


def _log(text: str) -> None:
    print_stderr("probe", text)

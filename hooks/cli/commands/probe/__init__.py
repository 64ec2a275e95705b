"""`probe`: checks with a real account which of the operator's assumptions about the cloud hold.

It needs no cluster. It only reads, unless an option lets it create a project of its own. Start with `findings`, which
lists the assumptions. `needs` checks the table of needs, and `comparison` compares responses with requests. `steps`
keeps the failures for the report.
"""

from __future__ import annotations

import asyncio
import json
import os
import signal
import sys
from argparse import Namespace
from datetime import timedelta
from pathlib import Path

import uvloop

from hooks.aruba.kinds import discover
from hooks.aruba.settings import Settings
from hooks.cli.commands.probe import clusters, databases, server_changes, trials
from hooks.cli.commands.probe.account import AccountReader
from hooks.cli.commands.probe.anonymizing import ExchangeAnonymizer
from hooks.cli.commands.probe.cleanup import ProjectCleanup
from hooks.cli.commands.probe.errors import ProbeError
from hooks.cli.commands.probe.findings import ProbeFindings
from hooks.cli.commands.probe.journal import ProbeJournal
from hooks.cli.commands.probe.needs import NeedChecker
from hooks.cli.commands.probe.options import OPTION_BY_KIND, ProbeScope
from hooks.cli.commands.probe.read_only import probe_project
from hooks.cli.commands.probe.remedies import CLEAN_UP
from hooks.cli.commands.probe.session import CreatedResource, ProbeSession
from hooks.cli.commands.probe.steps import ProbeSteps
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.output.formatting import print_stderr, report_failure
from hooks.cli.usage.probe import MAX_PROJECTS
from hooks.common.advice import Message
from hooks.common.clock import Clock, SystemClock
from hooks.common.http import AsyncClient, clients
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.settings import SettingsWatcher


def run(args: Namespace) -> int:
    """Returns 0; 1 if an assumption is contradicted; 2 if a step has failed, or the probe has left something."""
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
        task = asyncio.current_task()
        assert task is not None
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, task.cancel)  # as Ctrl-C, it writes the report
        async with clients.outbound_client() as http:
            return await run_probe(args, settings, http, SystemClock())

    try:
        return uvloop.run(connect_and_probe(watcher.current))
    except (KeyboardInterrupt, asyncio.CancelledError):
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
    anonymizer = ExchangeAnonymizer(terms=map(str, catalog), names=(settings.client_id, args.tenant))
    steps = ProbeSteps(anonymizer, _log)
    findings = ProbeFindings(NeedChecker(catalog, OPTION_BY_KIND), steps)
    async with RetryingCloud(settings, http, clock, args.tenant, _log, on_exchange=steps.observe) as cloud:
        account = AccountReader(catalog, cloud, clock, steps, (findings.check_response,))
        if args.cleanup:
            return await _continue_cleanup(account, findings, settings, args)
        try:
            if ProbeScope.of(args).network:
                await _create_and_clean_up(account, findings, settings, args, connect)
            else:
                await _probe_read_only(account, findings, args)
        except asyncio.CancelledError:
            steps.fail(ProbeError("the probe was interrupted", "the run was interrupted"))
            raise
        finally:
            is_written = _write_report(findings, args.report)
            for failure in steps.failures:  # the summary is longer than a screen
                _log(f"this step has failed: {failure.step}: {failure.problem}")
            _warn_of_leftovers(args)
    return findings.exit_code() if is_written else 2


def _write_report(findings: ProbeFindings, file: Path) -> bool:
    if findings.is_empty:  # keep an earlier report
        return False
    print(*findings.format_lines(), sep="\n", flush=True)
    try:
        file.write_text(json.dumps(findings.as_json(), indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    except OSError as error:
        _log(f"--report cannot be written: {error}")
        return False
    _log(f"the report is in {file}. It contains no keys, names, IDs or addresses")
    return True


async def _probe_read_only(account: AccountReader, findings: ProbeFindings, args: Namespace) -> None:
    requested = (args.project or "").lower()
    projects = []
    with account.steps.run("list the kind Project"):
        projects = [item for item in await account.list_projects() if requested in ("", item.live.id.lower())]
        if not projects:
            _log("no such project is visible to this API key: check --project, or use --network to create one")
    for project in projects[:MAX_PROJECTS]:
        with account.steps.run("read a project"):
            await probe_project(account, project, findings)


async def _create_and_clean_up(
    account: AccountReader, findings: ProbeFindings, settings: Settings, args: Namespace, connect: clusters.Connect
) -> None:
    session = None
    with account.steps.run("list the kind Project"):
        listing = await account.list_resources(account.catalog["Project"].collection.path)
        journal = ProbeJournal.begin(listing.account, account.clock.now())
        session = ProbeSession(account, findings, journal, args.journal, _time_limit(args))
    if session is None:
        return
    try:
        session.journal.save(args.journal)
    except OSError as error:
        _log(f"--journal cannot be written: {error}")
        return
    try:
        async with asyncio.timeout(_time_limit(args).total_seconds()):
            await _run_trials(session, args, connect)
    except TimeoutError:
        message = "the time limit was reached. If the step was only slow, raise the limit with --timeout"
        account.steps.fail(ProbeError(message, "the time limit was reached"))
    await _clean_up(account, findings, session.journal, settings, args)


async def _run_trials(session: ProbeSession, args: Namespace, connect: clusters.Connect) -> None:
    scope = ProbeScope.of(args)
    project = await session.create_as_step("Project", session.journal.project, {})
    if project is None:
        return
    network = await trials.probe_network(session, project)
    created = await trials.probe_server(session, network) if scope.billable else None
    await _read_own_project(session, project)
    if created is not None:
        if created.server is not None:
            with session.step("change the tags of the kind CloudServer"):
                await server_changes.probe_tags(session, created.server)
        await trials.probe_deletion(session, created)
    if scope.managed:
        dbaas = None
        with session.step("test the kind DBaaS"):
            dbaas = await databases.probe_dbaas(session, network)
            await _read_own_project(session, project)
            await databases.probe_deletion(session, dbaas)
        with session.step("test the kind KaaS"):
            versions = args.kubernetes_version, args.upgrade_version
            await clusters.probe_cluster(session, network, dbaas, versions, connect)
    for name, trial in scope.trials.items():
        with session.step(f"the trial {name}"):
            await trial.run(session, network)


async def _read_own_project(session: ProbeSession, project: CreatedResource) -> None:
    with session.step("read a project"):
        await probe_project(session.account, project.found, session.findings)


async def _continue_cleanup(
    account: AccountReader, findings: ProbeFindings, settings: Settings, args: Namespace
) -> int:
    """Runs `--cleanup`, which writes no report."""
    try:
        journal = ProbeJournal.load(args.cleanup)
    except (InvalidFileError, OSError) as error:
        return report_failure("probe", str(error))
    await _clean_up(account, findings, journal, settings, args)
    return 2 if account.steps.failures else 0


async def _clean_up(
    account: AccountReader, findings: ProbeFindings, journal: ProbeJournal, settings: Settings, args: Namespace
) -> None:
    """Deletes the project that a journal names. Removes the journal only if nothing is left."""
    account = account._replace(observers=(findings.check_state,))
    cleanup = ProjectCleanup(account, journal)
    with account.steps.run("delete the project"):
        if await cleanup.run(settings.create_window, _time_limit(args)):
            (args.cleanup or args.journal).unlink()
    for line in cleanup.describe_leftovers() or ["nothing"]:
        _log(f"left: {line}")


def _warn_of_leftovers(args: Namespace) -> None:
    if not args.cleanup and args.journal.exists():
        sources = {"--tenant": args.tenant, "--config-dir": args.config_dir, "--secret-dir": args.secret_dir}
        flags = tuple(word for flag, value in sources.items() if value for word in (flag, str(value)))
        advice = CLEAN_UP.advise(journal=args.journal, flags=flags)
        print_stderr("probe", Message("billed resources may be left", (advice,)))


def _log(text: str) -> None:
    print_stderr("probe", text)

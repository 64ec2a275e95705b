"""`download`: saves a database backup to a file, or lists the database backups of a project.

With the IDs of the project and the backup, it needs no cluster. `backups` finds the backup, `objects.backup_link`
fetches it, and `target_file` writes it.
"""

import asyncio
import os
import re
import signal
import sys
from argparse import Namespace
from contextlib import suppress
from pathlib import Path

from hooks.aruba.kinds import discover
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.settings import Settings
from hooks.cli.commands.download.backups import (
    WITHOUT_OBJECT,
    BackupAddress,
    find_backup,
    format_backups,
    list_backups,
    listed_size,
    read_address,
)
from hooks.cli.commands.download.target_file import create_complete
from hooks.cli.connection.cloud import RetryingCloud, with_key_hints
from hooks.cli.connection.cluster import CommandClient, with_cluster
from hooks.cli.objects.arguments import report_errors
from hooks.cli.objects.backup_link import ReceivedFile, fetch_backup
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.output.formatting import print_line, print_stderr, report_failure
from hooks.cli.output.progress import transfer_bar
from hooks.common.clock import Clock, SystemClock
from hooks.common.http import AsyncClient, clients
from hooks.common.settings import SettingsWatcher
from hooks.common.text import one_line

_FILE_NAME = re.compile(r"\w[\w.-]{0,199}", re.ASCII)


def run(args: Namespace) -> int:
    """Returns 0; 1 if nothing was saved, or the list is incomplete; 2 for invalid arguments or settings."""
    if problem := _check_arguments(args):
        return report_failure("download", problem)
    watcher = SettingsWatcher(Settings, args.config_dir, args.secret_dir, os.environ)
    if (settings := watcher.current) is None or watcher.faults:
        for line in with_key_hints(watcher.faults):
            print_line(line, sys.stderr)
        return 2
    for line in watcher.warnings:
        _log(line)

    async def connect(cluster: CommandClient | None = None) -> int:
        _interrupt_on_termination()
        async with clients.outbound_client() as http:
            return await run_download(args, settings, http, SystemClock(), cluster)

    if not args.names:
        return report_errors("download", lambda: asyncio.run(connect()))
    code = report_errors("download", lambda: with_cluster("download", args, connect))
    if code == 2:  # the kubeconfig is not usable
        _log(WITHOUT_OBJECT)
    return code


async def run_download(
    args: Namespace, settings: Settings, http: AsyncClient, clock: Clock, cluster: CommandClient | None
) -> int:
    """Lists or saves. `cluster` is given if the arguments name an object. Raises `CommandError`."""
    address = BackupAddress("", args.project, args.backup)
    if cluster is not None:
        objects = ObjectClient(cluster, discover(), 0.0)
        address = await read_address(objects, args.namespace or cluster.namespace, args.names)
    for given in filter(None, (address.project, address.backup)):
        if not is_id(given):
            raise CommandError(f"{one_line(given, 64)!r} is not an ID of the cloud: pass an ID as the cloud lists it")
    async with RetryingCloud(settings, http, clock, args.tenant or address.tenant, _log) as cloud:
        if not address.backup:
            return await _print_backups(cloud, address)
        await _save_backup(cloud, address, args)
        return 0


def _check_arguments(args: Namespace) -> str:
    if bool(args.names) == bool(args.project) or (args.names and args.backup):
        return "pass either the name of a DBaaSBackup, or --project ID with an optional --backup ID"
    if args.output == "-":
        return "--output must be a file, because a pipe could receive a part of the backup"
    if args.output.endswith("/") and not Path(args.output).is_dir():
        return f"--output {args.output} is not a directory: create it first"
    return ""


def _interrupt_on_termination() -> None:
    """Treats `kill` and a closed terminal like Ctrl-C, so that the temporary file is removed."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) is signal.SIG_DFL:  # nohup ignores SIGHUP
            asyncio.get_running_loop().add_signal_handler(number, _interrupt)


def _interrupt() -> None:
    raise KeyboardInterrupt


async def _print_backups(cloud: RetryingCloud, address: BackupAddress) -> int:
    listing = await list_backups(cloud, address)
    if listing.rows:
        with suppress(BrokenPipeError):
            print(*format_backups(listing), sep="\n", flush=True)
    if not listing.complete:
        _log("the list may be incomplete: run the command again")
    elif not listing.rows:
        _log(f"project {address.project} has no database backups")
    return int(not listing.complete)


async def _save_backup(cloud: RetryingCloud, address: BackupAddress, args: Namespace) -> None:
    backup = await find_backup(cloud, address)
    _check_state(backup)
    target = _choose_target(Path(args.output), backup)
    with create_complete(target, overwrite=args.force) as file:
        with transfer_bar() as advance:

            def receive(chunk: bytes, announced: int | None) -> None:
                file.write(chunk)
                advance(len(chunk), announced or listed_size(backup))

            path = f"{address.collection}/{backup.id}"
            received = await fetch_backup(cloud, path, receive, allow_http=args.allow_http)
        _check_size(received, listed_size(backup))
    print(f"Saved {received.size:,} bytes to {target}")


def _check_state(backup: Live) -> None:
    """Refuses only an unfinished backup. One that has failed or is being deleted may be all that is left."""
    state, shown = classify_state(States.SHOWN_OR_EXISTS, backup.state), one_line(backup.state, 40)
    if state is StateClass.IN_PROGRESS:
        raise CommandError(f"the backup is {shown} in the cloud: wait until it is complete, or choose an older backup")
    if state is not StateClass.READY:
        _log(f"warning: the backup is {shown} in the cloud, so it may lack data: check the file")


def _choose_target(output: Path, backup: Live) -> Path:
    """Returns the path of the file. The cloud's name is used only if it is a plain file name."""
    name = backup.name if _FILE_NAME.fullmatch(backup.name) else backup.id
    return output / f"{name}.backup" if os.path.isdir(output) else output  # noqa: PTH112 - `is_dir` can raise an error


def _check_size(received: ReceivedFile, listed: int | None) -> None:
    """The listed size may be that before compression, so it decides only if HTTP cannot."""
    if listed is None:
        if not received.has_marked_end:
            _log("warning: neither the cloud nor the server gives a size, so check that the file is complete")
    elif received.size < listed and not received.has_marked_end:
        raise CommandError(f"the connection ended after {received.size:,} of {listed:,} bytes: run the command again")
    elif received.size != listed:
        _log(f"warning: the cloud lists {listed:,} bytes, but the server sent {received.size:,}: check the file")


def _log(text: str) -> None:
    print_stderr("download", text)

"""Deletes the probe's project with all that is in it, each resource before those that it needs."""

from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

from hooks.aruba.cloud.exchanges import Exchange
from hooks.aruba.engine.act.requests import delete_request, flag_request
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.catalog import refers
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import States
from hooks.aruba.model.wire import Listing
from hooks.cli.commands.probe.account import AccountReader, is_changing, is_unavailable, with_id
from hooks.cli.commands.probe.errors import ProbeError, ReadError
from hooks.cli.commands.probe.journal import ProbeJournal
from hooks.cli.commands.probe.steps import FailedStep, describe
from hooks.cli.commands.probe.waiting import POLL_INTERVAL, Wait
from hooks.common.text import list_first, one_line

STALL_LIMIT = timedelta(minutes=10)
"""How long the cleanup continues without progress."""
STALL_LIMIT_WITHOUT_ID = timedelta(minutes=1)
"""The same if a resource that it cannot address may block the others."""


class _Problem(NamedTuple):
    """Why a list cannot be read, or a resource is not deleted."""

    text: str
    exchange: Exchange | None


class ProjectCleanup:
    """Deletes the project of a journal, and knows at any time what is left."""

    def __init__(self, account: AccountReader, journal: ProbeJournal) -> None:
        self._account = account
        self._journal = journal
        self._created = list(dict.fromkeys(journal.created))
        """The paths of the created resources that may still exist."""
        self._remaining: list[FoundResource] | None = None
        """None until the project has been read."""
        self._without_id: list[FoundResource] = []
        """These are deleted only together with their owner."""
        self._unreadable: dict[str, _Problem] = {}
        """By the path of the collection."""
        self._deletions: dict[str, _Problem] = {}
        """The last DELETE of each resource, by its path."""

    async def run(self, window: timedelta, timeout: timedelta) -> bool:
        """Returns whether all is deleted. First waits until lists show the last create."""
        clock, steps = self._account.clock, self._account.steps
        projects_path = self._account.catalog["Project"].collection.path
        if self._journal.account != (await self._account.list_any_rows(projects_path)).account:
            problem = "the journal belongs to another API key"
            raise ProbeError(f"{problem}: use that key, or delete the project manually", problem)
        steps.log(f"deleting the project {self._journal.project}")
        wait = Wait(clock, steps.log)
        if (delay := min(window, self._journal.last_create + window - clock.now()).total_seconds()) > 0:
            await wait.pause(f"{delay:.0f} s until the lists show all new resources", delay)
        deadline = clock.now() + timeout
        last_progress, last_count = clock.now(), 0
        while (remaining := await self._read_remaining()) or self._without_id or self._unreadable:
            if len(remaining) != last_count or any(map(is_changing, remaining)):
                last_progress, last_count = clock.now(), len(remaining)
            stall_limit = STALL_LIMIT_WITHOUT_ID if self._without_id else STALL_LIMIT
            if clock.now() >= min(deadline, last_progress + stall_limit):
                self._record_failures(remaining)
                return False
            for found in _find_deletable(remaining):
                # An unreadable list may have the snapshot of a volume, or anything else in the project.
                if not self._unreadable or not (found.kind.held_by or found.kind.inventory):
                    await self._delete(found)
            kinds = list_first(sorted({str(found.kind) for found in remaining}))
            backoff = max(POLL_INTERVAL, (clock.now() - last_progress).total_seconds() / 4)
            goal = f"until these kinds are deleted: {kinds}" if kinds else "until the lists can be read"
            await wait.pause(goal, backoff)
        return True

    def describe_leftovers(self) -> list[str]:
        if self._remaining is None:
            return [f"Project {self._journal.project} with all its contents, if it exists"]
        lines = []
        for found in self._remaining:
            deletion = self._deletions.get(found.item_path)
            lines.append(f"{found} {deletion.text if deletion else ''}".strip())
        lines += map(_describe_without_id, self._without_id)
        for path, problem in self._unreadable.items():
            place = f"any {self._account.kind_at(path)} of {self._journal.project}"
            lines.append(f"{place}, because the list cannot be read: {problem.text}")
        return lines

    def _record_failures(self, remaining: Sequence[FoundResource]) -> None:
        steps = self._account.steps
        for path, (_, exchange) in self._unreadable.items():
            steps.record(
                FailedStep(f"list the kind {self._account.kind_at(path)}", describe(exchange), _only(exchange))
            )
        for found in (*remaining, *self._without_id):
            refusal, exchange = self._deletions.get(found.item_path, _Problem("", None))
            problem = describe(exchange) if refusal else "it is left in the account"
            steps.record(FailedStep(f"delete the kind {found.kind}", problem, _only(exchange)))

    async def _read_remaining(self) -> list[FoundResource]:
        self._unreadable, self._without_id = {}, []
        project = await self._find_project()
        resources = []
        if project is not None and not project.live.id:
            self._without_id.append(project)
        elif project is not None:
            contents = await self._account.read_contents(project, self._list_addressable)
            resources = [found for found in contents if _blocks_cleanup(found)]
        if any(found.kind.collection.by_name for found in self._without_id):  # a grant would block its database
            resources = [found for found in resources if not found.kind.collection.by_name]
        self._remaining = resources
        return resources

    async def _find_project(self) -> FoundResource | None:
        """Finds the project by its name. The journal's ID stands in for a name or an ID that the list lacks."""
        kind, journal = self._account.catalog["Project"], self._journal
        for row in await self._list_rows(kind.collection.path):
            if row.name == journal.project or (not row.name and row.id and row.id == journal.project_id):
                self._unreadable.clear()  # the other projects do not matter
                return FoundResource(kind, kind.collection.path, with_id(row, journal.project_id))
        return None

    async def _list_addressable(self, path: str) -> Listing:
        rows, kind = await self._list_rows(path), self._account.kind_at(path)
        if kind is not None:
            unaddressed = (row for row in rows if not row.id and row.state.lower() != "deleted")
            self._without_id += (FoundResource(kind, path, row) for row in unaddressed)
        return Listing(tuple(row for row in rows if row.id), complete=True, started=self._account.clock.now())

    async def _list_rows(self, path: str) -> list[Live]:
        """Lists a collection. Each resource that the journal names, but the list does not show, is read by its ID."""
        steps, kind = self._account.steps, self._account.kind_at(path)
        created = [item for item in self._created if item.rpartition("/")[0] == path]
        try:
            listing = await self._account.list_any_rows(path)
        except ReadError as error:
            rows = []
            if created or kind is None or not is_unavailable(kind, error.failure):
                self._unreadable[path] = _Problem(error.failure.text, steps.last_exchange)
        else:
            rows = list(listing.rows)
            if not listing.complete:
                self._unreadable[path] = _Problem(describe(steps.last_exchange), steps.last_exchange)
        listed = {f"{path}/{row.id}".lower() for row in rows}
        for item_path in created:
            if item_path.lower() not in listed:
                rows += await self._read_created(item_path)
        return rows

    async def _read_created(self, item_path: str) -> list[Live]:
        path, _, resource_id = item_path.rpartition("/")
        reading = await self._account.get_resource(path, resource_id)
        if isinstance(reading, Failure):
            return []
        if reading.live is None:
            self._created.remove(item_path)
            return []
        return [reading.live]

    async def _delete(self, found: FoundResource) -> None:
        """Sends the DELETE, and prints the first refusal at once.

        If the cloud refuses to delete a default, the flag is cleared for the next attempt, as the operator does. The
        refusal decides, because a response may lack the flag.
        """
        kind, cloud, steps = found.kind, self._account.cloud, self._account.steps
        result = await cloud.write(delete_request(kind, found.item_path))
        if isinstance(result, Failure) and result.cause is Cause.GONE and found.item_path in self._created:
            self._created.remove(found.item_path)  # a GET may still show a deleted resource
        error = result.text if isinstance(result, Failure) else ""
        earlier = self._deletions.get(found.item_path)
        if error and not (earlier and earlier.text):
            steps.log(f"{found} is not deleted yet: {error}")
        self._deletions[found.item_path] = _Problem(error, steps.last_exchange)
        put = kind.default_change
        if put and kind.owner and "default" in error.lower() and found.live.get("default") is not False:
            await cloud.write(flag_request(kind, found.item_path, put, found.live, "default", value=False))


def _only(exchange: Exchange | None) -> tuple[Exchange, ...]:
    return () if exchange is None else (exchange,)


def _describe_without_id(found: FoundResource) -> str:
    reason = f"the cloud lists it without {found.kind.collection.id_member}, so delete it in the console"
    return f"{found.kind} {one_line(found.live.name, 100) or 'without a name'}: {reason}"


def _blocks_cleanup(found: FoundResource) -> bool:
    """Whether cleanup waits for a resource. A job may show `Deleting` for ever, and must not keep its billed server."""
    ended = found.kind.states is States.SWITCHED and found.live.state.lower() == "deleting"
    return not (found.live.unremovable or ended)


def _find_deletable(remaining: Sequence[FoundResource]) -> list[FoundResource]:
    return [
        item
        for item in remaining
        if item.live.state.lower() != "deleting"
        and not any(other.kind is not item.kind and refers(other.kind, str(item.kind)) for other in remaining)
    ]

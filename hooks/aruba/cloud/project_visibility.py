"""Checks whether the project of a missing resource is visible (protocol §7.3).

A 404 does not prove that the resource is gone: a misconfigured gateway returns it for everything. So the project itself
must respond, or at least other projects must be listed. Since the gateway may have been repaired in between, the
resource is read once more afterwards. The engine decides what follows.

A single service can also return 404 for everything. The project's inventory, which another service keeps, shows that.
"""

from datetime import timedelta

from hooks.aruba.cloud import paths
from hooks.aruba.cloud.item_cache import ItemCache
from hooks.aruba.cloud.listing_cache import ListingCache
from hooks.aruba.cloud.session import CloudSession
from hooks.aruba.model.failure import AFFECT_ALL_REQUESTS, Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import INTERRUPTED, StateClass, States, classify_state
from hooks.aruba.model.wire import ProjectVisibility

TICK = timedelta(microseconds=1)


class VisibilityCheck:
    """Checks the visibility of projects with one credential."""

    def __init__(self, session: CloudSession, listings: ListingCache, items: ItemCache) -> None:
        self._session = session
        self._listings = listings
        self._items = items

    async def run(self, path: str, resource_id: str, since: timedelta) -> ProjectVisibility | Failure:
        """Checks the project that contains `path`; for a missing Project, the other projects.

        `resource_id` is empty if a listing of `path` was empty.
        """
        project = paths.project_of(path)
        if not project:
            return await self._check_project(resource_id, since)
        read = await self._items.get(paths.PROJECTS, project, since)
        if isinstance(read, Failure):
            return read
        if read.live is not None:
            failure = await self._check_service(f"{path}/{resource_id}", since)
            failure = failure or await self._read_again(path, resource_id, read.started + TICK)
            return failure or ProjectVisibility.PROJECT_EXISTS
        result = await self._check_project_list(project, since)
        return ProjectVisibility.PROJECT_GONE if result is ProjectVisibility.PROJECT_EXISTS else result

    async def _check_service(self, path: str, since: timedelta) -> Failure | None:
        """Returns a failure if the service returns 404 for a whole collection of which the inventory has a resource.

        Neither is enough alone: an empty collection may return 404, and the inventory may lag behind a deletion. A busy
        parent is a failure too.
        """
        collection, outermost_id = paths.outermost_item(path)
        if not outermost_id:
            return None
        listing = await self._listings.get(collection, since, proof=False)
        if isinstance(listing, Failure):
            return listing
        if not listing.missing:
            is_below = path.removeprefix(collection).count("/") > 1
            return _check_parent(listing.find(outermost_id)) if is_below else None
        inventory = f"{paths.PROJECTS}/{paths.project_of(path)}/resources"
        listing = await self._listings.get(inventory, since, proof=False)
        if isinstance(listing, Failure):
            return listing if listing.cause in AFFECT_ALL_REQUESTS else None
        row = listing.find(outermost_id)
        if row is None or classify_state(States.SHOWN, row.state) in (StateClass.DELETING, StateClass.GONE):
            return None
        text = f"the Aruba API returns 404 for {collection}, although the project's inventory has {outermost_id}"
        return Failure(Cause.TECHNICAL, text)

    async def _read_again(self, path: str, resource_id: str, since: timedelta) -> Failure | None:
        """Reads the missing resource again after the project has responded. Returns a failure if it exists now."""
        if resource_id:
            item = await self._items.get(path, resource_id, since)
            found = item if isinstance(item, Failure) else item.live
        else:
            listing = await self._listings.get(path, since, proof=True)
            found = listing if isinstance(listing, Failure) else next(iter(listing.rows), None)
        if found is None or isinstance(found, Failure):
            return found
        text = f"the Aruba API did not show {path}/{found.id} at first, but shows it now"
        return Failure(Cause.TECHNICAL, text, retry_after=1)

    async def _check_project(self, project: str, since: timedelta) -> ProjectVisibility | Failure:
        """Checks the other projects. An account may have deleted its only project, but only if that was empty."""
        result = await self._check_project_list(project, since)
        if result is ProjectVisibility.NOTHING_VISIBLE and self._session.was_only_project(project):
            return ProjectVisibility.LAST_PROJECT_GONE
        return result

    async def _check_project_list(self, project: str, since: timedelta) -> ProjectVisibility | Failure:
        """Checks whether other projects are listed. It is a failure if this one is listed, too."""
        read = await self._listings.get(paths.PROJECTS, since, proof=True)
        if isinstance(read, Failure):
            return read
        if read.find(project) is not None:
            return Failure(Cause.TECHNICAL, f"the Aruba API lists project {project} but returns 404 for it")
        if read.rows and not read.proves_absence:
            text = f"project {project} was not found, and the list of projects is incomplete"
            return Failure(Cause.TECHNICAL, text)
        return ProjectVisibility.PROJECT_EXISTS if read.rows else ProjectVisibility.NOTHING_VISIBLE


def _check_parent(parent: Live | None) -> Failure | None:
    """Returns a failure if the parent is busy or suspended: a database server may then not show its contents."""
    if parent is None or parent.state.lower() not in INTERRUPTED:
        return None
    return Failure(Cause.TECHNICAL, f"the Aruba API returns 404 while the parent {parent.id} is {parent.state}")

"""Reads the newest calls from the record of a simulated cloud."""

from collections.abc import Callable

from hooks.cli.live_page.events import MAX_EVENTS
from hooks.common.http import AsyncClient, HTTPError, InvalidURL
from hooks.common.kube_types.objects import Raw

SHOWN_FIELDS = ("n", "time", "method", "path", "status")
"""The fields of a call that the page shows. Bodies are omitted because they can contain secrets."""


class CallLogReader:
    """Fetches new calls. Limits reads and writes separately, so that the many reads do not displace the writes.

    `find_url` returns the admin URL of the simulator, which changes when local mode restarts.
    """

    def __init__(self, http: AsyncClient, find_url: Callable[[], str]) -> None:
        self._http = http
        self._find_url = find_url
        self._admin_url = ""
        self._since = 0
        self._calls: list[Raw] = []

    async def fetch_newest(self) -> list[Raw] | None:
        """Returns the calls, the newest first; None if the simulator does not respond."""
        if (url := self._find_url()) != self._admin_url:
            self._admin_url = url
            self._since = 0
        since = self._since
        try:
            response = await self._http.get(f"{self._admin_url}/calls", params={"since": since})
            new_calls = [{field: call[field] for field in SHOWN_FIELDS} for call in response.raise_for_status().json()]
        except (HTTPError, InvalidURL, ValueError):
            return None
        if since and not new_calls:  # the last call is always read again, so the simulator was reset
            self._since, self._calls = 0, []
            return await self.fetch_newest()
        running = [call for call in new_calls[-MAX_EVENTS:] if call["status"] is None]
        self._since = (running or new_calls[-1:])[0]["n"] - 1 if new_calls else 0
        calls = [*reversed(new_calls), *(call for call in self._calls if call["n"] <= since)]
        reads = [call for call in calls if call["method"] == "GET"]
        writes = [call for call in calls if call["method"] != "GET"]
        self._calls = sorted(reads[:MAX_EVENTS] + writes[:MAX_EVENTS], key=lambda call: -call["n"])
        return self._calls

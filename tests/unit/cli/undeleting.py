"""A `StoredCluster` with just enough of both operators for `undelete`: they confirm requests, and delete nothing."""

import os

import pytest

from hooks.aruba.model import annotations as cloud_names
from hooks.aruba.model.resource_status import CREATED
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.cli.commands.undelete.recreate import RESUME_TIMEOUT
from hooks.cli.objects.object_client import CommandError
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.model import names
from tests.unit.cli.stored_cluster import DELETED_AT, SERVER, StoredCluster

RESOURCE_ID = "a" * 24


class UndeleteCluster(StoredCluster):
    """The test must set XDG_STATE_HOME, the place of the journal."""

    def __init__(self):
        super().__init__()
        self.reconcile = confirm_requests
        self.objects.timeout = RESUME_TIMEOUT + 1

    def add_deleted(self, kind, name, metadata=None, **fields):
        """Adds an object with the UID `old-NAME`, whose deletion waits for its operator."""
        if kind == "Component":
            finalizer = finalizer_name("components", names.GROUP)
            status = {"state": "Deleting", "keyFingerprint": "original", "releaseService": "Helm"}
            defaults = {"spec": {"sourceRef": {"blueprint": {"name": name}}}, "status": status}
        else:
            finalizer = finalizer_name(f"{kind.lower()}s", "arubacloud.com")
            spec = {} if kind == "Project" else {"projectReference": {"name": "shop"}}
            defaults = {"spec": spec, "status": {"resourceID": RESOURCE_ID, "origin": CREATED}}
        deleted = {"uid": f"old-{name}", "deletionTimestamp": DELETED_AT, "finalizers": [finalizer]}
        self.add(kind, name, deleted, **defaults)
        self.edit(kind, name, metadata=metadata or {}, **fields)

    async def undelete(self, words):
        return await self.run(f"aruba undelete {words}")

    async def assert_fails(self, words, text):
        with pytest.raises(CommandError, match=text):
            await self.undelete(words)

    async def interrupt(self, words, request):
        """Runs `undelete` until this request, from which on the API is down. Afterwards the API works again."""
        self.before(request, lambda: self.respond("", 503))
        await self.assert_fails(words, "Run the command again to finish")
        self.end_faults()

    def saved_names(self):
        """Returns the names of the objects in the journal."""
        runs = UndeleteJournal(SERVER, os.environ).load_unfinished(self.objects.catalog)
        return sorted(obj.key.name for saved in runs.values() for obj in saved)

    def metadata(self, kind, name):
        return self.get(kind, name)["metadata"]

    def is_deleting(self, kind, name):
        return "deletionTimestamp" in self.metadata(kind, name)


def confirm_requests(obj):
    """Writes the status with which an operator confirms a pause, a suspension and a requested pass."""
    annotations = obj["metadata"].get("annotations") or {}
    if obj["kind"] == "Component":
        reason = "Undeleting" if names.UNDELETE in annotations else "Ready"
        status = obj.setdefault("status", {})
        status["conditions"] = [{"type": "Ready", "status": "Unknown", "reason": reason}]
    elif obj["apiVersion"].startswith("arubacloud.com/"):
        is_suspended = annotations.get(cloud_names.SUSPEND) == "true"
        status = obj.setdefault("status", {})
        others = [condition for condition in status.get("conditions", ()) if condition["type"] != "Suspended"]
        status["conditions"] = [*others, {"type": "Suspended", "status": str(is_suspended)}]
        if not is_suspended:
            status["lastHandledReconcileAt"] = annotations.get(cloud_names.RECONCILE_AT)

"""Reads, patches and awaits the objects of both operators. A failed request ends the command."""

from collections.abc import Awaitable, Callable, Mapping
from typing import Self, TypeVar

from hooks.aruba.model.annotations import RECONCILE_AT
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause
from hooks.aruba.model.failure_rules import WRITE_RULES
from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.model import SCHEDULE, has_schedules
from hooks.cli import remedies
from hooks.cli.connection.cluster import ARUBA_API, CommandClient, resource_path
from hooks.cli.connection.permissions import Write, explain_refusal
from hooks.cli.objects.keys import advise_command, is_component, is_schedule
from hooks.cli.objects.views import ObjectView, OwnerIndex, parse_object
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.common.times import format_precise
from hooks.component.model import names
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Reason, State
from hooks.kube.transport import MERGE_PATCH, path_of

FIELD_MANAGER = "aruba-hooks"
"""It must not begin with `kubectl`: Flux and a Component remove what such a manager has written."""
POLL_INTERVAL = 0.25
MAX_ATTEMPTS = 10
ACCESS_FAILURE_GRACE = 5.0
"""Seconds for which a failure to access the cloud is awaited. It may date from before the key was replaced."""
_ACCESS_FAILURES = (Cause.CREDENTIALS, Cause.FORBIDDEN, Cause.NOT_VISIBLE, Cause.ACCOUNT)


Result = TypeVar("Result")


class CommandError(Exception):
    """Ends a command with this message and the exit code 1."""

    def __init__(self, cause: Message | str, *advice: Advice) -> None:
        self.message = (Message(cause) if isinstance(cause, str) else cause).with_advice(*advice)
        super().__init__(str(self.message))

    def followed_by(self, sentence: str) -> Self:
        """Returns the error with another sentence in its cause."""
        return type(self)(self.message.with_cause(f"{self.message.cause.removesuffix('.')}. {sentence}"))


async def require(
    request: Awaitable[Result], problem: str, error_type: type[CommandError] = CommandError, *, step: str = ""
) -> Result:
    """Returns the result of a request. A failure ends the command with `problem`, the failure's text, and `step`."""
    try:
        return await request
    except RequestFailed as error:
        raise error_type(f"{problem}: {error}. {step}" if step else f"{problem}: {error}") from None


class ObjectClient:
    """Reads and patches the objects of one cluster. `timeout` limits each wait for the operator, in seconds."""

    def __init__(self, cluster: CommandClient, catalog: Catalog, timeout: float) -> None:
        self.cluster = cluster
        self.catalog = catalog
        self.timeout = timeout

    def supports(self, key: Key) -> bool:
        """Whether the object belongs to one of our operators, in this cluster."""
        if is_schedule(key):
            return has_schedules(self.catalog)
        return is_component(key) or (key.group == GROUP and self.catalog.get(key.kind) is not None)

    def path(self, key: Key) -> str:
        """Returns the path of an object or, for an empty name, of its collection."""
        if is_component(key):
            return resource_path(COMPONENT, key.namespace, key.name or None)
        plural = SCHEDULE.plural if is_schedule(key) else self.catalog[key.kind].names.plural
        return path_of(ARUBA_API, plural, key.namespace, key.name or None)

    async def list_cloud_objects(self, namespace: str, *, slim: bool = False) -> OwnerIndex:
        """Lists the cloud objects of one namespace, or of all."""
        listed = await self.cluster.list_kinds(self.catalog, namespace, slim=slim)
        if all(items is None for items in listed.values()):
            raise CommandError(f"{self.cluster.server} has no CRDs of this operator: install it, or pass --context")
        found: list[Raw] = []
        for kind, items in listed.items():
            if isinstance(items, KubeFailure):
                raise CommandError(f"cannot list the kind {kind}: {items.text}")
            found += [{**item, "kind": kind} for item in items or ()]
        return OwnerIndex(self.catalog, found)

    async def get(self, key: Key) -> ObjectView | None:
        try:
            path = self.path(key)
        except ValueError:  # a reference with a name that no object can have
            return None
        raw = await require(self.cluster.get_path(path), f"cannot read {key}")
        return None if raw is None else parse_object(self.catalog, key, raw)

    async def patch_metadata(self, obj: ObjectView, metadata: Callable[[ObjectView], Raw]) -> None:
        await self.patch(obj, lambda live: {"metadata": desired} if (desired := metadata(live)) else {}, FIELD_MANAGER)

    async def patch(self, obj: ObjectView, change: Callable[[ObjectView], Raw], manager: str) -> None:
        """Sends what `change` returns for the live object as a fenced merge patch. Skips a deleted object."""
        for _ in range(MAX_ATTEMPTS):
            live = await self.get(obj.key)
            if live is None or live.uid != obj.uid or not (desired := change(live)):
                return
            preconditions = {"uid": obj.uid, "resourceVersion": live.raw["metadata"]["resourceVersion"]}
            fenced = desired | {"metadata": desired["metadata"] | preconditions}
            try:
                response = await self.cluster.patch_path(self.path(obj.key), fenced, manager)
            except RequestFailed as error:
                write = Write("patch", f"{obj.key.kind.lower()}.{obj.key.group}", obj.key.namespace)
                cause = await explain_refusal(self.cluster, write, error.failure)
                raise CommandError(f"cannot change {obj.key}: {cause}") from None
            if not isinstance(response, Stale):
                return
        raise CommandError(f"another program keeps changing {obj.key}: run the command again")

    async def check_access(self, obj: ObjectView, patch: Raw) -> None:
        """Raises `CommandError` if an access policy would refuse the patch. A command asks before its first write."""
        query = {"dryRun": "All"}
        try:
            await self.cluster.send("PATCH", self.path(obj.key), query=query, content=patch, media=MERGE_PATCH)
        except RequestFailed as error:
            if error.failure.needs_grant:
                raise CommandError(f"nothing was changed, because you cannot change {obj.key}: {error}") from None

    async def annotate(self, obj: ObjectView, annotations: Mapping[str, str | None]) -> None:
        await self.patch_metadata(obj, lambda _: {"annotations": dict(annotations)})

    def reconcile_annotation(self, key: Key) -> dict[str, str]:
        """Returns the annotation that asks for a new reading of the cloud, or to apply a Component's objects again."""
        return {_reconcile_annotation_key(key): format_precise(self.cluster.clock.now())}

    async def wait_until(self, key: Key, is_done: Callable[[ObjectView], bool]) -> ObjectView | None:
        """Returns the object as soon as `is_done` is true for it, or None if it is deleted."""
        clock = self.cluster.clock
        started = clock.monotonic()
        while (live := await self.get(key)) is not None and not is_done(live):
            waited = clock.monotonic() - started
            if waited >= ACCESS_FAILURE_GRACE and _lacks_access(live):
                raise CommandError(live.message.with_cause(f"the operator cannot read {key}: {live.message.cause}"))
            if waited >= self.timeout:
                raise _timeout_error(live, f"the operator did not confirm {key} within {self.timeout:g}s")
            await clock.sleep(POLL_INTERVAL)
        return live


def is_reconciled(obj: ObjectView) -> bool:
    """Whether the status is from the pass that `reconcile_annotation` requested, or from a later pass.

    A Component takes several passes. It is done when it is no longer Processing, or only waits for its objects.
    """
    if not is_request_handled(obj):
        return False
    busy = is_component(obj.key) and obj.phase == State.PROCESSING
    return not busy or (obj.reason != Reason.RESTARTING and bool(dig(obj.raw, "status", "processingSince")))


def is_request_handled(obj: ObjectView) -> bool:
    """Whether the operator has seen the last request for a reconcile, and for a Component also its current spec."""
    handled = dig(obj.raw, "status", "lastHandledReconcileAt") or ""
    requested = obj.annotations.get(_reconcile_annotation_key(obj.key), "")
    return handled == requested and not (is_component(obj.key) and obj.is_outdated)


def _reconcile_annotation_key(key: Key) -> str:
    return names.RECONCILE_AT if is_component(key) else RECONCILE_AT


def _lacks_access(obj: ObjectView) -> bool:
    """Whether the operator cannot confirm a request, because it does so only after it has read the cloud."""
    reasons = {WRITE_RULES[cause].reason for cause in _ACCESS_FAILURES}
    cannot_read = obj.reason in reasons and bool(dig(obj.raw, "status", "readFailure"))
    return cannot_read and not obj.is_outdated and not is_request_handled(obj)


def _timeout_error(obj: ObjectView, cause: str) -> CommandError:
    """An old message of a Component is left out: it does not explain the delay."""
    if obj.message and (not is_component(obj.key) or is_request_handled(obj)):
        return CommandError(obj.message.with_cause(f"{cause}. Its status says: {obj.message.cause}"))
    return CommandError(cause, advise_command(obj.key, remedies.CHECK_OPERATOR))

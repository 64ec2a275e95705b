"""Creates, changes and deletes resources in the probe's own project, with the operator's own requests.

Each response to these writes, and each later read, is compared with the request.
"""

from __future__ import annotations

import secrets
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from pathlib import Path
from types import MappingProxyType
from typing import Any, NamedTuple, TypeVar
from uuid import UUID

from hooks.aruba.engine.act.requests import PutSubject, create_request, delete_request, put_body
from hooks.aruba.engine.observe.differences.values import actual_values, desired_values, differs
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Action, Kind, Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Call
from hooks.aruba.needs import missing_members
from hooks.cli.commands.probe.account import AccountReader, is_changing, with_id
from hooks.cli.commands.probe.anonymizing import anonymize_path, anonymize_state
from hooks.cli.commands.probe.comparison import RequestComparison, is_hidden
from hooks.cli.commands.probe.errors import MissingResourceError, ProbeError, PublicProbeError
from hooks.cli.commands.probe.findings import ProbeFindings
from hooks.cli.commands.probe.journal import ProbeJournal
from hooks.cli.commands.probe.waiting import POLL_INTERVAL, Wait
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw

MAX_ATTEMPTS = 20
"""Attempts of a write that the cloud rejects for the moment."""
RETRIED_CAUSES = (Cause.NOT_READY, Cause.THROTTLED, Cause.BUSY)
REFUSAL_DELAYS = (15.0, 45.0, 120.0, 120.0)
RETRY_SHARE = 0.1
"""The part of the time limit for which one refused write is repeated, so that time remains for the other steps."""
MAX_LAG = 300.0
"""Seconds after which reads must show that a resource was created, or that its deletion has begun."""
MAX_UNKNOWN_STATE = 30.0
"""Seconds for which a wait continues in an unknown state, which may be a short transition."""
FIRST_TAG, SECOND_TAG = "probing", "probed"

T = TypeVar("T")


class ResourceFailedError(ProbeError):
    """A resource of the probe has failed or disappeared."""


class CreatedResource(NamedTuple):
    """A resource of the probe, and the object that it would have."""

    found: FoundResource
    subject: PutSubject


class ProbeSession:
    """Sends the probe's writes and records findings. Methods have no timeout; the caller sets one for the probe."""

    def __init__(
        self, account: AccountReader, findings: ProbeFindings, journal: ProbeJournal, file: Path, time_limit: timedelta
    ) -> None:
        self._comparison = RequestComparison(findings, account.clock)
        self.account = account._replace(observers=(*account.observers, self._comparison.compare))
        self.findings = findings
        self.journal = journal
        self._journal_file = file
        self.step = account.steps.run
        self.log = account.steps.log
        self._retry_period = RETRY_SHARE * time_limit.total_seconds()
        self._refused_kinds: set[str] = set()

    def begin_wait(self) -> Wait:
        return Wait(self.account.clock, self.log)

    async def create_as_step(
        self, kind: str, name: str, spec: Mapping[str, Any], *parents: CreatedResource | None
    ) -> CreatedResource | None:
        """Creates a resource in a step of its own. None stands for a resource that could not be created."""
        with self.step(f"create the kind {kind}"):
            return await self.create(kind, name, spec, *filter(None, parents))
        return None

    async def create(
        self, kind: str, name: str, spec: Mapping[str, Any], *parents: CreatedResource, body: Raw | None = None
    ) -> CreatedResource:
        return require_accepted(await self.create_with_retries(kind, name, spec, *parents, body=body))

    async def create_with_retries(
        self, kind: str, name: str, spec: Mapping[str, Any], *parents: CreatedResource, body: Raw | None = None
    ) -> CreatedResource | Failure:
        """Repeats a refused create during its first minutes, as the operator does: a dependency may still be busy.

        If that was in vain, later creates of the same kind are not repeated.
        """
        clock, wait = self.account.clock, self.begin_wait()
        deadline = clock.monotonic() + self._retry_period
        result = await self.try_create(kind, name, spec, *parents, body=body)
        for delay in () if kind in self._refused_kinds else REFUSAL_DELAYS:
            remaining = deadline - clock.monotonic()
            if not rejection_of(result) or remaining <= 0:
                break
            await wait.pause(f"to create {kind} {name} again, in case a dependency is busy", min(delay, remaining))
            result = await self.try_create(kind, name, spec, *parents, body=body)
        if rejection_of(result):
            self._refused_kinds.add(kind)
        return result

    async def try_create(
        self,
        kind_name: str,
        name: str,
        spec: Mapping[str, Any],
        *parents: CreatedResource,
        secret: Mapping[str, bytes] | None = None,
        body: Raw | None = None,
        by_field: Mapping[str, CreatedResource] = MappingProxyType({}),
    ) -> CreatedResource | Failure:
        """Creates a resource and waits until it is ready. Each reference gets the first of `parents` that fits.

        `secret` has the values that an object takes from Secrets. `body` replaces the operator's request body.
        `by_field` has the resources for particular references.
        """
        kind = self.account.catalog[kind_name]
        _require_parents(kind, parents)
        objects = [
            _as_object(by_field.get(field.name, matching[0]).found, field.name)
            for field in kind.references
            if "." not in field.name and (field.at is not None or not field.many)
            if (
                matching := [item for item in parents if field.to is not None and str(item.found.kind) == field.to.kind]
            )
        ]
        names = {item.field: [{"name": "x"}] if kind.by_name[item.field].many else {"name": "x"} for item in objects}
        tags = {"tags": [FIRST_TAG]} if "tags" in kind.by_name else {}
        references = ResolvedRefs(kind.spec.model_validate({**names, **tags, **spec}), "", tuple(objects), (), ())
        meta = ObjectMeta(name=name, uid=str(UUID(secrets.token_hex(16))))
        subject = PutSubject(kind, meta, references, created_by_us=True)
        path = kind.collection.at({key: value for item in parents for key, value in item.found.ids.items()})
        old_ids = {row.id for row in (await self.account.list_resources(path)).rows}
        self.log(f"creating {kind} {name}")
        user_data = {"userData": spec["userData"].encode()} if "userData" in spec else {}
        call = create_request(kind, subject.meta, references, path, secret or user_data)
        call, result = await self._post(call._replace(body=body or call.body))
        if isinstance(result, Failure):
            return result
        if with_id(result).id:
            self._update_journal(created=(*self.journal.created, f"{path}/{with_id(result).id}"))
        found = await self._find_created(FoundResource(kind, path, result), name, old_ids)
        if not with_id(result).id:  # so `send` could not know the resource
            self._compare_create(found._replace(live=with_id(result, found.live.id)), call)
        ready = await self.wait_ready(found, lambda live: not missing_members(found.kind, live), MAX_ATTEMPTS)
        await self.account.find_in_list(found)  # the row of the ready resource is compared too
        return CreatedResource(found if kind.collection.by_name else ready, subject)

    async def _post(self, call: Call) -> tuple[Call, Live | Failure]:
        """Sends a create, and again without tags if they are refused. Returns the last request and its result."""
        assert call.body is not None
        result = await self.send(call)
        if "metadata" not in call.body:
            return call, result
        if isinstance(result, Failure) and result.cause is Cause.SEMANTIC and "Tag" in result.text:
            self.findings.record("create-tags", "refused")
            metadata = {key: value for key, value in call.body["metadata"].items() if key != "tags"}
            call = call._replace(body={**call.body, "metadata": metadata})
            return call, await self.send(call)
        if not isinstance(result, Failure):
            self.findings.record("create-tags")
        return call, result

    async def _find_created(self, response: FoundResource, name: str, old_ids: set[str]) -> FoundResource:
        """Returns the resource of a create as its list shows it."""
        kind, created_id = response.kind, response.live.id
        if kind.collection.by_name:  # its ID follows from a date, in which the response and the list may differ
            found = await self._wait_until_visible(response._replace(live=Live({})), name, old_ids)
            if created_id:
                self.findings.record("date-stable", "" if created_id == found.live.id else f"another one for a {kind}")
            return found
        self.findings.record("create-response", "" if created_id else "no ID")
        if kind.owner is None:
            self._update_journal(project_id=created_id)
        return await self._wait_until_visible(response._replace(live=with_id(response.live)), name, old_ids)

    async def _wait_until_visible(self, found: FoundResource, name: str, old_ids: set[str]) -> FoundResource:
        """Waits until the list has the resource and a GET finds it, and notes whether that took time."""
        clock, start, wait = self.account.clock, self.account.clock.monotonic(), self.begin_wait()
        waited = dict.fromkeys(("read-lag", "list-lag"), 0.0)
        states, any_name = [], found.kind.collection.cloud_names or found.kind.collection.tag_in_name
        while True:
            live = await self.account.read(found) if found.live.id else None
            rows = (await self.account.list_resources(found.path)).rows
            if not all(item.id for item in rows):
                raise PublicProbeError(f"the cloud lists a {found.kind} without {found.kind.collection.id_member}")
            named = (item for item in rows if (any_name or item.name == name) and item.id not in old_ids)
            row = next((item for item in rows if item.id == found.live.id), None) or next(named, None)
            states += [item.state for item in (live, row) if item is not None]
            if live is not None and row is not None:
                break
            if row is not None and not found.live.id:
                found = found._replace(live=row)
                continue
            reader = "the list" if row is None else "a GET"
            if await wait.pause(f"until {reader} shows {found.kind} {name}") > MAX_LAG:
                if row is not None:
                    await self.account.read(found)  # so that the report shows this response instead of the list
                raise PublicProbeError(f"{reader} does not show the new {found.kind} after {MAX_LAG:.0f} s")
            lagging = ["list-lag"] * (row is None) + ["read-lag"] * (live is None and bool(found.live.id))
            waited |= dict.fromkeys(lagging, clock.monotonic() - start)
        self._record_lags(found, waited, states)
        return found._replace(live=row)

    def _record_lags(self, found: FoundResource, waited: dict[str, float], states: list[str]) -> None:
        for key, seconds in waited.items():
            self.findings.record(key, f"after {seconds:.0f} s" if seconds else "")
        if str(found.kind) == "CloudServer":
            early = states[0] == "Active" and "InCreation" in states
            self.findings.record("late-active", "Active, then InCreation" if early else "")

    async def wait_ready(
        self, found: FoundResource, predicate: Callable[[Live], bool] = lambda _: True, polls: int = 1
    ) -> FoundResource:
        """Waits until the resource is ready and `predicate` is true, for at most `polls` reads of a ready resource."""
        wait = self.begin_wait()
        while True:
            live = await self.account.read(found)
            state = classify_state(found.kind.states, live.state) if live else StateClass.GONE
            if live is None or state is StateClass.FAILED:
                may_have_secret = any(field.confidential for field in found.kind.fields)
                reason = live.failure_reason(may_quote_secret=may_have_secret) if live else ""
                message = f"{found} is {state.value}. {reason}".strip()
                raise ResourceFailedError(message, f"the {found.kind} is {state.value}")
            if state is StateClass.READY:
                polls -= 1
                if predicate(live) or polls == 0:
                    return found._replace(live=live)
                await wait.pause(f"until {found.kind} {live.name} shows the expected change")
                continue
            waited = await wait.pause(
                f"until {found.kind} {live.name} is ready; its state is {live.state or 'missing'}"
            )
            _check_state_is_known(found._replace(live=live), waited)
            if not live.state and waited > MAX_ATTEMPTS * POLL_INTERVAL:
                raise PublicProbeError(f"the {found.kind} shows no state, so it is unknown when it is ready")

    async def wait_until(self, found: FoundResource, condition: str, predicate: Callable[[Live], bool]) -> None:
        """Waits for the effect of an action, and fails if a ready resource does not show it in time."""
        ready = await self.wait_ready(found, predicate, round(MAX_LAG / POLL_INTERVAL))
        if not predicate(ready.live):
            raise PublicProbeError(f"after {MAX_LAG:.0f} s, the {found.kind} does not show that it {condition}")

    async def send(self, call: Call) -> Live | Failure:
        """Sends a write, and repeats it only if the cloud says that it is too early. Prints a failure at once."""
        clock, wait = self.account.clock, self.begin_wait()
        deadline = clock.monotonic() + min(self._retry_period, MAX_ATTEMPTS * POLL_INTERVAL)
        last_error = None
        while True:
            if call.method == "POST":
                self._update_journal(last_create=clock.now())
            result = await self.account.cloud.write(call)
            if not isinstance(result, Failure):
                self._compare_write(call, result)
                return result
            error = result.text.replace(f", trace {result.trace}", "")  # each attempt has another trace
            if error != last_error:
                self.log(f"{call.method} {anonymize_path(call.path)}: {error}")
            last_error = error
            if result.cause not in RETRIED_CAUSES or clock.monotonic() >= deadline:
                return result
            await wait.pause("to repeat this request, in case it was too early", result.retry_after or POLL_INTERVAL)

    def record_refusal(self, result: object) -> str:
        """Like `rejection_of`, for a request that the operator sends too: it fails the step, which then continues."""
        rejection = rejection_of(result)
        if isinstance(result, Failure):
            self.account.steps.fail(ProbeError(result.text))
        return rejection

    def _update_journal(self, **changes: object) -> None:
        self.journal = self.journal.model_copy(update=changes)
        self.journal.save(self._journal_file)

    def _compare_write(self, call: Call, response: Live) -> None:
        """Records a create or PUT for all later comparisons, and compares its own response. Ignores other writes."""
        path, _, resource_id = call.path.rpartition("/") if call.method == "PUT" else (call.path, "", "")
        kind, live = self.account.kind_at(path), with_id(response, resource_id)
        if kind is None or call.body is None or not live.id:
            return
        found = FoundResource(kind, path, live)
        if call.method == "POST":
            self._compare_create(found, call)
        else:
            self._comparison.record_put(found, call.body)
            self._comparison.compare("put", found)

    def _compare_create(self, response: FoundResource, call: Call) -> None:
        assert call.body is not None
        self._comparison.record_create(response, call.body)
        self._comparison.compare("create", response)

    async def build_put(self, created: CreatedResource, spec: Raw, field: str) -> Raw:
        """Returns the body of the operator's PUT for a changed spec."""
        put = next(item for item in created.found.kind.changes if isinstance(item, Put))
        live = (await self.wait_ready(created.found)).live
        return put_body(_edit(created.subject, spec), put, [field], live)

    async def send_put(self, created: CreatedResource, body: Raw, properties: Raw) -> Live | Failure:
        """Sends the body with other properties, as soon as the resource is ready. None removes one."""
        await self.wait_ready(created.found)
        changed = {name: value for name, value in (body["properties"] | properties).items() if value is not None}
        return await self.send(Call("PUT", created.found.item_path, body | {"properties": changed}))

    async def send_patch(
        self, server: CreatedResource, tags: list[str], properties: Raw | None = None
    ) -> Live | Failure:
        """Sends a PATCH as soon as the server is ready. Later responses are no longer compared with its create."""
        found = await self.wait_ready(server.found)
        location = {"value": found.live.meta("location.value")}
        body: Raw = {"metadata": {"name": found.live.name, "location": location, "tags": tags}}
        if properties:
            body["properties"] = properties
        self._comparison.forget(found)
        return await self.send(Call("PATCH", found.item_path, body))

    async def check_change(
        self, key: str, created: CreatedResource, spec: Raw, field: str, body: Raw | None = None
    ) -> None:
        """Sends the PUT for a changed spec, or else `body`, and records under `key` whether it changes the field."""
        kind = created.found.kind
        result = await self.send(
            Call("PUT", created.found.item_path, body or await self.build_put(created, spec, field))
        )
        if isinstance(result, Failure):
            return self.findings.record(key, f"HTTP {result.status} for a {kind}")
        desired = desired_values(kind, _edit(created.subject, spec).references)[field]

        def is_settled(live: Live) -> bool:
            actual = actual_values(kind, live)[field]
            return is_hidden(actual) or not differs(kind, kind.by_name[field], desired, actual)

        live = (await self.wait_ready(created.found, is_settled, MAX_ATTEMPTS)).live
        if is_hidden(actual_values(kind, live)[field]):
            return self.findings.note(key, f"not for a {kind}, which shows no {field}")
        return self.findings.record(key, "" if is_settled(live) else f"no effect on a {kind}")

    async def retag(self, *resources: CreatedResource) -> None:
        for created in resources:
            await self.check_change("put-tags", created, {"tags": [SECOND_TAG]}, "tags")

    async def attach(self, server: CreatedResource, field: str, other: CreatedResource) -> Live | Failure:
        found = await self.wait_ready(server.found)
        action = next(item for item in found.kind.changes if isinstance(item, Action) and item.field == field)
        body = {action.add: [{"uri": other.found.item_path}], action.remove: []}
        return await self.send(Call("POST", f"{found.item_path}/{action.name}", body))

    async def delete(self, created: CreatedResource, **query: str) -> None:
        require_accepted(await self.try_delete(created, **query))

    async def try_delete(self, created: CreatedResource, **query: str) -> Failure | None:
        """Deletes a resource, waits for that, and records how the cloud shows a deleted resource."""
        found = await self.wait_ready(created.found)
        self.log(f"deleting {found.kind} {found.live.name}")
        call = delete_request(found.kind, found.item_path)
        if isinstance(result := await self.send(call._replace(query={**call.query, **query})), Failure):
            return result
        await self.wait_gone(found)
        self.findings.record("deleted-list", "" if await self.account.find_in_list(found) is None else "Deleted")
        reading = await self.account.cloud.get_resource(found.path, found.live.id)
        self.findings.record("deleted-read", f"HTTP {reading.status}" if isinstance(reading, Failure) else "")
        return None

    async def wait_gone(self, found: FoundResource) -> None:
        """Waits for the end of a deletion. Fails if the resource stays in a state in which nothing happens."""
        wait = self.begin_wait()
        while (row := await self.account.find_in_list(found)) is not None and row.state.lower() != "deleted":
            waited = await wait.pause(
                f"until {found.kind} {row.name} is deleted; its state is {row.state or 'missing'}"
            )
            _check_state_is_known(found._replace(live=row), waited)
            if waited > MAX_LAG and not is_changing(found._replace(live=row)):
                raise PublicProbeError(f"the {found.kind} still exists {MAX_LAG:.0f} s after its DELETE")


def require(created: CreatedResource | None, kind: str) -> CreatedResource:
    """Returns the resource, or skips the running step if it could not be created."""
    if created is None:
        raise MissingResourceError(kind)
    return created


def _require_parents(kind: Kind, parents: Sequence[CreatedResource]) -> None:
    available = {str(parent.found.kind) for parent in parents}
    for field in kind.references:
        if field.to is not None and not field.optional and field.to.kind not in available:
            raise MissingResourceError(field.to.kind)


def _check_state_is_known(found: FoundResource, waited: float) -> None:
    if waited >= MAX_UNKNOWN_STATE and classify_state(found.kind.states, found.live.state) is StateClass.UNKNOWN:
        raise PublicProbeError(f"the {found.kind} remains in the unknown state {anonymize_state(found.live.state)}")


def require_accepted(result: T | Failure) -> T:
    """Ends the step if a write that it depends on is refused. Other refusals are findings: see `rejection_of`."""
    if isinstance(result, Failure):
        raise ProbeError(result.text)
    return result


def rejection_of(result: object) -> str:
    """Returns `HTTP 4xx` for a rejection, or "". Any other failure ends the step, because its effect is unknown."""
    if not isinstance(result, Failure):
        return ""
    if result.cause not in (Cause.SEMANTIC, Cause.CONFLICT, Cause.NOT_READY):
        raise ProbeError(result.text)
    return f"HTTP {result.status}"


def error_status(result: object) -> str:
    """Returns `HTTP 4xx` or the like for a failure. Ends the step if there was no response, which proves nothing."""
    if isinstance(result, Failure) and not result.status:
        raise ProbeError(result.text)
    return f"HTTP {result.status}" if isinstance(result, Failure) else ""


def _edit(subject: PutSubject, changes: Raw) -> PutSubject:
    old = subject.references
    assert old.spec is not None
    spec = subject.kind.spec.model_validate({**old.spec.model_dump(exclude_unset=True), **changes})
    return subject._replace(references=old._replace(spec=spec))


def _as_object(found: FoundResource, field: str) -> OtherObject:
    kind = found.kind
    ids = {kind.parent_field(name).id_field: value for name, value in kind.collection.ids(found.path).items()}
    return OtherObject(kind, "", "", {"status": {**ids, "resourceID": found.live.id}}, field)

"""Creates, changes and deletes resources in the probe's own project, with the operator's own requests."""

import secrets
from collections.abc import Callable, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import Any, NamedTuple
from uuid import UUID

from hooks.aruba.engine.act.requests import PutSubject, create_request, delete_request, put_body
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Action, Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Call
from hooks.cli.probe.account import POLL_INTERVAL, AccountReader, ProbeError, or_raise
from hooks.cli.probe.findings import ProbeFindings
from hooks.cli.probe.journal import ProbeJournal
from hooks.common.kube_types.objects import ObjectMeta, Raw

MAX_ATTEMPTS = 20
"""Attempts of a write that the cloud rejects for the moment."""
RETRIED_CAUSES = (Cause.NOT_READY, Cause.THROTTLED, Cause.BUSY)


class CreatedResource(NamedTuple):
    """A resource of the probe, and the object that it would have."""

    found: FoundResource
    subject: PutSubject


class ProbeSession:
    """Sends the probe's writes and records findings. Methods have no timeout; the caller sets one for the probe."""

    def __init__(
        self,
        account: AccountReader,
        findings: ProbeFindings,
        journal: ProbeJournal,
        file: Path,
        log: Callable[[str], None],
    ) -> None:
        self.account = account
        self.findings = findings
        self.journal = journal
        self._journal_file = file
        self.log = log

    async def create(
        self, kind: str, name: str, spec: Mapping[str, Any], *parents: CreatedResource, body: Raw | None = None
    ) -> CreatedResource:
        return or_raise(await self.try_create(kind, name, spec, *parents, body=body))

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
        objects = [
            _as_object(by_field.get(field.name, matching[0]).found, field.name)
            for field in kind.references
            if "." not in field.name and (field.at is not None or not field.many)
            if (
                matching := [item for item in parents if field.to is not None and str(item.found.kind) == field.to.kind]
            )
        ]
        names = {item.field: [{"name": "x"}] if kind.by_name[item.field].many else {"name": "x"} for item in objects}
        references = ResolvedRefs(kind.spec.model_validate({**names, **spec}), "", tuple(objects), (), ())
        meta = ObjectMeta(name=name, uid=str(UUID(secrets.token_hex(16))))
        subject = PutSubject(kind, meta, references, created_by_us=True)
        path = kind.collection.at({key: value for item in parents for key, value in item.found.ids.items()})
        old_ids = {row.id for row in or_raise(await self.account.cloud.list_resources(path)).rows}
        self.log(f"creating {kind} {name}")
        user_data = {"userData": spec["userData"].encode()} if "userData" in spec else {}
        call = create_request(kind, subject.meta, references, path, secret or user_data)
        result = await self._post(call._replace(body=body or call.body))
        if isinstance(result, Failure):
            return result
        if kind.collection.by_name:  # its ID follows from a date, in which the response and the list may differ
            found = await self._wait_until_visible(FoundResource(kind, path, Live({})), name, old_ids)
            if result.id:
                self.findings.record("date-stable", "" if result.id == found.live.id else f"another one for a {kind}")
            return CreatedResource(found, subject)
        self.findings.record("create-response", "" if result.id else "no ID")
        found = await self._wait_until_visible(FoundResource(kind, path, result), name, old_ids)
        return CreatedResource(await self.wait_ready(found), subject)

    async def _post(self, call: Call) -> Live | Failure:
        assert call.body is not None
        result = await self.send(call)
        if "metadata" not in call.body:
            return result
        if isinstance(result, Failure) and result.cause is Cause.SEMANTIC and "Tag" in result.text:
            self.findings.record("create-tags", "refused")
            metadata = {key: value for key, value in call.body["metadata"].items() if key != "tags"}
            return await self.send(call._replace(body={**call.body, "metadata": metadata}))
        if not isinstance(result, Failure):
            self.findings.record("create-tags")
        return result

    async def _wait_until_visible(self, found: FoundResource, name: str, old_ids: set[str]) -> FoundResource:
        """Waits until the list has the resource and a GET finds it, and notes whether that took time."""
        clock, start = self.account.clock, self.account.clock.monotonic()
        waited = dict.fromkeys(("read-lag", "list-lag"), 0.0)
        states, any_name = [], found.kind.collection.cloud_names or found.kind.collection.tag_in_name
        while True:
            live = await self.account.read(found) if found.live.id else None
            rows = or_raise(await self.account.cloud.list_resources(found.path)).rows
            row = next((item for item in rows if (any_name or item.name == name) and item.id not in old_ids), None)
            states += [item.state for item in (live, row) if item is not None]
            if live is not None and row is not None:
                break
            if row is not None and not found.live.id:
                found = found._replace(live=row)
                continue
            await clock.sleep(POLL_INTERVAL)
            lagging = ["list-lag"] * (row is None) + ["read-lag"] * (live is None and bool(found.live.id))
            waited |= dict.fromkeys(lagging, clock.monotonic() - start)
        for key, seconds in waited.items():
            self.findings.record(key, f"after {seconds:.0f} s" if seconds else "")
        if str(found.kind) == "CloudServer":
            early = states[0] == "Active" and "InCreation" in states
            self.findings.record("late-active", "Active, then InCreation" if early else "")
        return found._replace(live=row)

    async def wait_ready(
        self, found: FoundResource, predicate: Callable[[Live], bool] = lambda _: True, polls: int = -1
    ) -> FoundResource:
        """Waits until the resource is ready and `predicate` is true, for at most `polls` reads of a ready resource."""
        while True:
            live = await self.account.read(found)
            state = classify_state(found.kind.states, live.state) if live else StateClass.GONE
            if live is None or state is StateClass.FAILED:
                raise ProbeError(f"{found} is {state.value}. {live.failure_reason if live else ''}".strip())
            if state is StateClass.READY:
                polls -= 1
                if predicate(live) or polls == 0:
                    return found._replace(live=live)
            await self.account.clock.sleep(POLL_INTERVAL)

    async def send(self, call: Call) -> Live | Failure:
        """Sends a write, and repeats it only if the cloud says that it is too early."""
        attempts = MAX_ATTEMPTS
        while True:
            if call.method == "POST":
                self.journal = self.journal.model_copy(update={"last_create": self.account.clock.now()})
                self.journal.save(self._journal_file)
            result = await self.account.cloud.write(call)
            attempts -= 1
            if not attempts or not isinstance(result, Failure) or result.cause not in RETRIED_CAUSES:
                return result
            await self.account.clock.sleep(result.retry_after or POLL_INTERVAL)

    async def build_put(self, created: CreatedResource, spec: Raw, field: str) -> Raw:
        """Returns the body of the operator's PUT for a changed spec."""
        kind, old = created.found.kind, created.subject.references
        assert old.spec is not None
        put = next(item for item in kind.changes if isinstance(item, Put))
        new = kind.spec.model_validate({**old.spec.model_dump(exclude_unset=True), **spec})
        live = (await self.wait_ready(created.found)).live
        return put_body(created.subject._replace(references=old._replace(spec=new)), put, [field], live)

    async def send_put(self, created: CreatedResource, body: Raw, properties: Raw) -> Live | Failure:
        """Sends the body with other properties, as soon as the resource is ready. None removes one."""
        await self.wait_ready(created.found)
        changed = {name: value for name, value in (body["properties"] | properties).items() if value is not None}
        return await self.send(Call("PUT", created.found.item_path, body | {"properties": changed}))

    async def try_change(self, created: CreatedResource, spec: Raw, field: str, applied: Callable[[Live], bool]) -> str:
        """Sends the PUT for a changed spec. Returns what went wrong, in words that a report may have."""
        return await self.try_put(created, await self.build_put(created, spec, field), applied)

    async def try_put(self, created: CreatedResource, body: Raw, is_applied: Callable[[Live], bool]) -> str:
        kind = created.found.kind
        result = await self.send(Call("PUT", created.found.item_path, body))
        if isinstance(result, Failure):
            self.log(result.text)
            return f"HTTP {result.status} for a {kind}"
        found = await self.wait_ready(created.found, is_applied, MAX_ATTEMPTS)
        return "" if is_applied((found).live) else f"no effect on a {kind}"

    async def attach(self, server: CreatedResource, field: str, other: CreatedResource) -> Live | Failure:
        found = await self.wait_ready(server.found)
        action = next(item for item in found.kind.changes if isinstance(item, Action) and item.field == field)
        body = {action.add: [{"uri": other.found.item_path}], action.remove: []}
        return await self.send(Call("POST", f"{found.item_path}/{action.name}", body))

    async def delete(self, created: CreatedResource, **query: str) -> None:
        """Deletes a resource, waits for that, and records how the cloud shows a deleted resource."""
        found = await self.wait_ready(created.found)
        self.log(f"deleting {found.kind} {found.live.name}")
        call = delete_request(found.kind, found.item_path)
        or_raise(await self.send(call._replace(query={**call.query, **query})))
        while not await self.is_gone(found):
            await self.account.clock.sleep(POLL_INTERVAL)
        self.findings.record("deleted-list", "" if await self.account.find_in_list(found) is None else "Deleted")
        reading = await self.account.cloud.get_resource(found.path, found.live.id)
        self.findings.record("deleted-read", f"HTTP {reading.status}" if isinstance(reading, Failure) else "")

    async def is_gone(self, found: FoundResource, states: tuple[str, ...] = ("deleted",)) -> bool:
        row = await self.account.find_in_list(found)
        return row is None or row.state.lower() in states


def _as_object(found: FoundResource, field: str) -> OtherObject:
    kind = found.kind
    ids = {kind.parent_field(name).id_field: value for name, value in kind.collection.ids(found.path).items()}
    return OtherObject(kind, "", "", {"status": {**ids, "resourceID": found.live.id}}, field)

"""Creates, changes and deletes resources in the probe's own project, with the operator's own requests."""

from __future__ import annotations

import secrets
from collections.abc import Callable, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import Any, NamedTuple
from uuid import UUID

from hooks.aruba.engine.act.requests import Subject, create_request, delete_request, put_body
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.engine.read.references import References
from hooks.aruba.importing import Found
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Action, Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Call
from hooks.cli.probe.account import POLL, Account, Stop, must
from hooks.cli.probe.findings import Findings
from hooks.cli.probe.journal import Journal
from hooks.meta.objects import ObjectMeta, Raw

ATTEMPTS = 20
"""Of a write that the cloud refuses for the moment."""
TOO_EARLY = (Cause.NOT_READY, Cause.THROTTLED, Cause.BUSY)


class Made(NamedTuple):
    """A resource of the probe, and the object that it would have."""

    found: Found
    subject: Subject


class Workshop:
    """Every wait is endless: the caller sets one time limit for all."""

    def __init__(
        self, account: Account, findings: Findings, journal: Journal, file: Path, log: Callable[[str], None]
    ) -> None:
        self.account = account
        self.findings = findings
        self.journal = journal
        self._file = file
        self.log = log

    async def create(
        self, kind: str, name: str, spec: Mapping[str, Any], *needs: Made, body: Raw | None = None
    ) -> Made:
        return must(await self.try_create(kind, name, spec, *needs, body=body))

    async def try_create(
        self,
        of: str,
        name: str,
        spec: Mapping[str, Any],
        *needs: Made,
        secret: Mapping[str, bytes] | None = None,
        body: Raw | None = None,
        named: Mapping[str, Made] = MappingProxyType({}),
    ) -> Made | Failure:
        """Creates a resource and waits until it is ready. Each reference gets the first of `needs` that fits.

        `secret` has the values that an object takes from Secrets. `body` replaces that of the operator. `named` has
        resources for single references.
        """
        kind = self.account.catalog[of]
        objects = [
            _as_object(named.get(field.name, fits[0]).found, field.name)
            for field in kind.references
            if "." not in field.name and (field.at is not None or not field.many)
            if (fits := [one for one in needs if field.to is not None and str(one.found.kind) == field.to.kind])
        ]
        names = {one.field: [{"name": "x"}] if kind.by_name[one.field].many else {"name": "x"} for one in objects}
        references = References(kind.spec.model_validate({**names, **spec}), "", tuple(objects), (), ())
        subject = Subject(
            kind, ObjectMeta(name=name, uid=str(UUID(secrets.token_hex(16)))), references, created_by_us=True
        )
        path = kind.collection.at({key: value for one in needs for key, value in one.found.ids.items()})
        before = {row.id for row in must(await self.account.cloud.listing(path)).rows}
        self.log(f"creating {kind} {name}")
        user_data = {"userData": spec["userData"].encode()} if "userData" in spec else {}
        call = create_request(kind, subject.meta, references, path, secret or user_data)
        answer = await self._post(call._replace(body=body or call.body))
        if isinstance(answer, Failure):
            return answer
        if kind.collection.by_name:  # its ID follows from a date, in which the response and the list may differ
            found = await self._appeared(Found(kind, path, Live({})), name, before)
            if answer.id:
                self.findings.note("date-stable", "" if answer.id == found.live.id else f"another one for a {kind}")
            return Made(found, subject)
        self.findings.note("create-response", "" if answer.id else "no ID")
        found = await self._appeared(Found(kind, path, answer), name, before)
        return Made(await self.settled(found), subject)

    async def _post(self, call: Call) -> Live | Failure:
        assert call.body is not None
        answer = await self.send(call)
        if "metadata" not in call.body:
            return answer
        if isinstance(answer, Failure) and answer.cause is Cause.SEMANTIC and "Tag" in answer.text:
            self.findings.note("create-tags", "refused")
            metadata = {key: value for key, value in call.body["metadata"].items() if key != "tags"}
            return await self.send(call._replace(body={**call.body, "metadata": metadata}))
        if not isinstance(answer, Failure):
            self.findings.note("create-tags")
        return answer

    async def _appeared(self, found: Found, name: str, before: set[str]) -> Found:
        """Waits until the list has the resource and a GET finds it, and notes whether that took time."""
        clock, began = self.account.clock, self.account.clock.monotonic()
        waited = dict.fromkeys(("read-lag", "list-lag"), 0.0)
        states, renamed = [], found.kind.collection.cloud_names or found.kind.collection.tag_in_name
        while True:
            live = await self.account.read(found) if found.live.id else None
            rows = must(await self.account.cloud.listing(found.path)).rows
            row = next((one for one in rows if (renamed or one.name == name) and one.id not in before), None)
            states += [one.state for one in (live, row) if one is not None]
            if live is not None and row is not None:
                break
            if row is not None and not found.live.id:
                found = found._replace(live=row)
                continue
            await clock.sleep(POLL)
            late = ["list-lag"] * (row is None) + ["read-lag"] * (live is None and bool(found.live.id))
            waited |= dict.fromkeys(late, clock.monotonic() - began)
        for key, seconds in waited.items():
            self.findings.note(key, f"after {seconds:.0f} s" if seconds else "")
        if str(found.kind) == "CloudServer":
            early = states[0] == "Active" and "InCreation" in states
            self.findings.note("late-active", "Active, then InCreation" if early else "")
        return found._replace(live=row)

    async def settled(self, found: Found, wanted: Callable[[Live], bool] = lambda _: True, polls: int = -1) -> Found:
        """Waits until the resource is ready and as wanted. After `polls` ready reads, it is taken as it is."""
        while True:
            live = await self.account.read(found)
            state = classify_state(found.kind.states, live.state) if live else StateClass.GONE
            if live is None or state is StateClass.FAILED:
                raise Stop(f"{found} is {state.value}. {live.failure_reason if live else ''}".strip())
            if state is StateClass.READY:
                polls -= 1
                if wanted(live) or polls == 0:
                    return found._replace(live=live)
            await self.account.clock.sleep(POLL)

    async def send(self, call: Call) -> Live | Failure:
        """Repeats a write only if the cloud says that it is too early for it."""
        attempts = ATTEMPTS
        while True:
            if call.method == "POST":
                self.journal = self.journal.model_copy(update={"last_create": self.account.clock.now()})
                self.journal.save(self._file)
            answer = await self.account.cloud.write(call)
            attempts -= 1
            if not attempts or not isinstance(answer, Failure) or answer.cause not in TOO_EARLY:
                return answer
            await self.account.clock.sleep(answer.retry_after or POLL)

    async def put(self, made: Made, spec: Raw, field: str) -> Raw:
        """Returns the body of the operator's PUT for a changed spec."""
        kind, old = made.found.kind, made.subject.references
        assert old.spec is not None
        put = next(one for one in kind.changes if isinstance(one, Put))
        new = kind.spec.model_validate({**old.spec.model_dump(exclude_unset=True), **spec})
        live = (await self.settled(made.found)).live
        return put_body(made.subject._replace(references=old._replace(spec=new)), put, [field], live)

    async def send_put(self, made: Made, body: Raw, properties: Raw) -> Live | Failure:
        """Sends the body with other properties, as soon as the resource is ready. None removes one."""
        await self.settled(made.found)
        changed = {name: value for name, value in (body["properties"] | properties).items() if value is not None}
        return await self.send(Call("PUT", made.found.item, body | {"properties": changed}))

    async def change(self, made: Made, spec: Raw, field: str, shown: Callable[[Live], bool]) -> str:
        """Sends the PUT for a changed spec. Returns what went wrong, in words that a report may have."""
        return await self.outcome(made, await self.put(made, spec, field), shown)

    async def outcome(self, made: Made, body: Raw, shown: Callable[[Live], bool]) -> str:
        kind = made.found.kind
        answer = await self.send(Call("PUT", made.found.item, body))
        if isinstance(answer, Failure):
            self.log(answer.text)
            return f"HTTP {answer.status} for a {kind}"
        return "" if shown((await self.settled(made.found, shown, ATTEMPTS)).live) else f"no effect on a {kind}"

    async def attach(self, server: Made, field: str, other: Made) -> Live | Failure:
        found = await self.settled(server.found)
        action = next(one for one in found.kind.changes if isinstance(one, Action) and one.field == field)
        body = {action.add: [{"uri": other.found.item}], action.remove: []}
        return await self.send(Call("POST", f"{found.item}/{action.name}", body))

    async def delete(self, made: Made, **query: str) -> None:
        """Waits until the resource is gone, and notes how the cloud shows that."""
        found = await self.settled(made.found)
        self.log(f"deleting {found.kind} {found.live.name}")
        call = delete_request(found.kind, found.item)
        must(await self.send(call._replace(query={**call.query, **query})))
        while not await self.gone(found):
            await self.account.clock.sleep(POLL)
        self.findings.note("deleted-list", "" if await self.account.row(found) is None else "Deleted")
        reading = await self.account.cloud.item(found.path, found.live.id)
        self.findings.note("deleted-read", f"HTTP {reading.status}" if isinstance(reading, Failure) else "")

    async def gone(self, found: Found, states: tuple[str, ...] = ("deleted",)) -> bool:
        row = await self.account.row(found)
        return row is None or row.state.lower() in states


def _as_object(found: Found, field: str) -> OtherObject:
    kind = found.kind
    ids = {kind.parent_field(name).id_field: value for name, value in kind.collection.ids(found.path).items()}
    return OtherObject(kind, "", "", {"status": {**ids, "resourceID": found.live.id}}, field)

"""Gets a replaced resource out of the way when the cloud refuses the create of its replacement (protocol §16).

The least harmful means comes first: keep the old resource if the edit was reverted, rename it, and only then delete it.

A replaced resource is renamed if the refusal may be about the name. It is an obstacle if that name stays, or if only
replaced resources have the values in `Replace.unique`. An object waits for the replaced resources of other objects,
unless they wait in a circle (protocol §16.2).

Another refusal, an edit or a reference that is not ready restarts the time until an obstacle is deleted. A refusal that
names another member, such as the target, deletes nothing. Nor does any other, unless it is a conflict or its text
suggests a duplicate. After the DELETE, the create is repeated at least every minute.
"""

import re
from datetime import datetime, timedelta

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.delete_replaced import is_ours, temporary_name
from hooks.aruba.engine.act.outcome import Result, record_outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.observation import read_uri, state_of
from hooks.aruba.engine.observe.ownership.owners import check_no_rival, foreign_tag
from hooks.aruba.engine.observe.replacement.immutable_edits import create_only_digest, shown_values_digest
from hooks.aruba.engine.observe.replacement.obstacle import Obstacle, find_obstacle
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.model.annotations import OWNER_TAG, mark_created, restore_mark
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import mark_all_replaced
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Call
from hooks.aruba.needs import missing_members
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.times import format_time

DELETE_FIRST_AFTER = timedelta(minutes=2)
"""How long the cloud must call the create invalid, or a conflict, before the replaced resource is deleted first."""
DELETE_FIRST_IF_UNCLEAR_AFTER = timedelta(minutes=5)
"""The same for a refusal that names no field, which is also how the cloud says that something is not ready."""
_MENTIONS_NAME = re.compile(r"\bname\b", re.IGNORECASE)
_MENTIONS_DUPLICATE = re.compile(r"\b(name|port|already|duplicate|conflict|overlap)", re.IGNORECASE)


class RefusedReplacement:
    """The rest of a pass whose create was refused. Each write is fenced by the version after the previous write."""

    def __init__(self, assessment: Assessment, refusal: Failure, fence: Raw, ports: Ports) -> None:
        self._assessment, self._refusal, self._fence = assessment, refusal, fence
        self._ports = ports
        self._records = {old.id: old for old in assessment.previous.replaced}
        self._stored = self._annotation()

    async def handle(self) -> Result:
        """Returns the refusal, with what the operator does about it."""
        try:
            outcome = await self._clear_the_way()
        except RequestFailed:
            await self._store()
            raise
        await self._store()
        return outcome

    async def _clear_the_way(self) -> Result:
        assessment, refusal = self._assessment, self._refusal
        for old in assessment.pending_replaced:  # the series of refusals continues only if this one confirms it
            self._update(old.id, obstructs_since=None)
        own, grace_period = await self._read_own(), self._grace_period()
        if own is None or grace_period is None:
            return refusal
        ready = [live for live in own if self._is_in_effect(live)]
        wanted = create_only_digest(assessment)
        if same := next((live for live in ready if shown_values_digest(assessment, live) == wanted), None):
            return await self._keep(same)
        obstacle = await self._free_name(own, grace_period)
        obstacle = obstacle or await find_obstacle(assessment, own, self._ports)
        if self._blames_new_value():
            return refusal
        if obstacle is None:
            return self._name_missing_members(own)
        if obstacle.own is None or (self._records[obstacle.own.id.lower()].deleted_at and obstacle.own not in ready):
            return self._explain(f"{obstacle.text}, so the operator waits until it is deleted")
        if refusal.cause is not Cause.CONFLICT and not _MENTIONS_DUPLICATE.search(refusal.text):
            advice = (
                f"{obstacle.text}, but the cloud does not say that it is in the way. If it is, delete it in the cloud"
            )
            return refusal._replace(advice=advice)
        return await self._delete_when_due(obstacle.text, obstacle.own, grace_period)

    def _name_missing_members(self, own: list[Live]) -> Failure:
        """Adds to the refusal that a replaced resource may be its cause, if the cloud hides what would tell that."""
        for live in own:
            if missing := missing_members(self._assessment.kind, live):
                cause = f"The cloud does not show {' and '.join(missing)} of the replaced resource {live.id}"
                return self._refusal._replace(advice=f"{cause}. If that one is in the way, delete it in the cloud")
        return self._refusal

    def _grace_period(self) -> timedelta | None:
        """Returns how long this kind of refusal must last. None if another resource cannot be its cause."""
        refusal = self._refusal
        if refusal.status in (400, 409, 422) and refusal.cause in (Cause.SEMANTIC, Cause.CONFLICT):
            return DELETE_FIRST_AFTER
        return DELETE_FIRST_IF_UNCLEAR_AFTER if refusal.cause is Cause.NOT_READY and not refusal.fields else None

    def _blames_new_value(self) -> bool:
        """Whether the cloud names a member that need not be unique, so that it would refuse the request anyway."""
        kind = self._assessment.kind
        paths = (field.at.path for field in kind.fields if field.at and field.name not in kind.replace.unique)
        members = {"tag", "tags", "location", *(path.partition(".")[0].lower() for path in paths)}
        return any(word in members for field in self._refusal.fields for word in re.findall("[a-z]+", field.lower()))

    async def _read_own(self) -> list[Live] | None:
        """Returns the replaced resources that exist, and notes those that do not. None if a read fails.

        A resource inside a former owner is left out: it is not in the way, and the spec has not returned to it.
        """
        assessment, now, found = self._assessment, self._ports.clock.now(), []
        path = assessment.kind.collection.at(assessment.references.parent_ids(assessment.kind) or {})
        for old in (old for old in assessment.pending_replaced if old.collection.lower() == path.lower()):
            reading = await self._ports.cloud.get_resource(assessment.tenant, old.collection, old.id, now, proof=True)
            if isinstance(reading, Failure):
                return None
            state = StateClass.GONE if reading.live is None else state_of(assessment, reading.live)
            if state in (StateClass.DELETING, StateClass.GONE) and self._grace_period():
                self._update(old.id, deleted_at=old.deleted_at or now)
            if reading.live is not None and state is not StateClass.GONE and is_ours(assessment, old, reading.live):
                found.append(reading.live)
        return found

    def _is_in_effect(self, live: Live) -> bool:
        is_ready = state_of(self._assessment, live) is StateClass.READY
        return is_ready and not self._records[live.id.lower()].is_being_deleted(self._ports.clock.now())

    async def _keep(self, live: Live) -> Result:
        """Makes the replaced resource the object's own again, because the spec has returned to its values."""
        meta, old = self._assessment.parent.metadata, self._records.pop(live.id.lower())
        records = mark_created(meta, live.id) | restore_mark(meta, self._ports.clock.now(), old.collection)
        if tag := foreign_tag(self._assessment, live):  # it was created before a rename or a restore
            records[OWNER_TAG] = f"{tag} {meta.uid}"
        await self._store(records)
        return Stale(f"the replaced resource {live.id} matches the spec again")

    async def _free_name(self, own: list[Live], grace_period: timedelta) -> Obstacle | None:
        """Renames a replaced resource whose name may be in the way. The next create shows whether that has worked."""
        is_about_name = self._refusal.cause is Cause.CONFLICT or _MENTIONS_NAME.search(self._refusal.text)
        live = next((live for live in own if is_about_name and live.name == self._assessment.name), None)
        if live is None:
            return None
        text = f"The replaced resource {live.id} has the same name"
        if self._is_in_effect(live) and self._ports.clock.now() < self._obstructs_since(live) + grace_period:
            response = await self._rename(live)
            is_failure = isinstance(response, Failure)
            text += ", and the request to rename it has failed" if is_failure else ", so the operator has sent a rename"
        return Obstacle(text, live)

    async def _rename(self, live: Live) -> Live | Failure:
        assessment = self._assessment
        no_spec = assessment.references._replace(spec=None, objects=())  # the spec describes the new resource
        subject = requests.PutSubject(assessment.kind, assessment.parent.metadata, no_spec, created_by_us=False)
        body = requests.put_body(subject, next(c for c in assessment.kind.changes if isinstance(c, Put)), (), live)
        body["metadata"]["name"] = temporary_name(assessment, live.id)
        call = Call("PUT", self._records[live.id.lower()].path, body)
        return await self._ports.cloud.write(assessment.tenant, call)

    async def _delete_when_due(self, cause: str, live: Live, grace_period: timedelta) -> Result:
        """Deletes the obstacle after an unbroken series of such refusals, unless a dependency explains them."""
        now, old_id = self._ports.clock.now(), live.id.lower()
        since = self._obstructs_since(live)
        if now >= since + grace_period and not await self._are_references_ready():
            since = now
        self._update(old_id, obstructs_since=since)
        if now < since + grace_period:
            return self._explain(
                f"{cause}. If the cloud still refuses at {format_time(since + grace_period)}, the operator deletes "
                f"{live.id} first, and nothing is in effect until the new one is ready. To keep it, revert the edit"
            )
        if rival := await check_no_rival(self._assessment, live, self._ports.kube):
            return rival
        self._update(old_id, deleted_at=now)
        if not await self._store():
            return Stale("the object has changed")
        call = requests.delete_request(self._assessment.kind, self._records[old_id].path)
        response = await self._ports.cloud.write(self._assessment.tenant, call)
        if not isinstance(response, Failure):
            return self._explain(f"{cause}, so the operator has sent the request to delete {live.id} first")
        if not response.sent:
            self._update(old_id, deleted_at=None)
        return self._explain(f"{cause}, and the request to delete {live.id} first has failed: {response.text}")

    def _obstructs_since(self, live: Live) -> datetime:
        """Returns the start of the series. An edit starts a new one, because it also resets `refusedSince`."""
        assessment = self._assessment
        recorded = next(old.obstructs_since for old in assessment.pending_replaced if old.id == live.id.lower())
        refused = None if assessment.edited else assessment.previous.refused_since
        return max(recorded, refused) if recorded and refused else self._ports.clock.now()

    async def _are_references_ready(self) -> bool:
        """Whether the cloud shows all referenced resources as ready. A busy one may cause any kind of refusal."""
        now = self._ports.clock.now()
        for reference in self._assessment.references.objects:
            live = await read_uri(self._assessment, reference_uri(reference), now, self._ports.cloud, proof=True)
            if not isinstance(live, Live) or classify_state(reference.kind.states, live.state) is not StateClass.READY:
                return False
        return True

    def _explain(self, advice: str) -> Failure:
        return self._refusal._replace(cause=Cause.IN_USE, advice=advice)

    def _update(self, old_id: str, **times: datetime | None) -> None:
        self._records[old_id] = self._records[old_id]._replace(**times)  # type: ignore[arg-type]  # only its times

    def _annotation(self) -> dict[str, str | None]:
        return mark_all_replaced(self._assessment.parent.metadata, self._records.values())

    async def _store(self, more: dict[str, str | None] | None = None) -> bool:
        """Writes the records if they have changed. Returns whether the object has them."""
        annotation = self._annotation()
        if annotation == self._stored:
            return True
        self._stored = annotation
        patched = await record_outcome(self._assessment, self._ports, annotation | (more or {}), self._fence)
        self._fence = patched or self._fence
        return patched is not None

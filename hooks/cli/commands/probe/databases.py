"""What `--managed` does with a DBaaS, and with the databases, users and grants in it."""

from __future__ import annotations

import secrets
from base64 import b64encode
from datetime import datetime
from typing import Any, NamedTuple

from hooks.aruba.cloud.errors import HIDDEN_TITLE
from hooks.aruba.engine.act.requests import delete_request
from hooks.aruba.engine.observe.differences.edits import as_text, shown_value
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import set_at
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.wire import Call
from hooks.cli.commands.probe.data_loss import check_kept
from hooks.cli.commands.probe.errors import ProbeError
from hooks.cli.commands.probe.session import (
    MAX_ATTEMPTS,
    CreatedResource,
    ProbeSession,
    ResourceFailedError,
    rejection_of,
)
from hooks.cli.commands.probe.trials import TrialNetwork
from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_time

PROBE_NAME = "probe"
DBAAS_SPEC = {"engine": "mysql-8.0", "flavorName": "DBO1A2", "autoscaling": {"freeGB": 2, "stepGB": 5}}
LARGER_FLAVOR = "DBO1A4"
USER_TIMEOUT = 1800.0
"""Seconds for which the probe repeats the create of the first user."""
USER_POLL = 30.0
PASSWORD_LENGTHS = (16, 18, 20, 22, 24, 32)
MAX_CLOCK_SKEW = 300.0
"""Seconds by which this machine's clock may be wrong. Time zones are at least 15 minutes apart."""


class DatabaseLogin(NamedTuple):
    user: CreatedResource
    in_base64: bool

    def body(self, password: str) -> Raw:
        return {"password": b64encode(password.encode()).decode() if self.in_base64 else password}


async def probe_dbaas(session: ProbeSession, net: TrialNetwork) -> CreatedResource:
    """Creates, probes and returns a DBaaS. No rule lets anybody in, also while it has a public address."""
    dbaas = await session.create("DBaaS", "probe-dbaas", DBAAS_SPEC, *net)
    login = await create_user(session, dbaas, net.project)
    await _probe_passwords(session, login)
    start = session.account.clock.now()
    database = await session.create("DBaaSDatabase", PROBE_NAME, {"name": PROBE_NAME}, dbaas, net.project)
    _record_time_zone(session, database.found.live, start)
    await _probe_names(session, database)
    grant = await session.create("DBaaSGrant", PROBE_NAME, {}, database, login.user, dbaas, net.project)
    try:
        await session.retag(dbaas)
    except ResourceFailedError:
        session.findings.record("put-harmless", "the DBaaS has failed")
        raise
    await check_kept(session, "put-harmless", "the PUT", dbaas.found, database.found, login.user.found, grant.found)
    await _probe_updates(session, dbaas)
    await _probe_edits(session, dbaas, net.project)
    return dbaas._replace(found=await session.wait_ready(dbaas.found))


async def probe_deletion(session: ProbeSession, dbaas: CreatedResource) -> None:
    """Tries to delete the database while it has a grant."""
    kind = session.account.catalog["DBaaSDatabase"]
    path = f"{kind.collection.at(dbaas.found.ids)}/{PROBE_NAME}"
    result = await session.account.cloud.write(delete_request(kind, path))
    if not (isinstance(result, Failure) and result.cause is Cause.GONE):  # a PUT may have deleted the database
        session.findings.record("grants-hold", "" if rejection_of(result) else "deleted")


def _new_password() -> str:
    """Returns 15 characters whose base64 has only letters, so that a cloud that does not decode them refuses them."""
    while True:
        password = f"{secrets.token_hex(6)[:11]}aA1!"
        if b64encode(password.encode()).isalpha():
            return password


async def create_user(session: ProbeSession, dbaas: CreatedResource, project: CreatedResource) -> DatabaseLogin:
    """Creates the user. A refusal means that it is too early, or that the encoding is wrong."""
    clock, start = session.account.clock, session.account.clock.monotonic()
    path = session.account.catalog["DBaaSUser"].collection.at(dbaas.found.ids)
    while True:
        waited = clock.monotonic() - start
        # This comes first: if the DBaaS gets ready between the two, the form that the operator uses must win.
        plain_user = await session.send(Call("POST", path, {"username": "plain", "password": _new_password()}))
        secret = {"password": _new_password().encode()}
        spec = {"username": PROBE_NAME}
        user = await session.try_create("DBaaSUser", PROBE_NAME, spec, dbaas, project, secret=secret)
        if not rejection_of(user) or not rejection_of(plain_user):
            break
        if waited > USER_TIMEOUT and isinstance(user, Failure):
            session.findings.record("users-lag", "no user was accepted")
            raise ProbeError(user.text)
        await clock.sleep(USER_POLL)
    session.findings.record("users-lag", f"after {waited:.0f} s" if waited >= USER_POLL else "")
    session.findings.record("password-form", "only as plain text" if isinstance(user, Failure) else "")
    if not isinstance(user, Failure):
        return DatabaseLogin(user, in_base64=True)
    plain_body = {"username": PROBE_NAME, "password": _new_password()}
    return DatabaseLogin(
        await session.create("DBaaSUser", PROBE_NAME, {"username": PROBE_NAME}, dbaas, project, body=plain_body), False
    )


async def _probe_passwords(session: ProbeSession, login: DatabaseLogin) -> None:
    found, record = login.user.found, session.findings.record
    result = await session.send(Call("PUT", f"{found.item_path}/password", login.body(_new_password())))
    if isinstance(result, Failure) and result.status not in range(400, 500):
        raise ProbeError(result.text)
    record("password-call", f"HTTP {result.status}" if isinstance(result, Failure) else "")
    await _probe_password_rules(session, login)
    weak = f"{secrets.randbelow(10**6):06}"
    result = await session.send(Call("POST", found.path, {"username": "weak", **login.body(weak)}))
    if isinstance(result, Failure) and rejection_of(result):
        record("password-quoted", "quoted" if result.title == HIDDEN_TITLE else "")


async def _probe_password_rules(session: ProbeSession, login: DatabaseLogin) -> None:
    """Finds the longest of some lengths that the cloud accepts, and whether a password needs a symbol."""

    async def is_accepted(username: str, password: str) -> bool:
        body = {"username": username, **login.body(password)}
        return not rejection_of(await session.send(Call("POST", login.user.found.path, body)))

    lengths = [
        size for size in PASSWORD_LENGTHS if await is_accepted(f"long{size}", f"aA1!{secrets.token_hex(16)}"[:size])
    ]
    longest = f"at most {max(lengths)} of the tried lengths" if lengths else "16 characters are refused"
    tried = ", ".join(map(str, PASSWORD_LENGTHS))
    session.log(f"of passwords with {tried} characters, the cloud accepts {lengths or 'none'}")
    session.findings.record("password-length", "" if 16 in lengths and 24 not in lengths else longest)
    accepted = await is_accepted("nosign", f"aA1{secrets.token_hex(6)}")
    session.findings.record("password-sign", "accepted" if accepted else "")


def _record_time_zone(session: ProbeSession, live: Live, start: datetime) -> None:
    """Records whether the creation date is in UTC. A date without a zone counts as UTC, as for the operator."""
    if (created := parse_time(live.get("creationDate"))) is not None:
        offset = (created - min(max(created, start), session.account.clock.now())).total_seconds()
        session.findings.record("date-zone", f"{offset / 3600:+.1f} hours" if abs(offset) > MAX_CLOCK_SKEW else "")


async def _probe_names(session: ProbeSession, database: CreatedResource) -> None:
    path, record = database.found.path, session.findings.record
    same_name = rejection_of(await session.send(Call("POST", path, {"name": PROBE_NAME})))
    record("second-create", "" if same_name == "HTTP 400" else same_name or "accepted")
    record("hyphens", "" if rejection_of(await session.send(Call("POST", path, {"name": "pro-be"}))) else "accepted")
    upper_case = rejection_of(await session.send(Call("POST", path, {"name": PROBE_NAME.upper()})))
    if upper_case or same_name:  # a cloud that accepts every second create says nothing with this one
        record("name-case", upper_case)


async def _probe_updates(session: ProbeSession, dbaas: CreatedResource) -> None:
    """Repeats the operator's PUT, and then sends bodies that the operator avoids."""
    record = session.findings.record
    body = await session.build_put(dbaas, {}, "tags")
    record("same-size", rejection_of(await session.send_put(dbaas, body, {})))
    record("put-size", "" if rejection_of(await session.send_put(dbaas, body, {"storage": None})) else "accepted")
    if not rejection_of(await session.send_put(dbaas, body, {"autoscaling": None})):
        live = dbaas.found.kind.translated((await session.wait_ready(dbaas.found)).live)
        if (enabled := live.get("autoscaling.enabled")) is not None:
            record("put-omits", "" if enabled else "autoscaling is off")


async def _probe_edits(session: ProbeSession, dbaas: CreatedResource, project: CreatedResource) -> None:
    """Changes the flavor, the public address and the billing period, and undoes each change that works.

    The billing period is last, so that a month is billed only for the smallest flavor.
    """
    address = await session.create("ElasticIP", "probe-dbaas-address", {}, project)
    edits = (
        ("dbaas-flavor", "flavorName", LARGER_FLAVOR, DBAAS_SPEC["flavorName"]),
        ("dbaas-address", "elasticIPReference", address.found.item_path, None),
        ("dbaas-billing", "billingPeriod", "Month", "Hour"),
    )
    for key, name, new, old in edits:
        if await _try_edit(session, key, dbaas, name, new, "the change"):
            await _try_edit(session, key, dbaas, name, old, "the change back")


async def _try_edit(session: ProbeSession, key: str, dbaas: CreatedResource, name: str, value: Any, label: str) -> bool:
    """Sends the operator's PUT with another value of one field. Returns whether the cloud may have applied it."""
    kind = dbaas.found.kind
    field = kind.by_name[name]
    assert field.at is not None
    body = await session.build_put(dbaas, {}, "tags")
    items = [value] if value else []
    set_at(body["properties"], field.at.path, items if field.in_list else value)
    result = await session.send_put(dbaas, body, {})
    if isinstance(result, Failure):
        session.findings.record(key, f"{label} is refused with HTTP {result.status}")
        return False
    wanted = as_text(last_segment(value) if field.to else value)

    def read(live: Live) -> str | None:
        return shown_value(kind, field, live)

    found = await session.wait_ready(dbaas.found, lambda live: read(live) in (None, wanted), MAX_ATTEMPTS)
    if read(found.live) is None:
        session.findings.note(key, f"{label} is accepted, but the DBaaS does not show the value")
        return True
    is_applied = read(found.live) == wanted
    session.findings.record(key, "" if is_applied else f"{label} is ignored")
    return is_applied

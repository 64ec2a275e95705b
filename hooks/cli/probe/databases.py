"""What `--managed` does with a DBaaS, and with the databases, users and grants in it."""

from __future__ import annotations

import secrets
from base64 import b64encode
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.engine.act.requests import delete_request
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from hooks.cli.probe.account import Stop
from hooks.cli.probe.trials import Network, refusal, retag
from hooks.cli.probe.workshop import Made, Workshop
from hooks.meta.objects import Raw
from hooks.meta.times import parse_time

NAME = "probe"
SERVICE = {"engine": "mysql-8.0", "flavorName": "DBO1A2", "autoscaling": {"freeGB": 2, "stepGB": 5}}
LARGER = "DBO1A4"
USER_WITHIN = 1800.0
"""Seconds for which the probe repeats the create of the first user."""
USER_POLL = 30.0
LENGTHS = (16, 18, 20, 22, 24, 32)
CLOCKS_DIFFER = 300.0
"""Seconds by which this machine's clock may be wrong. Time zones are at least 15 minutes apart."""


class Login(NamedTuple):
    user: Made
    in_base64: bool

    def body(self, password: str) -> Raw:
        return {"password": b64encode(password.encode()).decode() if self.in_base64 else password}


async def service(shop: Workshop, net: Network) -> Made:
    """Returns the DBaaS. It has no public address, and no rule lets anybody in."""
    made = await shop.create("DBaaS", "probe-dbaas", SERVICE, *net)
    login = await _login(shop, made, net.project)
    await _passwords(shop, login)
    began = shop.account.clock.now()
    database = await shop.create("DBaaSDatabase", NAME, {"name": NAME}, made, net.project)
    _note_clock(shop, database.found.live, began)
    await _names(shop, database)
    await shop.create("DBaaSGrant", NAME, {}, database, login.user, made, net.project)
    return await _changes(shop, made)


async def take_apart(shop: Workshop, made: Made) -> None:
    """Tries to delete the database while it has a grant."""
    kind = shop.account.catalog["DBaaSDatabase"]
    answer = await shop.account.cloud.write(delete_request(kind, f"{kind.collection.at(made.found.ids)}/{NAME}"))
    shop.findings.note("grants-hold", "" if refusal(answer) else "deleted")


def _password() -> str:
    """Returns 15 characters whose base64 has only letters, so that a cloud that does not decode them refuses them."""
    while True:
        password = f"{secrets.token_hex(6)[:11]}aA1!"
        if b64encode(password.encode()).isalpha():
            return password


async def _login(shop: Workshop, made: Made, project: Made) -> Login:
    """Creates the user. A refusal means that it is too early, or that the encoding is wrong."""
    clock, began = shop.account.clock, shop.account.clock.monotonic()
    path = shop.account.catalog["DBaaSUser"].collection.at(made.found.ids)
    while True:
        waited = clock.monotonic() - began
        # This comes first: if the DBaaS gets ready between the two, the form that the operator uses must win.
        plain = await shop.send(Call("POST", path, {"username": "plain", "password": _password()}))
        secret = {"password": _password().encode()}
        user = await shop.try_create("DBaaSUser", NAME, {"username": NAME}, made, project, secret=secret)
        if not refusal(user) or not refusal(plain):
            break
        if waited > USER_WITHIN and isinstance(user, Failure):
            shop.findings.note("users-lag", "no user was accepted")
            raise Stop(user.text)
        await clock.sleep(USER_POLL)
    shop.findings.note("users-lag", f"after {waited:.0f} s" if waited >= USER_POLL else "")
    shop.findings.note("password-form", "only as plain text" if isinstance(user, Failure) else "")
    if not isinstance(user, Failure):
        return Login(user, in_base64=True)
    as_it_is = {"username": NAME, "password": _password()}
    return Login(await shop.create("DBaaSUser", NAME, {"username": NAME}, made, project, body=as_it_is), False)


async def _passwords(shop: Workshop, login: Login) -> None:
    found, note = login.user.found, shop.findings.note
    answer = await shop.send(Call("PUT", f"{found.item}/password", login.body(_password())))
    if isinstance(answer, Failure) and answer.status not in range(400, 500):
        raise Stop(answer.text)
    note("password-call", f"HTTP {answer.status}" if isinstance(answer, Failure) else "")
    await _password_rules(shop, login)
    weak = f"{secrets.randbelow(10**6):06}"
    body = login.body(weak)
    answer = await shop.send(Call("POST", found.path, {"username": "weak", **body}))
    if isinstance(answer, Failure) and refusal(answer):
        told = f"{answer.text} {answer.detail}".replace(answer.trace, "")
        note("password-quoted", "quoted" if weak in told or body["password"] in told else "")


async def _password_rules(shop: Workshop, login: Login) -> None:
    """Finds the longest of some lengths that the cloud accepts, and whether a password needs a sign."""

    async def accepted(username: str, password: str) -> bool:
        body = {"username": username, **login.body(password)}
        return not refusal(await shop.send(Call("POST", login.user.found.path, body)))

    lengths = [length for length in LENGTHS if await accepted(f"long{length}", f"aA1!{secrets.token_hex(16)}"[:length])]
    longest = f"at most {max(lengths)} of the tried lengths" if lengths else "16 characters are refused"
    shop.log(f"of passwords with {', '.join(map(str, LENGTHS))} characters, the cloud accepts {lengths or 'none'}")
    shop.findings.note("password-length", "" if 16 in lengths and 24 not in lengths else longest)
    shop.findings.note("password-sign", "accepted" if await accepted("nosign", f"aA1{secrets.token_hex(6)}") else "")


def _note_clock(shop: Workshop, live: Live, began: datetime) -> None:
    """A date without a zone counts as UTC, as it does for the operator."""
    if (created := parse_time(live.get("creationDate"))) is not None:
        wrong = (created - min(max(created, began), shop.account.clock.now())).total_seconds()
        shop.findings.note("date-zone", f"{wrong / 3600:+.1f} hours" if abs(wrong) > CLOCKS_DIFFER else "")


async def _names(shop: Workshop, database: Made) -> None:
    path, note = database.found.path, shop.findings.note
    again = refusal(await shop.send(Call("POST", path, {"name": NAME})))
    note("second-create", "" if again == "HTTP 400" else again or "accepted")
    note("hyphens", "" if refusal(await shop.send(Call("POST", path, {"name": "pro-be"}))) else "accepted")
    other = refusal(await shop.send(Call("POST", path, {"name": NAME.upper()})))
    if other or again:  # a cloud that accepts every second create says nothing with this one
        note("name-case", other)


async def _changes(shop: Workshop, made: Made) -> Made:
    """Sends the operator's PUT, and then bodies that the operator avoids."""
    note = shop.findings.note
    await retag(shop, made)
    usual = await shop.put(made, {}, "tags")
    note("same-size", refusal(await shop.send_put(made, usual, {})))
    note("put-size", "" if refusal(await shop.send_put(made, usual, {"storage": None})) else "accepted")
    if not refusal(await shop.send_put(made, usual, {"autoscaling": None})):
        live = made.found.kind.translated((await shop.settled(made.found)).live)
        note("put-omits", "" if live.get("autoscaling.enabled") else "autoscaling is off")
    refused = refusal(await shop.send_put(made, usual, {"flavor": {"name": LARGER}}))
    found = await shop.settled(made.found)
    note("flavor-fixed", "" if refused else "works" if found.live.get("flavor.name") == LARGER else "ignored")
    return made._replace(found=found)

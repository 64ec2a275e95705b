"""Edits of a chart's templates that must keep what earlier versions have created: its passwords and its PVCs."""

from __future__ import annotations

from base64 import b64decode

from hooks.common.clock import Random
from tests.properties.component_campaign.transitions.harness import TransitionHarness
from tests.properties.component_campaign.transitions.source import NAMESPACE, PVC, Logins
from tests.support.component.app import advised_confirmation

ACCOUNTS = ("admin", "reader", "writer")


async def edit_logins(harness: TransitionHarness, rng: Random) -> None:
    """Adds, removes and reorders accounts. The upgrade may stop, but no password may change or serve two accounts."""

    def draw_accounts() -> tuple[str, ...]:
        return tuple(rng.sample(ACCOUNTS, rng.randint(1, len(ACCOUNTS))))

    first = Logins(draw_accounts(), is_hashed=rng.random() < 0.3, is_looked_up=rng.random() < 0.5)
    await _publish_logins(harness, first)
    await harness.expect(harness.is_ready, "the Component becomes Ready")
    before = await _read_passwords(harness)
    label = rng.choice((first.label, "password = "))
    await _publish_logins(harness, first._replace(accounts=draw_accounts(), label=label))

    def has_stopped() -> bool:
        return "new-passwords:" in advised_confirmation(harness.component()["status"])

    await harness.expect(lambda: harness.is_ready() or has_stopped(), "the upgrade ends or asks for a confirmation")
    for account, password in (after := await _read_passwords(harness)).items():
        if before.get(account, password) != password:
            harness.observer.problems.append(f"the password of {account} has changed")
        if any(other != account and same == password for other, same in (*before.items(), *after.items())):
            harness.observer.problems.append(f"{account} has the password of another account")
    await _publish_logins(harness, None)
    await harness.expect(harness.is_ready, "the Component becomes Ready")


async def turn_into_hook(harness: TransitionHarness, rng: Random) -> None:
    """Makes a PVC a Helm hook, and then an ordinary object again. The observer notices if it is deleted."""
    volumes = harness.version.volumes
    if claims := [
        volume for volume in volumes.values() if volume.kind == PVC and not (volume.hidden_by or volume.moved)
    ]:
        volume = rng.choice(claims)
        for is_hook in (True, False):
            harness.log(f"{volume.name} is {'a' if is_hook else 'no'} hook")
            await harness.publish(volumes | {volume.name: volume._replace(is_hook=is_hook)})
            await harness.expect(harness.is_ready, "the Component becomes Ready")


async def _publish_logins(harness: TransitionHarness, logins: Logins | None) -> None:
    harness.log(f"the chart has {logins or 'no logins'}")
    await harness.publish(harness.version.volumes, logins=logins)


async def _read_passwords(harness: TransitionHarness) -> dict[str, str]:
    response = await harness.cluster.client.get(f"/api/v1/namespaces/{NAMESPACE}/secrets/logins")
    lines = {account: b64decode(text).decode() for account, text in response.json()["data"].items()}
    return {account: line.rpartition("=")[2].strip() for account, line in lines.items()}

"""Tests that Components continue from the status of commit 166ccbf, which ran Helm hooks as ordinary waves.

`RECORDING` has the objects that this commit left in local mode in several states. Their Blueprint has the chart.
The fixture `runs` records the Jobs that start, and in `killed` those that are deleted while they run.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.component.charts.older_release import fingerprints, recorded_objects, restore_objects
from tests.support.component.app import AppUser

UPGRADE_HOOKS = ["moved", "migrate", "notify"]
"""The Jobs that the recorded chart runs in an upgrade."""
HOOK_OBJECTS = (("Secret", "key"), ("PersistentVolumeClaim", "data"))  # Helm hooks that outlast the Component


async def unblock(user: AppUser, state: str) -> None:
    """Removes the suspension or the failure that the recorded Component waits for."""
    if state.startswith(("suspended", "waiting")):
        await user.patch("Component", "app" if state == "suspended" else "base", {"spec": {"suspend": False}})
    if state.startswith("failed"):
        await user.until_status("Error", "hook Job default/migrate failed")
        await user.patch("Component", "app", {"spec": {"values": {"migrate": None}}})


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    ("state", "due"),  # the recorded state, and the Jobs that still have to run
    [
        ("installed", []),
        ("upgraded", []),
        ("suspended", []),
        ("waiting", []),  # for its dependency `base`, which is suspended
        ("waiting-to-upgrade", UPGRADE_HOOKS),
        ("pre-install", ["plain", "notify"]),  # recorded while a hook of this event was running
        ("post-install", []),
        ("pre-upgrade", ["notify"]),
        ("post-upgrade", []),
        ("failed-install", ["init", "migrate", "plain", "notify"]),
        ("failed-twice", ["init", "migrate", "plain", "notify"]),  # the install has also failed in revision 2
        ("failed-upgrade", UPGRADE_HOOKS),
    ],
)
async def test_only_due_hooks_run_and_the_next_operations_are_right(user, runs, state, due) -> None:
    objects = recorded_objects(state)
    has_pods = any(item["kind"] == "Deployment" for _, item in objects)
    pods_may_restart = not has_pods or state in ("waiting-to-upgrade", "pre-upgrade", "failed-upgrade")
    kept = [*HOOK_OBJECTS, *([("Secret", "db")] if has_pods else [])]
    restore_objects(runs, objects)
    unchanged = kept if pods_may_restart else [*kept, ("Deployment", "web")]
    before = await fingerprints(user, *unchanged)
    await asyncio.sleep(30)
    assert await fingerprints(user, *unchanged) == before
    await unblock(user, state)
    await user.until_status("Ready", within=200)
    await asyncio.sleep(30)
    assert (runs.take_started(), runs.killed) == (due, [])  # the Jobs started since the last call
    assert await user.get("Job", "init") is await user.get("Job", "notify") is None
    if "init" in due:  # the installation has begun again, which may replace the Secret `key`
        before[0] = (await fingerprints(user, unchanged[0]))[0]
    assert await fingerprints(user, *unchanged) == before
    assert await user.get("ConfigMap", "patched")  # an object of the recorded chart

    revision = (await user.status())["revision"]
    await user.patch("Component", "app", {"spec": {"values": {"n": 9}}})
    await user.until_ready(revision + 1, within=200)
    assert runs.take_started() == UPGRADE_HOOKS
    assert await fingerprints(user, *kept) == before[: len(kept)]

    await user.remove()
    assert await fingerprints(user, *HOOK_OBJECTS) == before[: len(HOOK_OBJECTS)]
    assert await user.get("Deployment", "web") is await user.get("Secret", "db") is None


async def test_an_edit_during_the_suspension_is_an_upgrade(user, runs) -> None:
    restore_objects(runs, recorded_objects("suspended"))
    await user.patch("Component", "app", {"spec": {"suspend": False, "values": {"n": 9}}})
    await user.until_ready(revision=4, within=200)  # the recording is at revision 3
    assert runs.take_started() == UPGRADE_HOOKS


@pytest.mark.parametrize("state", ["deleting", "suspended"])
async def test_a_recorded_component_is_deleted_without_running_hooks(user, runs, state) -> None:
    restore_objects(runs, recorded_objects(state))
    if state == "deleting":
        await user.patch("Deployment", "web", {"metadata": {"finalizers": None}})  # a finalizer delays the deletion
    else:
        await user.until_live("Lease", f"component-{(await user.live('Component', 'app'))['metadata']['uid']}")
        await user.delete("Component", "app")
    await user.until_gone("Component", "app")
    assert runs.take_started() == []
    assert await user.get("Deployment", "web") is await user.get("Secret", "db") is None
    assert state == "deleting" or await fingerprints(user, *HOOK_OBJECTS)  # fails if one of them is missing

"""A refusal by an access policy reaches the user whole, ends with the grant, and leaves no half change.

The simulated API server has no admission policies, so the refusal is injected. tests/e2e has the real policies.
"""

from __future__ import annotations

import asyncio

import pytest
import yaml
from starlette.responses import JSONResponse

from hooks.component.manifests.access import ACCESS_POLICY
from tests.support.component.commands import Commands, fake_host
from tests.support.component.faults import refuse
from tests.support.component.rollbacks import claim
from tests.support.component.user import blueprint, component, config_map
from tests.support.faults import KUBE, inject, matching, respond_with

GRANT = f'echo \'{{"name":"{"a" * 1000}"}}\' | kubectl -n net apply -f - && kubectl create rolebinding b --user=ci'
REFUSAL = (
    f"\"a\" is forbidden: ValidatingAdmissionPolicy '{ACCESS_POLICY}' with binding '{ACCESS_POLICY}' denied request: "
    f"ci may not use an immutable object. To share it, its owner can run: {GRANT}"
)


def refuse_writes_of(cluster, name):
    """Refuses to create any Component and to change this one, but not its status."""
    creates, changes = matching("POST", "/components$"), matching("PATCH", f"/components/{name}$")
    response = JSONResponse({"kind": "Status", "message": REFUSAL}, 403)
    return inject(cluster.net, KUBE, respond_with(response), lambda scope: creates(scope) or changes(scope))


@pytest.mark.core
async def test_a_component_shows_one_whole_command_and_continues_soon_after_the_grant(cluster, user) -> None:
    names = "abcde"
    await user.install(*map(config_map, names))
    refusal = refuse(cluster, "PATCH", "/configmaps", 403, REFUSAL)
    await user.set_manifests(*(config_map(name, text="new") for name in names))
    message = await user.until_status("Error", f"its owner can run `{GRANT}`")
    assert (message.count("echo"), message.count("needs a permission too")) == (1, 4)
    assert "change the manifest" not in message
    assert f"`{GRANT}`" in (await Commands(user).run("component why app")).stdout

    await asyncio.sleep(650)  # the pause after any other error is now five minutes
    refusal.remove()
    await user.until_state("Ready", "app", within=60)


@pytest.mark.quick
async def test_a_plan_keeps_the_command_on_one_line(cluster, user, tmp_path) -> None:
    file = tmp_path / "app.yaml"
    file.write_text(yaml.safe_dump_all([blueprint("app", config_map("a")), component("app")]))
    for method in ("POST", "PATCH"):
        refuse(cluster, method, "/configmaps", 403, REFUSAL, host=KUBE)
    assert f"`{GRANT}`" in await Commands(user, fake_host())(f"component plan -f {file}", code=1)


@pytest.mark.quick
@pytest.mark.parametrize("command", ["reconcile", "suspend", "rollback"])
async def test_a_command_passes_the_refusal_on(cluster, user, command) -> None:
    await user.install(config_map("a"), rollback={"history": 2})
    await user.set_manifests(config_map("b"))
    await user.until_ready(revision=2)
    refuse_writes_of(cluster, "app")
    result = await Commands(user).run(f"component {command} app")
    assert result.code == 1
    assert f"`{GRANT}`" in result.stderr


@pytest.mark.quick
async def test_confirm_answers_for_no_component_if_it_may_not_answer_for_all(cluster, user) -> None:
    for name in ("app", "other"):
        await user.apply(blueprint(name, config_map(name), claim(name)), component(name))
        await user.until_live("PersistentVolumeClaim", name)
        await user.apply(blueprint(name, config_map(name)))
        await user.until_live("Component", name, lambda live: live["status"].get("unconfirmed"))
    refuse_writes_of(cluster, "other")
    result = await Commands(user).run("component confirm app other --yes")
    assert f"`{GRANT}`" in result.stderr
    assert not (await user.live("Component", "app"))["metadata"].get("annotations")

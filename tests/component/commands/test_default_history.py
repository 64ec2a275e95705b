"""The commands work with the history that a Component keeps in its release Secret, without `spec.rollback`."""

from copy import deepcopy

import pytest
import yaml

from hooks.cli.commands.doctor.downgrade import _schema, check_downgrade
from hooks.cli.connection.cluster import CommandClient
from tests.support.component.commands import Commands, fake_host
from tests.support.component.rollbacks import config_map_text, request_rollback, roll_back
from tests.support.component.user import component, config_map
from tests.support.pages import REPO_ROOT

pytestmark = pytest.mark.quick


async def install_two_versions(user, **spec):
    for number in (1, 2):
        await user.install(config_map("a", text=f"v{number}"), as_revision=number, **spec)
    return Commands(user, fake_host())


async def test_a_rollback_needs_no_preparation_and_survives_undelete_without_a_write_to_secrets(user):
    kubectl = await install_two_versions(user)
    assert "changed: ConfigMap/a" in await kubectl("component history app")
    await user.apply(component("user", dependencies=[{"name": "app"}]))
    await user.delete("Component", "app")
    await user.until_status("DeletionPending")
    kubectl.read_only = ("/secrets",)
    await kubectl("component undelete app")
    await user.until_status("Ready")
    assert "Rolled back to revision 1" in await kubectl("component rollback app")
    assert await config_map_text(user) == "v1"


@pytest.mark.parametrize(("spec", "has_caveat"), [({}, False), ({"rollback": {"history": 2}}, True)])
async def test_without_access_to_secrets_only_a_requested_history_gives_a_caveat(user, spec, has_caveat):
    await user.install(config_map("a"), **spec)
    kubectl = Commands(user)
    kubectl.forbidden = ("/secrets",)
    assert ("removed a field is unknown" in await kubectl("component why app")) is has_caveat
    assert "unknown" not in await kubectl("component tree")


async def downgrade_findings(user, *, is_older_format=True):
    crd = yaml.safe_load((REPO_ROOT / "component-operator/crds/components.yaml").read_text())
    older = deepcopy(crd)
    if is_older_format:
        del _schema(older, "status")["properties"]["release"]["properties"]["revision"]
    return " ".join(
        [str(item) async for item in check_downgrade(CommandClient(user.client, user.clock), [crd], [older])]
    )


async def test_doctor_reports_a_rollback_that_the_older_version_cannot_read(user):
    problem = "is rolled back to revision 1, which the older version cannot read"
    await install_two_versions(user)
    assert (await downgrade_findings(user)).startswith("ok")
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.until_status("Pending/Suspended")
    await request_rollback(user, "1")
    assert problem in await downgrade_findings(user)
    await user.patch("Component", "app", {"spec": {"suspend": False}})
    await user.until_status("Pending/RolledBack")
    assert problem in await downgrade_findings(user)
    assert (await downgrade_findings(user, is_older_format=False)).startswith("ok")
    await user.set_manifests(config_map("a", text="v1"))
    await user.until_status("Ready")
    assert (await downgrade_findings(user)).startswith("ok")


async def test_doctor_accepts_a_rollback_to_a_revision_with_a_secret_of_its_own(user):
    await install_two_versions(user, rollback={"history": 2})
    await roll_back(user)
    assert (await downgrade_findings(user)).startswith("ok")

"""The release gate with the real field managers, RBAC and admission policy."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from hooks.component.model.names import APPROVE
from tests.e2e.access_table import APPROVER_ROLE
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.install_environment import AdminShell
from tests.support.component.app import AppUser, manifest
from tests.support.component.commands import Commands, fake_host
from tests.support.component.gates import APPROVAL
from tests.support.component.rollbacks import config_map_text
from tests.support.component.upgrades import claim_spec
from tests.support.component.user import User, blueprint, component, config_map, secret, whole_message

pytestmark = pytest.mark.real_time

CLOSED = {"windows": [{"schedule": "0 0 29 2 *", "duration": "1m"}]}
VOLUME = manifest("PersistentVolumeClaim", "data", spec=claim_spec())
PASSWORD = yaml.safe_dump(secret("login", password="a-password"))
SET_UP = """
kubectl create serviceaccount shop
kubectl create rolebinding shop --clusterrole=edit --serviceaccount=default:shop
kubectl apply -f approver.yaml
kubectl create rolebinding approvers --role=approver --group=approvers
kubectl create rolebinding viewers --clusterrole=view --user=viewer --user=reviewer
kubectl create role manifests --verb=get --resource=secrets --resource-name=component-gate-shop-{1,2}
kubectl create rolebinding manifests --role=manifests --user=reader --user=reviewer
"""


class Shop:
    """The Component `shop`, which the Component `root` applies."""

    def __init__(self, user: AppUser, shell: AdminShell) -> None:
        self._user = user
        self._shell = shell

    async def apply_with_parent(self, rules: object, **spec: object) -> None:
        child = yaml.safe_dump(component("shop", serviceAccountName="shop", release=rules, **spec))
        await self._user.apply(blueprint("root", child), component("root"))

        async def is_applied() -> bool:
            live = await self._user.get("Component", "shop") or {"spec": {}}
            return live["spec"].items() >= (spec | {"release": rules}).items()

        await self._user.until(is_applied)

    async def commit(self, text: str, *others: str) -> str:
        """Returns the token of the release, once that waits."""
        live = await self._user.apply(blueprint("shop", config_map("a", text=text), *others))
        await self.until_says(f"generation:{live['metadata']['generation']} waits")
        return (await self._user.live("Component", "shop"))["status"]["gate"]["waiting"]["token"]

    async def until_says(self, text: str) -> None:
        async def has_text() -> bool:
            return text in whole_message((await self._user.live("Component", "shop")).get("status", {}))

        await self._user.until(has_text)

    async def until_released(self, text: str) -> None:
        async def has_text() -> bool:
            return await self._user.get("ConfigMap", "a") is not None and await config_map_text(self._user) == text

        await self._user.until(has_text)

    async def confirm(self, approver: str, answer: str) -> str:
        """Returns the output on one line."""
        cluster, name = self._shell.cluster, f"{approver}.kubeconfig"
        self._shell.write(name, cluster.user_kubeconfig(approver, "approvers"))
        async with cluster.client(self._shell.folder / name) as client:
            output = await Commands(User(client, self._user.clock), fake_host())(f"component confirm shop {answer}")
        return " ".join(output.split())


async def test_only_a_person_approves_and_needs_few_permissions(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    shell = AdminShell(empty_cluster, tmp_path / "shell")
    async with real_components(empty_cluster, tmp_path) as user:
        shell.write("approver.yaml", APPROVER_ROLE)
        await shell.sh(SET_UP)
        shop = Shop(user, shell)
        await shop.apply_with_parent(APPROVAL)
        token = await shop.commit("1")
        row = (await shell.sh("kubectl get components shop --no-headers")).split()
        assert (row[1:3], row[-1]) == (["Pending", "WaitingForApproval"], "approval")
        await shell.sh(f"kubectl annotate component shop {APPROVE}={token} --as=minimal --as-group=approvers")
        await shop.until_released("1")

        await check_applied_approvals(shop, user, shell)
        await check_plans(shop, user)
        await check_window(shop, user)


async def check_applied_approvals(shop: Shop, user: AppUser, shell: AdminShell) -> None:
    """An administrator applies the right token, which is ignored."""
    for text, options in (("client", ""), ("server", "--server-side --force-conflicts")):
        before, token = await config_map_text(user), await shop.commit(text, VOLUME)
        approved = component("shop", serviceAccountName="shop", release=APPROVAL)
        approved["metadata"]["annotations"] = {APPROVE: token}
        shell.write("shop.yaml", approved)
        await shell.sh(f"kubectl apply {options} -f shop.yaml")
        await shop.until_says("is ignored, because it was applied with a manifest")
        assert await config_map_text(user) == before
        await shop.confirm("minimal", "--yes")
        await shop.until_released(text)
        await shell.sh("""kubectl patch pvc data --subresource=status -p '{"status": {"phase": "Bound"}}'""")
        await user.until_state("Ready/Ready", "shop")


async def check_plans(shop: Shop, user: AppUser) -> None:
    """`viewer` has the role `view`, `reader` may get the stored manifests, and `reviewer` has both."""
    await shop.commit("2")
    for approver in ("minimal", "viewer", "reader", "reviewer"):
        output = await shop.confirm(approver, "--dry-run")
        sees_data = approver in ("viewer", "reviewer")
        assert ("destroys this data: PersistentVolumeClaim default/data" in output) == sees_data, output
        assert ("The approval does not delete them" in output) != sees_data, output
        assert ("get the Secrets component-gate-shop-1 and" in output) == (approver in ("minimal", "viewer")), output
        assert ('data.text: server → "2"' in output) == (approver in ("reader", "reviewer")), output
        assert ("This is no full plan" in output) == (approver != "reviewer"), output
    await shop.commit("2", PASSWORD)
    assert 'data.text: server → "2"' in await shop.confirm("reviewer", "--dry-run")
    await shop.confirm("viewer", "--yes")
    await shop.until_released("2")

    async def is_deleted() -> bool:
        live = await user.get("PersistentVolumeClaim", "data")
        return live is None or "deletionTimestamp" in live["metadata"]

    await user.until(is_deleted)


async def check_window(shop: Shop, user: AppUser) -> None:
    await shop.apply_with_parent(APPROVAL | CLOSED)
    await shop.commit("3")
    assert "Approved for its next window" in await shop.confirm("minimal", "--yes")
    await shop.until_says("waits for the window")
    await shop.apply_with_parent(APPROVAL | CLOSED, requeueInterval="20m")
    await user.until_state("Ready/WaitingForWindow", "shop")
    assert await config_map_text(user) == "2"
    await shop.confirm("minimal", "--now --yes")
    await shop.until_released("3")

"""With `--confirm-deletion`, deleting a file of the tutorials or the shop, or their Namespace, loses no data."""

import asyncio
import re

import pytest
import yaml

from tests.support import kinds, shop
from tests.support.component.cloud_objects import running_both_operators
from tests.support.component.user import blueprint, secret
from tests.support.pages import REPO_ROOT

pytestmark = pytest.mark.sample(3)
ASKING = {"prune": "confirm-deletion", "environ": {"ARUBA_CONFIRM_DELETION": "true"}}
DATA = ("BlockStorage", "ElasticIP", "DBaaS", "DBaaSDatabase", "DBaaSBackup")
NAMESPACE = "shop-dev"
SHOP = REPO_ROOT / "examples/shop"
CHART = {str(path.relative_to(SHOP / "chart")): path.read_text() for path in sorted(SHOP.glob("chart/**/*.*"))}
_FILE = re.compile(r"^(?:# (\S+\.yaml)|cat > (\S+\.yaml) <<YAML)\n(.*?)^(?:```|YAML)$", re.DOTALL | re.MULTILINE)


def tutorial_files():
    """Returns the manifests of the tutorial and of the database guide, by their file."""
    text = "".join((REPO_ROOT / f"docs/cloud/{page}.md").read_text() for page in ("tutorial", "database"))
    text = text.replace("$(cat website-key.pub)", kinds.subject("KeyPair")["spec"]["value"])
    return {named or written: list(yaml.safe_load_all(content)) for named, written, content in _FILE.findall(text)}


def in_namespace(item):
    return item | {"metadata": item["metadata"] | {"namespace": NAMESPACE}}


async def assert_data_is_kept(system, before):
    await asyncio.sleep(120)
    assert len(before) >= 3
    assert before <= await shop.resource_ids(system, *DATA)


@pytest.mark.parametrize("deleted", [*tutorial_files(), "Namespace"])
async def test_the_tutorial(deleted):
    files = tutorial_files()
    async with running_both_operators(**ASKING) as platform:
        user, system = platform.user, platform.system
        await system.ensure_namespace(NAMESPACE)
        password = secret("shop-password", password="Example-0-word") | {"type": "arubacloud.com/password"}
        await user.apply(*map(in_namespace, (password, *(item for items in files.values() for item in items))))
        await system.until(system.all_active, within=600)
        before = await shop.resource_ids(system, *DATA)
        if deleted == "Namespace":
            await user.delete("Namespace", NAMESPACE, "")
        for item in files.get(deleted, ()):
            await user.delete(item["kind"], item["metadata"]["name"], NAMESPACE)
        await assert_data_is_kept(system, before)


@pytest.mark.parametrize("deleted", [*CHART, "Component", "Namespace"])
async def test_the_shop(deleted):
    component = yaml.safe_load((SHOP / "environments/dev.yaml").read_text())
    component["spec"] |= {"sourceRef": {"blueprint": {"name": "shop"}}, "path": ""}

    def source(files):
        return in_namespace(blueprint("shop")) | {"spec": {"files": files}}

    async with running_both_operators(**ASKING) as platform:
        user, system = platform.user, platform.system
        await system.ensure_namespace(NAMESPACE)
        await user.apply(source(CHART), component)

        async def is_ready():
            return (await user.live("Component", "shop", NAMESPACE)).get("status", {}).get("state") == "Ready"

        await user.until(is_ready, within=600)
        before = await shop.resource_ids(system, *DATA)
        if deleted in CHART:
            await user.apply(source({path: text for path, text in CHART.items() if path != deleted}))
        elif deleted == "Component":
            await user.delete("Component", "shop", NAMESPACE)
        else:
            await user.delete("Namespace", NAMESPACE, "")
        await assert_data_is_kept(system, before)

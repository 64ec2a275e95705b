"""With `--confirm-deletion`, deleting a file of the tutorials or the shop, or their Namespace, loses no data."""

import asyncio
import re
from contextlib import asynccontextmanager

import pytest
import yaml

from tests.support import kinds, shop
from tests.support.component.cloud_objects import running_both_operators
from tests.support.component.commands import Commands
from tests.support.component.user import blueprint, secret
from tests.support.pages import REPO_ROOT

pytestmark = pytest.mark.sample(3)
ASKING = {"prune": "confirm-deletion", "environ": {"ARUBA_CONFIRM_DELETION": "true"}}
DATA = ("BlockStorage", "ElasticIP", "DBaaS", "DBaaSDatabase", "DBaaSBackup")
NAMESPACE = "shop-dev"
SHOP = REPO_ROOT / "examples/shop"
CHART = {str(path.relative_to(SHOP / "chart")): path.read_text() for path in sorted(SHOP.glob("chart/**/*.*"))}
_FILE = re.compile(
    r"^(?:# (?!myapp/)(\S+\.yaml)|cat > (\S+\.yaml) <<YAML)\n(.*?)^(?:```|YAML)$", re.DOTALL | re.MULTILINE
)


def tutorial_files():
    """Returns the manifests of the tutorial and of the database guide, by their file."""
    text = "".join((REPO_ROOT / f"docs/{page}.md").read_text() for page in ("start/get-started", "cloud/database"))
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


def shop_source(without=""):
    files = {path: text for path, text in CHART.items() if path != without}
    return in_namespace(blueprint("shop")) | {"spec": {"files": files}}


@asynccontextmanager
async def running_shop():
    component = yaml.safe_load((SHOP / "environments/dev.yaml").read_text())
    component["spec"] |= {"sourceRef": {"blueprint": {"name": "shop"}}, "path": ""}
    async with running_both_operators(**ASKING) as platform:
        await platform.system.ensure_namespace(NAMESPACE)
        await platform.user.apply(shop_source(), component)

        async def is_ready():
            return (await platform.user.live("Component", "shop", NAMESPACE)).get("status", {}).get("state") == "Ready"

        await platform.user.until(is_ready, within=600)
        yield platform


@pytest.mark.parametrize("deleted", [*CHART, "Component", "Namespace"])
async def test_the_shop(deleted):
    async with running_shop() as platform:
        user, system = platform.user, platform.system
        before = await shop.resource_ids(system, *DATA)
        if deleted in CHART:
            await user.apply(shop_source(without=deleted))
        elif deleted == "Component":
            await user.delete("Component", "shop", NAMESPACE)
        else:
            await user.delete("Namespace", NAMESPACE, "")
        await assert_data_is_kept(system, before)


async def test_confirm_shows_the_data_of_the_shops_database():
    async with running_shop() as platform:
        await platform.user.apply(shop_source(without="templates/database.yaml"))
        await asyncio.sleep(120)
        printed = await Commands(platform.user)(f"component confirm shop -n {NAMESPACE} --yes")
        assert f"destroys this data:\n    DBaaS {NAMESPACE}/shop" in printed
        await asyncio.sleep(600)
        assert await platform.system.resources("DBaaS") == []

"""Follows a stack on the live page, which local mode and `aruba-hooks dashboard` serve, in a real browser."""

from __future__ import annotations

import asyncio
import re
from contextlib import closing

import pytest
import yaml

from tests.e2e.browser import chromium
from tests.process.local.conftest import checkout, new_reader, reader_type
from tests.process.local.reader import STATE_FOLDER, GuideReader
from tests.support.component.user import blueprint, component, config_map

__all__ = ["checkout", "new_reader", "reader_type"]  # fixtures; `new_reader` needs the other two
pytestmark = pytest.mark.real_time

HTML_INJECTION = "<img src=x onerror=alert(1)><script>alert(2)</script>" + "W" * 120  # with one very wide word
CREATE_SERVER = """kubectl apply -f hooks/cli/first-steps.yaml
kubectl wait --for=condition=Ready cloudservers.arubacloud.com/shop-web --timeout=10m"""
CREATE_FAILING_SUBNET = """kubectl apply -f - <<'YAML'
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata: {name: shop-back}
spec:
  tenant: ARU-000002
  region: ITBG-Bergamo
  type: Advanced
  cidr: 10.20.2.0/24
  dhcp: {enabled: true}
  vpcReference: {name: shop-net, namespace: default}
  projectReference: {name: shop-prod, namespace: default}
YAML"""
CREATE_COMPONENTS = """kubectl apply -f hooks/cli/first-component.yaml
kubectl patch component hello --type=merge -p '{"spec": {"rollback": {"history": 3}}}'
kubectl apply -f - <<'YAML'
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: zebra}
spec: {sourceRef: {blueprint: {name: hello}}, path: missing}
YAML
kubectl wait --for=condition=Ready component/hello --timeout=10m
secret='{apiVersion: v1, kind: Secret, metadata: {name: hello}, stringData: {password: example-1}}'
kubectl patch blueprint hello --type=merge -p "spec: {files: {secret.yaml: '$secret'}}"
"""
EDIT_SECRET = """kubectl patch secret hello --field-manager='<img src=x onerror=alert(1)>' --type=merge \\
  -p '{"data": {"password": "ZXhhbXBsZS0y"}}'"""
STOP_SERVER_AND_ADD_SPARE_VOLUME = """kubectl apply -f - <<'YAML'
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: spare}
spec: {sizeGB: 100, projectReference: {name: shop-prod}}
YAML
kubectl patch cloudservers.arubacloud.com/shop-web --type=merge -p '{"spec": {"powerState": "Off"}}'"""
TAB, ENTER, ESCAPE = "\ue004", "\ue007", "\ue00c"  # WebDriver's codes for the keys
FOCUSED = "document.activeElement.id || document.activeElement.innerText"
SCROLLS_SIDEWAYS = (
    "[...document.querySelectorAll('html, ul, section')].some((one) => one.scrollWidth > one.clientWidth)"
)


@pytest.fixture
def second_reader(checkout):
    """Another reader, whose first terminal runs `dashboard`."""
    with closing(GuideReader(checkout)) as reader:
        yield reader


def page_url(reader: GuideReader) -> str:
    return re.findall(r"ive page.* (http://127.0.0.1:\d+)", reader.output)[0]  # matches "Live page" and "live page"


def fail_in_the_cloud(reader: GuideReader, name: str, reason: str) -> None:
    resource_id = reader.run(f"kubectl get {name} -o jsonpath={{.status.resourceID}}")
    reader.simulator("POST", f"resources/{resource_id}", {"state": "Failed", "failureReason": reason})
    reader.run(f"kubectl annotate {name} arubacloud.com/reconcile-at=now")


async def test_the_page_follows_a_stack_from_apply_to_deletion(new_reader, second_reader, tmp_path):
    new_reader.start_local_mode()  # a reader is a simulated user who runs commands in terminals
    async with chromium(tmp_path) as page:
        await page.visit(page_url(new_reader))
        await page.until_text("#note", "No objects yet")
        new_reader.run(f"{CREATE_SERVER}\n{CREATE_FAILING_SUBNET}")
        await page.until_text("#summary", "9 of 10 ready, 1 with errors")  # the Subnet of CREATE_FAILING_SUBNET
        await page.until_text("[aria-level='4']", "SecurityRule allow-https Ingress TCP 443 from 0.0.0.0/0 Active")
        await page.until_text("#events", "shop-back.*CloudServer shop-web|CloudServer shop-web.*shop-back")
        assert "GET" not in await page.until_text("#calls", r"POST …/cloudServers 20\d")
        await page.type("#reads", " ")  # the space bar ticks the checkbox that also shows GET calls
        await page.until_text("#calls", "GET")

        await asyncio.to_thread(fail_in_the_cloud, new_reader, "cloudservers.arubacloud.com/shop-web", HTML_INJECTION)
        await page.visit(f"{page_url(new_reader)}/#object=CloudServer.arubacloud.com/default/shop-web")
        for part in ("#objects", "#events", "#why"):
            await page.until_text(part, "<img src=x")
        assert await page.evaluate("document.querySelectorAll('main img, main script').length") == 0
        for name, width, height, scheme in (("phone", 390, 1400, "light"), ("projector", 1024, 768, "dark")):
            await page.screenshot(tmp_path / f"{name}.png", width, height, scheme)
            assert not await page.evaluate(SCROLLS_SIDEWAYS), name
        await page.type("#filter", "failed subnet")
        await page.until_text("#objects", "^Subnet shop-back .*Failed")
        # A script error or a blocked request to another host would be in the browser's log, which `se/log` returns.
        assert await page.post("se/log", type="browser") == []

        second_reader.start(f"source ~/{STATE_FOLDER}/env\naruba-hooks dashboard")
        # The page must refuse another host name, as in DNS rebinding.
        await page.visit(page_url(second_reader).replace("127.0.0.1", "rebound.example") + "/state")
        await page.until_text("body", "^Open this page at")
        await page.visit(page_url(second_reader))
        await page.until_text("#summary", "8 of 10 ready")  # the server has failed too
        new_reader.run("kubectl delete subnets.arubacloud.com/shop-back projects.arubacloud.com/shop-prod")
        await page.until_text("#note", "No objects yet")
        await page.until_text("#calls", "DELETE /projects/")
        new_reader.interrupt()
        await page.until_text("#problems", "request to the Kubernetes API failed")
        second_reader.interrupt()
        await page.until_text("#problems", "command that serves this page is not responding")
    assert "Traceback" not in new_reader.output + second_reader.output


async def test_both_pages_mark_their_rows_as_old_and_recover_when_local_mode_restarts(
    new_reader, second_reader, checkout, tmp_path
):
    new_reader.start_local_mode()
    new_reader.run("kubectl apply -f hooks/cli/first-component.yaml")
    second_reader.start(f"source ~/{STATE_FOLDER}/env\naruba-hooks dashboard")
    async with chromium(tmp_path) as page, chromium(tmp_path / "second") as second_page:
        pages = (page, second_page)
        await page.visit(page_url(new_reader))
        await second_page.visit(page_url(second_reader))
        for tab in pages:
            await tab.until_text("#objects", "^Component hello .*Ready")
        new_reader.interrupt()
        for tab in pages:
            await tab.until_text("#objects", r"^Component hello .*Ready, old, as of \d")
            await tab.until_text("#summary", "^Old, as of")
        with closing(GuideReader(checkout)) as restarted:
            restarted.start_local_mode()
            restarted.run("kubectl apply -f hooks/cli/first-steps.yaml")
            for tab in pages:
                await tab.until_text("#summary", "^9 of 9 ready$")
                await tab.until_text("#calls", "POST")
                assert await tab.evaluate("problems.innerText") == ""


async def test_the_page_is_an_inventory_whose_details_open_by_keyboard_and_by_mouse(checkout, tmp_path):
    with closing(GuideReader(checkout, ARUBA_EVENTS="all")) as reader:
        reader.start_local_mode()
        reader.run(f"{CREATE_SERVER}\n{STOP_SERVER_AND_ADD_SPARE_VOLUME}\n{CREATE_FAILING_SUBNET}")
        async with chromium(tmp_path) as page:
            await page.screenshot(tmp_path / "empty.png", width=1366, height=768)
            await page.visit(page_url(reader))
            await page.until_text("#objects", r"shop-web STOPPED CSO1A2, 10\.20\.1\.\d+, public 203\.0\.113\.\d+")
            await page.until_text("#objects", "shop-boot 20 GB, used by default/shop-web .* spare UNUSED 100 GB")
            await page.until_text("#billable", r"1 server \(1 CSO1A2; 1 stopped\), 2 volumes \(120 GB\), 1 address")
            await page.until_text("#billable", r"Unused \(1\): BlockStorage default/spare \(100 GB\)\.$")

            await page.until_text("#routine-label", r"^include [1-9]\d* routine")
            assert " is ready" not in await page.until_text("#events", "shop-back TenantMismatch")
            await page.type("#routine", " ")
            await page.until_text("#events", r"Active The resource \w+ is ready")

            await page.click("#attention")
            await page.until_text("#tree", "^Objects 1 of 11 match Subnet shop-back")
            await page.click("#attention")
            await page.type("#filter", "failed")
            await page.until_text("#objects", "^Subnet shop-back")
            for key in (TAB, TAB, TAB, ENTER):  # from the filter to the button, to the list, and to its first link
                await page.press(key)
            await page.until_text("#why", r"^Subnet default/shop-back is Failed \(TenantMismatch\) .*spec.tenant")
            assert await page.evaluate(FOCUSED) == "details"
            await page.press(ESCAPE)
            await page.until_text("aside", "^Events")
            assert await page.evaluate(f"[filter.value, {FOCUSED}]") == ["failed", "shop-back"]

            await page.visit(f"{page_url(reader)}/#filter=stopped")
            await page.until_text("#objects", "^CloudServer shop-web")
            await page.click("#objects .facts span")
            await page.until_text("#details", r"^CloudServer default/shop-web .*Flavor CSO1A2 .*Power Off")
            await page.until_text("#why", "No action is needed")
            reader.run("kubectl delete cloudservers.arubacloud.com/shop-web")
            await page.until_text("#why-note", "not found")
            await page.click("#close")
            await page.until_text("aside", "^Events")
            assert await page.post("se/log", type="browser") == []
    assert "Traceback" not in reader.output


async def test_a_component_has_its_own_view_with_its_own_url(new_reader, tmp_path):
    new_reader.start_local_mode()
    new_reader.run(CREATE_COMPONENTS)
    async with chromium(tmp_path) as page:
        await page.visit(f"{page_url(new_reader)}/#component=default/nothing")
        await page.until_text("#note", "^There is no Component default/nothing")
        await page.click("#back")
        await page.until_text("#objects", "^Component zebra .*Error .* Component hello .*Ready")
        await page.screenshot(tmp_path / "all.png", width=1400, height=900)
        # Pixels: a Ready Component takes one line.
        assert await page.evaluate("document.querySelector('#objects .good').offsetHeight") < 30

        await page.type("#filter", "hello")
        await page.until_text("#objects", "^Component hello")
        await page.type("#objects a", ENTER)
        await page.until_text("#title", "^Component default/hello$")
        assert await page.evaluate("location.hash") == "#component=default/hello"
        await page.until_text(
            "#objects", "^Component hello .* ConfigMap hello Ready Deployment hello Ready Secret hello"
        )
        await page.until_text("#history", r"^Revision \d+ .* in use .*Revision 1 ")
        assert "zebra" not in await page.until_text("#events", "Component hello")
        await page.until_text("#edits-note", "^No edits were found")
        await page.until_text("#why", "^Component default/hello is Ready .* No action is needed")

        new_reader.run(EDIT_SECRET)
        await page.until_text("#edits", "^Secret default/hello <img src=x .* changed data.password It will be reverted")
        await page.until_text("#edits-advice code", "^kubectl component suspend hello -n default")
        assert await page.evaluate("document.querySelectorAll('main img').length") == 0
        # The passwords, also in Base64.
        assert not re.search("example-[12]|ZXhhbXBsZS0", await page.evaluate("document.body.innerHTML"))
        await page.screenshot(tmp_path / "laptop.png", width=1366, height=650)
        assert await page.evaluate("recent.offsetHeight") > 180  # the Events, in pixels
        assert await page.evaluate("back.hash") == "#filter=hello"
        for name, width, height, scheme in (("one-phone", 390, 1400, "light"), ("one", 1400, 900, "dark")):
            await page.screenshot(tmp_path / f"{name}.png", width, height, scheme)
            assert not await page.evaluate(SCROLLS_SIDEWAYS), name

        await page.post("back")  # the browser's button
        await page.until_text("#title", "^Aruba Cloud and")
        await page.until_text("#objects", "^Component hello")
        assert await page.evaluate("[filter.value, document.activeElement.innerText]") == ["hello", "hello"]
        await page.click("#objects li")
        await page.until_text("#edits", "data.password")
        assert await page.post("se/log", type="browser") == []
    assert "Traceback" not in new_reader.output


async def test_the_ready_groups_of_a_large_tree_start_folded(new_reader, tmp_path):
    files = {f"{number}.yaml": config_map(f"{{{{ name }}}}-{number}") for number in range(20)}
    objects = [blueprint("app") | {"spec": {"files": files}}]
    objects += (component(name, sourceRef={"blueprint": {"name": "app"}}) for name in ("dev", "prod"))
    new_reader.start_local_mode()
    new_reader.run(f"kubectl apply -f - <<'YAML'\n{yaml.safe_dump_all(objects)}YAML")
    new_reader.run("kubectl wait --for=condition=Ready component --all --timeout=10m")
    async with chromium(tmp_path) as page:
        await page.visit(page_url(new_reader))
        assert "ConfigMap" not in await page.until_text("#objects", "dev .*20 inside .* prod .*20 inside")
        await page.click("#objects .fold")
        assert "prod-0" not in await page.until_text("#objects", "ConfigMap dev-0")
        await page.press(ENTER)  # the button has kept the focus
        await page.until_text("#objects", "dev .*20 inside .* prod .*20 inside")
        await page.type("#filter", "prod-7")
        await page.until_text("#objects", "^ConfigMap prod-7")
        assert await page.post("se/log", type="browser") == []

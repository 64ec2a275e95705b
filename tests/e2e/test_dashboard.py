"""Follows a stack on the live page, in a real browser."""

from __future__ import annotations

import re

import pytest

from hooks.common.http import AsyncClient
from tests.e2e.browser import chromium
from tests.process.local.conftest import STATE, Newcomer, checkout, newcomer, reader_type

__all__ = ["checkout", "newcomer", "reader_type"]
pytestmark = pytest.mark.real_time

HOSTILE = "<img src=x onerror=alert(1)><script>alert(2)</script>" + "W" * 120
SERVER = """kubectl apply -f hooks/cli/first-steps.yaml
kubectl wait --for=condition=Ready cloudservers.arubacloud.com/shop-web --timeout=10m"""
SUBNET = """kubectl apply -f - <<'YAML'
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
COMPONENTS = """kubectl apply -f hooks/cli/first-component.yaml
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
EDIT = """kubectl patch secret hello --field-manager='<img src=x onerror=alert(1)>' --type=merge \\
  -p '{"data": {"password": "ZXhhbXBsZS0y"}}'"""
ENTER = "\ue007"
TOO_WIDE = "[...document.querySelectorAll('html, ul, section')].some((one) => one.scrollWidth > one.clientWidth)"


@pytest.fixture
def second(checkout):
    made = Newcomer(checkout)
    yield made
    made.end()


def address(terminal: Newcomer) -> str:
    return re.findall(r"ive page.* (http://127.0.0.1:\d+)", terminal.said)[0]


async def fail_in_the_cloud(terminal: Newcomer, name: str, reason: str) -> None:
    admin, found = terminal.run(f"echo $SIMULATOR_ADMIN; kubectl get {name} -o jsonpath={{.status.resourceID}}").split()
    async with AsyncClient(timeout=90, trust_env=False) as http:
        await http.post(f"{admin}/resources/{found}", json={"state": "Failed", "failureReason": reason})
    terminal.run(f"kubectl annotate {name} arubacloud.com/reconcile-at=now")


async def test_the_page_follows_a_stack_from_apply_to_deletion(newcomer, second, tmp_path):
    newcomer.start_local_mode()
    async with chromium(tmp_path) as page:
        await page.post("url", url=address(newcomer))
        await page.shows("#note", "No objects yet")
        newcomer.run(f"{SERVER}\n{SUBNET}")
        await page.shows("#summary", "9 of 10 ready, 1 failed")
        await page.shows("[aria-level='4']", "SecurityRule allow-https Active")
        await page.shows("#events", "shop-back.*CloudServer shop-web|CloudServer shop-web.*shop-back")
        assert "GET" not in await page.shows("#calls", r"POST …/cloudServers 20\d")
        await page.type("#reads", " ")
        await page.shows("#calls", "GET")

        await fail_in_the_cloud(newcomer, "cloudservers.arubacloud.com/shop-web", HOSTILE)
        for part in ("#objects", "#events"):
            await page.shows(part, "<img src=x")
        assert await page.value("document.querySelectorAll('main img, main script').length") == 0
        for name, *look in (("phone", 390, 1400), ("projector", 1024, 768, "dark")):
            await page.picture(tmp_path / f"{name}.png", *look)
            assert not await page.value(TOO_WIDE), name
        await page.type("#filter", "failed subnet")
        await page.shows("#objects", "^Subnet shop-back Failed")
        # A script error or a blocked request to another host would be in the browser's log.
        assert await page.post("se/log", type="browser") == []

        second.start(f"source ~/{STATE}/env\naruba-hooks dashboard")
        await page.post("url", url=address(second).replace("127.0.0.1", "rebound.example") + "/state")
        await page.shows("body", "^Open this page at")
        await page.post("url", url=address(second))
        await page.shows("#summary", "8 of 10 ready")
        newcomer.run("kubectl delete subnets.arubacloud.com/shop-back projects.arubacloud.com/shop-prod")
        await page.shows("#note", "No objects yet")
        await page.shows("#calls", "DELETE /projects/")
        newcomer.interrupt()
        await page.shows("#problems", "request to the Kubernetes API failed")
        second.interrupt()
        await page.shows("#problems", "command that serves this page is not responding")
    assert "Traceback" not in newcomer.said + second.said


async def test_a_component_has_its_own_view_with_an_address(newcomer, tmp_path):
    newcomer.start_local_mode()
    newcomer.run(COMPONENTS)
    async with chromium(tmp_path) as page:
        await page.post("url", url=f"{address(newcomer)}/#component=default/nothing")
        await page.shows("#note", "^There is no Component default/nothing")
        await page.click("#back")
        await page.shows("#objects", "^Component zebra Error .* Component hello Ready")
        await page.picture(tmp_path / "all.png", 1400, 900)
        assert await page.value("document.querySelector('#objects .good').offsetHeight") < 30

        await page.type("#filter", "hello")
        await page.shows("#objects", "^Component hello")
        await page.type("#objects a", ENTER)
        await page.shows("#title", "^Component default/hello$")
        assert await page.value("location.hash") == "#component=default/hello"
        await page.shows("#objects", "^Component hello .* ConfigMap hello Ready Deployment hello Ready Secret hello")
        await page.shows("#history", r"^Revision \d+ .* in use .*Revision 1 ")
        assert "zebra" not in await page.shows("#events", "Component hello")
        await page.shows("#edits-note", "^Nobody has edited")

        newcomer.run(EDIT)
        await page.shows("#edits", "^Secret default/hello <img src=x .* changed data.password It will be reverted")
        await page.shows("#edits-advice code", "^kubectl component suspend hello -n default")
        assert await page.value("document.querySelectorAll('main img').length") == 0
        assert not re.search("example-[12]|ZXhhbXBsZS0", await page.value("document.body.innerHTML"))
        for name, *look in (("one-phone", 390, 1400), ("one", 1400, 900, "dark")):
            await page.picture(tmp_path / f"{name}.png", *look)
            assert not await page.value(TOO_WIDE), name

        await page.post("back")
        await page.shows("#title", "^Aruba Cloud and")
        await page.shows("#objects", "^Component hello")
        assert await page.value("[filter.value, document.activeElement.innerText]") == ["hello", "hello"]
        await page.click("#objects li")
        await page.shows("#edits", "data.password")
        assert await page.post("se/log", type="browser") == []
    assert "Traceback" not in newcomer.said

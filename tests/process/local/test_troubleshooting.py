"""Causes the incidents of the troubleshooting page in local mode, and runs its commands and those of the incident page.

tests/e2e/test_install.py runs the commands for an operator that is down.
"""

from __future__ import annotations

import pytest

from tests.process.local.get_started import create_server, write_chart
from tests.process.local.reader import GuideReader
from tests.support.pages import steps
from tests.support.waiting import until_blocking

pytestmark = [pytest.mark.real_time, pytest.mark.sweep]

PAGE = "docs/troubleshooting.md"
INCIDENT_PAGE = "docs/incident.md"
SUBNET_WITH_TYPO = """
kubectl apply -f - <<EOF
{apiVersion: arubacloud.com/v1alpha1, kind: Subnet, metadata: {name: back}, spec: {vpcReference: {name: web-nte}}}
EOF
kubectl wait subnet/back --for=jsonpath='{.status.phase}'=Pending --timeout=1m
"""
DEPLOY = "kubectl component deploy myapp ./myapp --history 3"
GET_IMAGE = "kubectl get deployment myapp -o jsonpath='{.spec.template.spec.containers[0].image}'"


def follow_entry(reader: GuideReader, title: str, word: str) -> None:
    """Runs those code blocks that contain `word` in the troubleshooting page's section `title`."""
    chosen = [step for step in steps(PAGE) if step.section == title and word in step.text]
    assert chosen
    for step in chosen:
        reader.follow(step)


def until_kubectl_shows(reader: GuideReader, name: str, text: str) -> None:
    until_blocking(lambda: text in reader.run(f"kubectl get {name} -o wide || true"), every=0.5)


def test_the_troubleshooting_sections_about_cloud_objects_work_as_printed(reader: GuideReader) -> None:
    create_server(reader)
    reader.run(SUBNET_WITH_TYPO)
    reader.follow_page(PAGE, "An object is not Ready")
    follow_entry(reader, "Credentials are refused", "kubectl")  # the other commands need Vault
    reader.follow_page(PAGE, "Requests to the cloud fail")

    reader.run("kubectl delete blockstorages.arubacloud.com web-boot --wait=false")
    until_kubectl_shows(reader, "blockstorage/web-boot", "InUse")
    follow_entry(reader, "A deletion hangs", "aruba")
    reader.follow_page(INCIDENT_PAGE, "2. Choose a remedy/Stop a deletion")

    reader.run("""kubectl patch vpcs.arubacloud.com web-net --type=merge -p '{"spec": {"tags": ["shop"]}}'""")
    reader.run("kubectl aruba reconcile vpc/web-net; kubectl wait --for=condition=Ready vpc/web-net --timeout=1m")
    reader.run("kubectl annotate vpcs.arubacloud.com web-net arubacloud.com/drift-policy=report")
    resource = reader.run("kubectl get vpc web-net -o jsonpath='{.status.resourceID}'")
    reader.simulator("POST", f"resources/{resource}", {"metadata": {"tags": ["edited"]}})  # as in the cloud's console
    follow_entry(reader, "Somebody edited a live object", "aruba")


def test_the_troubleshooting_sections_about_components_work_as_printed(reader: GuideReader) -> None:
    write_chart(reader)
    reader.run(f"{DEPLOY}\nkubectl set image deployment/myapp web=nginx:hotfix")
    follow_entry(reader, "Somebody edited a live object", "myapp")
    assert reader.run(GET_IMAGE) == "nginx:1.28"

    reader.run("echo '{apiVersion: v1, kind: ConfigMop, metadata: {name: a}}' > myapp/templates/typo.yaml")
    reader.run(f"! {DEPLOY}\nrm myapp/templates/typo.yaml")
    reader.follow_page(PAGE, "A Component is not Ready")

    reader.run(
        "perl -pi -e 's|^metadata:|$&\\n  annotations: {simulated/ready-after: never}|' myapp/templates/web.yaml"
    )
    reader.run(f"{DEPLOY} --set image=nginx:typo --timeout 0s")
    until_kubectl_shows(reader, "component/myapp", "Deployment default/myapp is not ready")
    reader.follow_page(PAGE, "A rollout is stuck")
    reader.follow_page(INCIDENT_PAGE, "2. Choose a remedy/Roll back")
    assert reader.run(GET_IMAGE) == "nginx:1.28"

    reader.run("""kubectl patch deployment myapp -p '{"metadata": {"finalizers": ["example.com/backup"]}}'""")
    reader.run("kubectl delete component myapp --wait=false")
    until_kubectl_shows(reader, "component/myapp", "example.com/backup")
    follow_entry(reader, "A deletion hangs", "myapp")
    reader.run(reader.run("kubectl component why myapp").splitlines()[-1])  # runs the advised command
    reader.run("kubectl wait --for=delete component/myapp --timeout=1m")

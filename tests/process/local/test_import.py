"""Imports a project with all kinds, and runs exactly the commands that `import` prints, in a real shell."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.process.local.reader import GuideReader  # runs shell commands against local mode
from tests.support import kinds
from tests.support.samples import SAMPLES_FOLDER, all_samples, sample_secrets  # in docs/reference/samples
from tests.support.waiting import until_blocking

pytestmark = pytest.mark.real_time

IMPORT_SCRIPT = """
export ARUBA_API_GATEWAY={cloud} ARUBA_KEYCLOAK_URL={cloud}/auth
export ARUBA_CLIENT_ID=aruba-local ARUBA_CLIENT_SECRET=aruba-local-secret
aruba-hooks import --project {project} --namespace imported --output imported --take-over 2>&1
"""


def cloud_writes(reader: GuideReader) -> list[str]:
    calls = (call for call in reader.simulator("GET", "calls?since=0") if "/projects" in call["path"])
    return [f"{call['method']} {call['path']}" for call in calls if call["method"] != "GET"]


def test_the_printed_steps_adopt_all_kinds_without_a_write_to_the_cloud(reader: GuideReader, checkout: Path) -> None:
    (checkout / "secrets.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": sample_secrets()}))
    reader.run(f"kubectl apply -f secrets.json -f {SAMPLES_FOLDER}")
    reader.run(f"kubectl wait --for=condition=Ready --timeout=110s -f {SAMPLES_FOLDER}")
    project = reader.run("kubectl get project shop-prod -o jsonpath='{.status.resourceID}'")
    before = reader.resource_ids(), cloud_writes(reader)
    reader.run("kubectl annotate aruba --all arubacloud.com/delete-policy=orphan")  # aruba: all cloud kinds
    reader.run("kubectl delete aruba --all --wait=false\nkubectl delete -f secrets.json")
    until_blocking(lambda: not reader.run("kubectl get aruba -o name"), every=0.5)

    printed = reader.run(IMPORT_SCRIPT.format(cloud=reader.cloud, project=project))
    steps = [line.strip() for line in printed.splitlines() if line.startswith("  ")]
    assert "DBaaSUser shop: the password is unchanged" in printed
    for step in steps:
        reader.run(step)

    items = json.loads(reader.run("kubectl get aruba -n imported -o json"))["items"]
    importable = [item for item in all_samples() if item["kind"] != "DBaaSRestore"]  # the cloud has no record of it
    assert ({item["kind"] for item in items}, len(items)) == (kinds.KINDS.keys() - {"DBaaSRestore"}, len(importable))
    assert (reader.resource_ids(), cloud_writes(reader)) == before

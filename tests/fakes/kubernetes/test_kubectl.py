"""The real kubectl, with validation on, works with the fake Kubernetes API. `wd` is short for the kind Widget."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.fakes.kubernetes.manifests import WORKLOAD_SPEC, manifest
from tests.fakes.kubernetes.real_kubectl import kubectl
from tests.fakes.kubernetes.widgets import GROUP, WITH_FINALIZER, crd, widget

pytestmark = [pytest.mark.real_time, pytest.mark.sweep]


async def test_apply_reports_created_unchanged_and_configured(tmp_path):
    async with kubectl(tmp_path) as tool:  # `tool.ok` requires exit code 0 and returns the standard output
        assert await tool.ok("apply", "-f", "-", stdin=widget()) == f"widget.{GROUP}/one created\n"
        assert await tool.ok("apply", "-f", "-", stdin=widget()) == f"widget.{GROUP}/one unchanged\n"
        assert await tool.ok("apply", "-f", "-", stdin=widget(sizeGB=40)) == f"widget.{GROUP}/one configured\n"
        refused = await tool.run("apply", "-f", "-", stdin=widget(sizeGB=0))
        assert refused.err == (
            'The Widget "one" is invalid: \n'
            "* spec.sizeGB: Invalid value: 0: spec.sizeGB in body should be greater than or equal to 1\n"
            "* <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; "
            "correct the existing errors to complete validation\n"
        )
        changed_region = await tool.run(
            "apply", "-f", "-", stdin={**widget(sizeGB=40), "spec": {"region": "de", "sizeGB": 40}}
        )
        assert changed_region.err == (
            'The Widget "one" is invalid: spec.region: Invalid value: "string": region cannot change\n'
        )
        misspelt = await tool.run("apply", "-f", "-", stdin=widget(sizeGb=1))
        assert 'strict decoding error: unknown field "spec.sizeGb"' in misspelt.err


async def test_server_side_apply_and_its_conflicts(tmp_path):
    async with kubectl(tmp_path) as tool:
        apply = ("apply", "--server-side", "-f", "-")
        assert await tool.ok(*apply, stdin=widget(sizeGB=5)) == f"widget.{GROUP}/one serverside-applied\n"
        refused = await tool.run(*apply, "--field-manager", "other", stdin=widget(sizeGB=6))
        assert 'Apply failed with 1 conflict: conflict with "kubectl": .spec.sizeGB' in refused.err
        await tool.ok(*apply, "--field-manager", "other", "--force-conflicts", stdin=widget(sizeGB=6))
        assert (await tool.json("get", "widget", "one"))["spec"]["sizeGB"] == 6


async def test_server_side_apply_takes_over_the_fields_of_client_side_apply(tmp_path):
    async with kubectl(tmp_path) as tool:
        await tool.ok("apply", "-f", "-", stdin=widget(sizeGB=5))
        await tool.ok("apply", "--server-side", "-f", "-", stdin=widget(sizeGB=5))
        entries = (await tool.json("get", "wd", "one", "--show-managed-fields"))["metadata"]["managedFields"]
        assert ("kubectl", "Apply") in [(entry["manager"], entry["operation"]) for entry in entries]
        assert "kubectl-client-side-apply" not in [entry["manager"] for entry in entries]


async def test_diff_is_a_dry_run(tmp_path):
    async with kubectl(tmp_path) as tool:
        await tool.ok("apply", "-f", "-", stdin=widget(sizeGB=5))
        assert await tool.ok("diff", "-f", "-", stdin=widget(sizeGB=5)) == ""
        changed = await tool.run("diff", "-f", "-", stdin=widget(sizeGB=6))
        assert changed.code == 1
        assert "-  sizeGB: 5\n+  sizeGB: 6\n" in changed.out
        assert (await tool.json("get", "wd", "one"))["spec"]["sizeGB"] == 5


async def test_get_supports_output_formats_categories_and_selectors(tmp_path):
    async with kubectl(tmp_path) as tool:
        await tool.ok("create", "-f", "-", stdin=widget(metadata={"labels": {"team": "a"}}))
        table = (await tool.ok("get", "wd")).splitlines()
        assert table[0].split() == ["NAME", "REGION", "SIZE", "READY", "AGE"]
        assert table[1].split()[:3] == ["one", "it", "10"]  # the region of `widget`, and the default size
        assert "PHASE" in await tool.ok("get", "widgets", "-o", "wide")
        assert "one" in await tool.ok("get", "toys", "-A")  # a category of the CRD of Widget
        assert await tool.ok("get", "widget", "one", "-o", "jsonpath={.spec.region}") == "it"
        assert (await tool.ok("get", "wd", "-o", "custom-columns=S:.spec.sizeGB")).split() == ["S", "10"]
        assert await tool.ok("get", "wd", "-l", "team=a", "-o", "name") == f"widget.{GROUP}/one\n"
        assert await tool.ok("get", "wd", "-l", "team=b", "-o", "name") == ""
        assert "one" in await tool.ok("get", "wd", "--field-selector", "metadata.name=one")
        missing = await tool.run("get", "wd", "two")
        assert missing.err == f'Error from server (NotFound): widgets.{GROUP} "two" not found\n'


async def test_label_annotate_patch_edit_and_replace_change_an_object(tmp_path):
    async with kubectl(tmp_path) as tool:
        await tool.ok("create", "-f", "-", stdin=widget())
        await tool.ok("label", "wd", "one", "a=b")
        await tool.ok("annotate", "wd", "one", "c=d")
        await tool.ok("patch", "wd", "one", "--type", "merge", "-p", '{"spec":{"sizeGB":50}}')
        await tool.ok("patch", "wd", "one", "--type", "json", "-p", '[{"op":"add","path":"/spec/code","value":"ab"}]')
        editor = tmp_path / "editor"
        editor.write_text('#!/bin/sh\nsed -i.bak "s/sizeGB: 50/sizeGB: 77/" "$1"\n')
        editor.chmod(0o755)
        await tool.ok("edit", "wd", "one", KUBE_EDITOR=str(editor))
        found = await tool.json("get", "wd", "one")
        assert found["metadata"]["labels"] == {"a": "b"}
        assert found["metadata"]["annotations"] == {"c": "d"}
        assert found["spec"] == {"region": "it", "sizeGB": 77, "code": "ab", "hint": "none"}  # `hint` has its default
        await tool.ok("replace", "-f", "-", stdin=widget(sizeGB=12))
        await tool.ok("replace", "--force", "-f", "-", stdin=widget(sizeGB=13))
        again = await tool.json("get", "wd", "one")
        assert again["metadata"]["uid"] != found["metadata"]["uid"]


async def test_waiting_for_conditions_fields_and_deletion(tmp_path):
    async with kubectl(tmp_path) as tool:
        await tool.ok("create", "-f", "-", stdin=widget(metadata=WITH_FINALIZER))
        waits = [
            asyncio.create_task(tool.ok("wait", "wd", "one", wanted, "--timeout=60s"))
            for wanted in ("--for=condition=Ready", "--for=jsonpath={.status.phase}=Active")
        ]
        status = {"status": {"phase": "Active", "conditions": [{"type": "Ready", "status": "True"}]}}
        await tool.ok("patch", "wd", "one", "--subresource=status", "--type=merge", "-p", json.dumps(status))
        assert await asyncio.gather(*waits) == [f"widget.{GROUP}/one condition met\n"] * 2
        deletion = asyncio.create_task(tool.ok("delete", "wd", "one"))
        gone = asyncio.create_task(tool.ok("wait", "wd", "one", "--for=delete", "--timeout=60s"))
        await tool.until_output("get", "wd", "one", "-o", "jsonpath={.metadata.deletionTimestamp}")  # until it is set
        assert not deletion.done()
        await tool.ok("patch", "wd", "one", "--type=merge", "-p", '{"metadata":{"finalizers":null}}')
        assert "deleted" in await deletion
        await gone
        established = await tool.ok("wait", "crd", f"widgets.{GROUP}", "--for=condition=Established", "--timeout=5s")
        assert "condition met" in established


async def test_watching_prints_each_change(tmp_path):
    async with kubectl(tmp_path) as tool:
        process = await tool.start("get", "wd", "-w", "--no-headers")
        assert process.stdout is not None
        await tool.ok("create", "-f", "-", stdin=widget())
        assert (await asyncio.wait_for(process.stdout.readline(), 10)).split()[:3] == [b"one", b"it", b"10"]
        await tool.ok("patch", "wd", "one", "--type=merge", "-p", '{"spec":{"sizeGB":20}}')
        assert (await asyncio.wait_for(process.stdout.readline(), 10)).split()[2] == b"20"
        process.terminate()
        await process.wait()


async def test_describe_get_and_events_show_the_events_of_an_object(tmp_path):
    async with kubectl(tmp_path) as tool:
        await tool.ok("create", "-f", "-", stdin=widget())
        uid = (await tool.json("get", "wd", "one"))["metadata"]["uid"]
        event = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": "one.1"},
            "involvedObject": {
                "apiVersion": f"{GROUP}/v1",
                "kind": "Widget",
                "name": "one",
                "namespace": "default",
                "uid": uid,
            },
            "reason": "Made",
            "message": "it is made",
            "type": "Normal",
            "source": {"component": "maker"},
            "lastTimestamp": "2026-07-01T08:00:00Z",
        }
        await tool.ok("create", "-f", "-", stdin=event)
        described = await tool.ok("describe", "wd", "one")
        assert "Size GB:  10" in described
        assert "maker  it is made" in described
        assert "it is made" in await tool.ok("get", "events")
        assert "it is made" in await tool.ok("events", "--for", "widget/one")


async def test_namespaces_and_built_in_kinds_can_be_created_patched_and_deleted(tmp_path):
    async with kubectl(tmp_path) as tool:
        assert await tool.ok("create", "namespace", "other") == "namespace/other created\n"
        assert "other         Active" in await tool.ok("get", "ns")
        await tool.ok("-n", "other", "create", "configmap", "c", "--from-literal=a=b")
        await tool.ok("-n", "other", "create", "secret", "generic", "s", "--from-literal=a=b")
        await tool.ok("-n", "other", "create", "serviceaccount", "bob")
        await tool.ok("-n", "other", "patch", "configmap", "c", "-p", '{"data":{"x":"y"}}')
        assert (await tool.json("-n", "other", "get", "cm", "c"))["data"] == {"a": "b", "x": "y"}
        await tool.ok("-n", "other", "apply", "-f", "-", stdin=widget(metadata=WITH_FINALIZER))
        deletion = asyncio.create_task(tool.ok("delete", "namespace", "other"))
        await tool.until_output("get", "ns", "other", "-o", "jsonpath={.metadata.deletionTimestamp}")
        assert "Terminating" in await tool.ok("get", "ns", "other")
        await tool.ok("-n", "other", "patch", "wd", "one", "--type=merge", "-p", '{"metadata":{"finalizers":null}}')
        assert await deletion == 'namespace "other" deleted\n'


async def test_delete_works_for_one_object_for_all_objects_and_for_the_crd(tmp_path):
    async with kubectl(tmp_path) as tool:
        for name in ("one", "two", "three"):
            await tool.ok("create", "-f", "-", stdin=widget(name))
        await tool.ok("delete", "wd", "one")
        assert (await tool.ok("delete", "wd", "--all")).count("deleted") == 2
        await tool.ok("delete", "crd", f"widgets.{GROUP}")
        assert (await tool.run("get", "wd")).code == 1
        await tool.ok("apply", "-f", "-", stdin=crd())
        assert "No resources found" in (await tool.run("get", "wd")).err


async def test_version_api_resources_and_explain_work(tmp_path):
    async with kubectl(tmp_path) as tool:
        assert "Server Version: v1.36.3" in await tool.ok("version")
        resources = [line.split() for line in (await tool.ok("api-resources")).splitlines()]
        assert ["widgets", "wd", f"{GROUP}/v1", "true", "Widget"] in resources
        assert "sizeGB\t<integer>" in await tool.ok("explain", "widget.spec")
        assert "enum: TCP, UDP" in await tool.ok("explain", "widget", "--recursive")
        assert await tool.ok("auth", "can-i", "create", "widgets") == "yes\n"
        refused = await tool.run("create", "deployment", "x", "--image=y")
        assert "protobuf for Deployment in apps/v1 is not supported by this local Kubernetes API" in refused.err


async def test_a_deployment_can_be_applied_given_a_new_image_and_deleted(tmp_path):
    async with kubectl(tmp_path) as tool:
        body = manifest("Deployment", {**WORKLOAD_SPEC, "replicas": 2}, ready_after="300ms")
        assert await tool.ok("apply", "-f", "-", stdin=body) == "deployment.apps/web created\n"
        await tool.ok("rollout", "status", "deploy/web", "--timeout=30s")
        assert (await tool.ok("get", "deploy")).split()[:9] == [
            *("NAME", "READY", "UP-TO-DATE", "AVAILABLE", "AGE"),
            *("web", "2/2", "2", "2"),
        ]
        assert await tool.ok("apply", "-f", "-", stdin=body) == "deployment.apps/web unchanged\n"
        await tool.ok("set", "image", "deploy/web", "main=web:2")
        await tool.ok("wait", "deploy/web", "--for=condition=Available", "--timeout=30s")
        assert "deployment.apps/web" in await tool.ok("get", "all")
        assert "web:2" in await tool.ok("describe", "deploy", "web")
        assert "deleted" in await tool.ok("delete", "deploy", "web")

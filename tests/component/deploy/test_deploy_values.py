"""A later run of `deploy` reuses the earlier values on request, and deletes no data because they are missing."""

from __future__ import annotations

import re

import pytest
import yaml

from hooks.component.model.names import INTEGER_VALUES
from tests.component.deploy.git_source import GIT_SOURCE, URL, running_source_controller
from tests.component.deploy.values_chart import CLAIM, chart
from tests.support.artifacts import pack
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, deploy_git  # `deploy` returns the exit code
from tests.support.component.upgrades import PVC
from tests.support.component.user import config_map, crd_manifest, custom_object

STATEFUL_SET = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: {{ .Values.replicas | default 1 }}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
"""
CONFIRM = "kubectl component confirm app -n default"
ENABLE_DISK = "--set", "disk.enabled=true,disk.size=1,text=a"


async def stored_specs(user):
    return [(await user.live(kind, "app"))["spec"] for kind in ("Component", "Blueprint")]


async def has_claim(user):
    live = await user.get(PVC, "data")
    return bool(live) and "deletionTimestamp" not in live["metadata"]


@pytest.mark.parametrize("flags", ["--timeout 0s", "--set disk.size=2,text=a", "--reuse-values --reset-values"])
async def test_a_run_without_some_earlier_values_writes_nothing_if_it_would_delete_data(user, flags, capsys):
    """No case sets `disk.enabled`. The first case has no values at all, and does not wait for the result."""
    assert await deploy(user, chart(), *ENABLE_DISK) == 0
    before = await stored_specs(user)
    assert await deploy(user, chart(other=config_map("b")), *flags.split()) == 1
    printed = capsys.readouterr().err
    assert ("not in this run: disk" in printed, f"would be lost with {PVC} default/data" in printed) == (True, True)
    assert await stored_specs(user) == before


async def test_values_may_be_omitted_if_no_data_is_lost_and_an_explicit_value_leaves_a_pvc_waiting(user):
    await deploy(user, chart(), *ENABLE_DISK)
    assert await deploy(user, chart(), "--set", "disk.enabled=true") == 0
    assert await has_claim(user)
    assert (await deploy(user, chart(), "--set", "disk.enabled=false"), await has_claim(user)) == (0, True)
    assert (await user.status())["unconfirmed"]


@pytest.mark.core
async def test_reused_values_are_merged_and_a_new_default_deletes_no_data(user, capsysbinary):
    assert await deploy(user, chart(enabled="true"), "--reuse-values", "--set", "a.b=1,a.c=1,d={1,2},e=1") == 0
    flags, merged = ("--reuse-values", "--set", "a.b=2,d[0]=3,e=null"), {"a": {"b": 2, "c": 1}, "d": [3]}
    capsysbinary.readouterr()
    assert await deploy(user, chart(enabled="true"), *flags, "-o", "yaml") == 0
    _blueprint, printed_component = yaml.safe_load_all(capsysbinary.readouterr().out)
    assert printed_component["spec"]["values"] == merged
    assert await deploy(user, chart(enabled="true"), *flags) == 0
    assert (await user.live("Component", "app"))["spec"]["values"] == merged
    assert (await deploy(user, chart(enabled="false"), "--reuse-values"), await has_claim(user)) == (1, True)


@pytest.mark.quick
async def test_dropping_a_value_is_refused_if_the_scale_down_would_delete_volumes(user):
    assert await deploy(user, chart(other=STATEFUL_SET), "--set", "replicas=2") == 0
    assert await deploy(user, chart(other=STATEFUL_SET)) == 1
    assert (await user.live("StatefulSet", "db"))["spec"]["replicas"] == 2


@pytest.mark.quick
async def test_dropping_a_value_is_refused_if_it_would_prune_the_owner_of_a_pvc(user):
    await user.install_crd(crd_manifest("db.example", "Database"))
    database = chart(optional=custom_object("db.example", "db", "Database"))
    assert await deploy(user, database, *ENABLE_DISK) == 0
    owner = {"apiVersion": "db.example/v1", "kind": "Database", "name": "db"}
    owner["uid"] = (await user.live("Database", "db"))["metadata"]["uid"]
    await user.apply(yaml.safe_load(CLAIM) | {"metadata": {"name": "data", "ownerReferences": [owner]}})
    assert (await deploy(user, database), await has_claim(user)) == (1, True)


@pytest.mark.core
async def test_a_run_that_cannot_be_rendered_does_not_let_the_next_run_delete_data(user):
    await deploy(user, chart(), *ENABLE_DISK)
    assert await deploy(user, chart(other='{{ fail "on purpose" }}')) == 1
    assert (await deploy(user, chart()), await has_claim(user)) == (0, True)


@pytest.mark.core
async def test_dropping_a_value_with_a_git_source_keeps_the_pvc_until_the_prune_is_confirmed(capsys):
    async with running_source_controller() as flux:
        await flux.release(GIT_SOURCE, "v2", pack(dict(chart().files)))  # publishes the chart under the tag v2
        assert await deploy_git(flux.user, URL, "--tag", "v2", *ENABLE_DISK) == 0
        assert (await deploy_git(flux.user, URL, "--tag", "v2"), await has_claim(flux.user)) == (0, True)
        printed = capsys.readouterr()
        assert "kubectl component confirm" in printed.out


async def test_the_namespace_is_created_on_request(user):
    assert await deploy(user, chart(), "-n", "new") == 1
    assert await deploy(user, chart(), "-n", "new", "--create-namespace") == 0
    assert await deploy(user, chart(), "--create-namespace") == 0


@pytest.mark.core
@pytest.mark.parametrize("flags", [(), ("--delete-data",)])
async def test_the_question_of_the_component_is_left_to_confirm(user, flags, capsys):
    assert await deploy(user, chart(), *ENABLE_DISK, "--profile", "recommended-v1") == 0
    assert await deploy(user, chart(), "--set", "disk.enabled=false", *flags) == 0
    printed = capsys.readouterr()
    result = printed.out.splitlines()[-1]
    assert result.startswith("Ready: ")
    assert re.findall("`(.+?)`", result) == [f"{CONFIRM} --keep", CONFIRM]
    assert ("--delete-data does not answer" in printed.err) == bool(flags)
    assert await has_claim(user)
    assert "kubectl annotate" not in await Commands(user)("component reconcile app")


@pytest.mark.core
async def test_an_integer_of_set_keeps_its_digits_as_long_as_its_value_is_used(user):
    packed = chart(other=config_map("shown", text="v{{ .Values.tag }}"))
    for words in (("--set", "tag=20270109"), ("--reuse-values", "--set", "text=a")):
        assert await deploy(user, packed, *words) == 0
        assert (await user.live("ConfigMap", "shown"))["data"] == {"text": "v20270109"}
    assert await deploy(user, packed, "--set", "tag=latest") == 0
    assert INTEGER_VALUES not in (await user.live("Component", "app"))["metadata"].get("annotations", {})

"""What `history`, `rollback` and `why` tell a user whose upgrade or deletion has gone wrong."""

from __future__ import annotations

import json
import re
import zlib
from base64 import b64decode

import pytest
import yaml

from hooks.component.model.names import ROLLBACK
from hooks.component.planning.offline import read_manifests
from hooks.component.render.fault import BadInput
from tests.component.commands.edits import HISTORY, in_one_line  # HISTORY: a spec that allows manual rollbacks
from tests.component.commands.pods import add_pod
from tests.support.component import pod_states
from tests.support.component.app import deployment, job, manifest
from tests.support.component.commands import Commands
from tests.support.component.faults import refuse
from tests.support.component.monitoring import events
from tests.support.component.rollbacks import claim, history_secrets, version_manifests
from tests.support.component.runs import hook_job
from tests.support.component.user import component, config_map, secret
from tests.support.rendering import chart
from tests.support.types import Object


def chart_with_version(number: str, **templates: str) -> Object:
    return chart(**templates) | {"Chart.yaml": f"apiVersion: v2\nname: shop\nversion: {number}\n"}


async def test_the_history_names_the_chart_and_the_changed_keys_but_not_their_values(user) -> None:
    page = config_map("a", text="{{ .Values.image.tag }}")
    for number, word in enumerate(("first-word", "other-word"), 1):
        if number > 1:  # both changes below must arrive as one revision
            await user.patch("Component", "app", {"spec": {"suspend": True}})
        await user.apply(secret("extra", values=f"password: {word}"))
        spec = {"values": {"image": {"tag": word, "name": "same"}}, "valuesFrom": [{"name": "extra"}], **HISTORY}
        await user.deploy_files(chart_with_version(f"1.{number}.0", a=page), **spec)
        await user.patch("Component", "app", {"spec": {"suspend": None}})
        await user.until_status("Ready")
    text = await Commands(user)("component history app")
    assert ["shop-1.1.0" in row for row in text.splitlines()[1:]] == [True, False]  # the rows below the header
    changes = "values: from Secret default/extra, image.tag; changed: ConfigMap/a"
    assert in_one_line(text).endswith(f"shop-1.2.0 1 in use {changes}")  # 1 is the number of objects
    assert "-word" not in json.dumps(await user.status())
    for item in await history_secrets(user):  # the latest release needs these keys, and ignores others
        content = json.loads(zlib.decompress(b64decode(item["data"]["manifests"])))
        assert content.keys() >= {"objects", "crds", "namespace"}


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_a_rollback_first_says_what_it_will_do(user, monkeypatch) -> None:
    monkeypatch.setenv("COMPONENT_PRUNE", "automatic")  # this cluster has no Deployment that shows the setting

    def files(text: str, **more: str) -> Object:
        login = yaml.safe_dump(secret("login", password=f"{text}-password", user="same"))
        migration = job("migrate", f"example.org/job:{text}", ready_after="1s")
        migration = migration.replace("\nspec:\n", "\nspec:\n  ttlSecondsAfterFinished: 3600\n")
        common = {"same": config_map("same"), "hook": hook_job("undo", "pre-rollback")}
        return chart(a=config_map("a", text=text), login=login, job=migration, data=claim(text), **common, **more)

    kubectl = Commands(user)
    kept = config_map("c").replace("annotations: {}", "annotations: {helm.sh/resource-policy: keep}")
    await user.install_files(files("old"), **HISTORY)
    await user.install_files(files("new", b=config_map("b"), c=kept), as_revision=2, **HISTORY)
    preview = (await kubectl("component rollback app --dry-run")).splitlines()
    assert preview[2:4] == ["Comes back without its data:", "  PersistentVolumeClaim default/old"]
    assert [line.strip() for line in preview if re.match(r" {4}[a-z-]+ {2}| {8}~ data", line)] == [
        "create     Job default/undo  (runs as a pre-rollback hook)",
        "change     ConfigMap default/a",
        "~ data.text: new → old",
        "re-create  Job default/migrate  (runs again)",
        "create     PersistentVolumeClaim default/old  (comes back EMPTY, without its earlier data)",
        "change     Secret default/login",
        "~ data.password: (hidden)",
        "delete     ConfigMap default/b",
        "orphan     ConfigMap default/c",
        "hold       PersistentVolumeClaim default/new  (is kept until you confirm its deletion WITH ITS DATA)",
    ]
    assert preview[-3].endswith("; the rollback would finish")
    assert not [line for line in preview if "kubectl" in line or "pruning comes last" in line]
    kubectl.forbidden = ("/secrets",)  # the command gets a 403 for the stored revisions
    assert "cannot be shown" in await kubectl("component rollback app --dry-run", code=1)
    assert ROLLBACK not in (await user.live("Component", "app"))["metadata"].get("annotations", {})
    kubectl.forbidden = ()
    assert (await kubectl("component rollback app")).splitlines()[: len(preview) - 1] == preview[:-1]
    assert "--undo" not in await kubectl("component why app")
    assert [name for name in "bc" if await user.get("ConfigMap", name)] == ["c"]
    assert await user.get("PersistentVolumeClaim", "new")


@pytest.mark.parametrize(
    ("history", "advice"),
    [
        (HISTORY, "To go back to revision 1, run: kubectl component rollback app -n default"),
        ({"rollback": {"history": 0}}, "To go back, deploy the previous files and values, or revert the commit."),
    ],
)
async def test_why_ends_with_advice_on_how_to_leave_a_stuck_rollout(user, history, advice) -> None:
    await user.install(*version_manifests("1"), **history)  # two ConfigMaps and the Deployment `web`
    await user.set_manifests(*version_manifests("2", takes="never"))
    await user.until_status("Processing", "web is not ready")
    assert in_one_line(await Commands(user)("component why app")).endswith(advice)


async def test_why_names_the_finished_pod_that_blocks_the_deletion_of_a_pvc(user) -> None:
    kubectl = Commands(user)
    await user.install_files(chart(data=claim("data"), hook=hook_job("seed", "post-install")))
    await user.patch("PersistentVolumeClaim", "data", {"metadata": {"finalizers": ["kubernetes.io/pvc-protection"]}})
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    await add_pod(user, await user.live("Job", "seed"), {"phase": "Succeeded"}, volumes=volumes)
    await user.delete("Component", "app")
    await user.until_status("Deleting", "pvc-protection")
    cause = (await kubectl.root_causes("component why app"))["Pod/pod-0"]
    assert cause["advice"].endswith("with its data, run `kubectl delete job.batch/seed -n default`")
    await user.delete("Pod", "pod-0")
    assert "kubectl patch" not in await kubectl("component why app")


@pytest.mark.parametrize(
    ("kind", "strategy", "pod_revision", "advised"),  # "new" is the workload's current revision
    [
        ("DaemonSet", "OnDelete", "old", True),
        ("DaemonSet", "RollingUpdate", "old", False),
        ("StatefulSet", "RollingUpdate", "old", True),
        ("StatefulSet", "RollingUpdate", "new", False),
    ],
)
async def test_why_names_a_pod_that_must_be_deleted(user, kind, strategy, pod_revision, advised) -> None:
    spec = yaml.safe_load(deployment("web"))["spec"] | {"updateStrategy": {"type": strategy}}
    del spec["replicas"]
    await user.deploy(manifest(kind, "web", "apps/v1", spec, ready_after="never"))
    await user.until_status("Ready" if strategy == "OnDelete" else "Processing/Processing", "ready")
    status = {"desiredNumberScheduled": 2} if kind == "DaemonSet" else {"updateRevision": "new"}
    await user.set_status(kind, "web", **status)
    await add_pod(user, await user.live(kind, "web"), pod_states.BAD_IMAGE, {"controller-revision-hash": pod_revision})
    assert ("kubectl delete pod/pod-0 -n default" in await Commands(user)("component why app")) == advised


async def test_why_does_not_quote_the_error_of_an_earlier_commit(cluster, user) -> None:
    await user.install(deployment("web", ready_after="1s"))
    refusal = refuse(cluster, "PATCH", "/deployments", 422, "a typing error")
    await user.set_manifests(deployment("web", ready_after="never"))
    await user.until_status("Error", "a typing error")
    assert any("a typing error" in event["message"] for event in await events(user, "Deployment"))
    refusal.remove()
    await user.until_state("Processing", "app", "Deployment default/web is not ready", within=300)
    assert "a typing error" not in await Commands(user)("component why app")


async def test_a_denial_by_an_admission_policy_gets_no_advice_to_replace_the_object(cluster, user) -> None:
    await user.install(config_map("a"))
    denial = "ValidatingAdmissionPolicy 'p' with binding 'b' denied request: text is immutable"
    refuse(cluster, "PATCH", "/configmaps", 422, denial)
    await user.set_manifests(config_map("a", text="new"))
    message = await user.until_status("Error", "the ValidatingAdmissionPolicy 'p' forbids this: change the manifest")
    assert "update-policy" not in message


def test_a_misspelled_kind_gets_a_suggestion() -> None:
    with pytest.raises(BadInput, match=r"a\.yaml: .* has no kind component: did you mean Component\?"):
        read_manifests([("a.yaml", component("app") | {"kind": "component"})])

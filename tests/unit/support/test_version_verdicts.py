"""Plants faults in the observations of a small upgrade, which the judge of `make compare-versions` must notice."""

from base64 import b64encode
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from comparisons.switching.snapshots import Key, Snapshot
from comparisons.versions.deployers import Outcome
from comparisons.versions.generated import have_same_shape
from comparisons.versions.history import Action, Step
from comparisons.versions.playing import Observation
from comparisons.versions.renders import CRD, Render
from comparisons.versions.verdicts import Judge, Result, Verdict
from hooks.component.model.remedies import CONFIRM_NEW_VALUES

WEB = Key("apps", "Deployment", "shop", "web")
SERVICE = Key("", "Service", "shop", "web")
LOGIN = Key("", "Secret", "shop", "login")
SETTINGS = Key("", "ConfigMap", "shop", "settings")
CLAIM = Key("", "PersistentVolumeClaim", "shop", "data")
WIDGETS = Key("apiextensions.k8s.io", CRD, "", "widgets.example.org")
RELEASE = Key("", "Secret", "shop", "component-release-shop")
INSTALL = Step(Action.INSTALL, Path("1"), ())
UPGRADE = Step(Action.UPGRADE, Path("2"), ())
REMOVE = Step(Action.REMOVE, Path("2"), ())
FAILED = Outcome("exit code 1")
HOOKS = ["Job/backup", "Job/migrate"]


def encoded(text: str) -> str:
    return b64encode(text.encode()).decode()


def single(key: Key, metadata: dict[str, Any] | None = None, **content: Any) -> Snapshot:
    meta = {"name": key.name, "uid": "first", "generation": 1} | (metadata or {})
    return {key: {"kind": key.kind, "metadata": meta, **content}}


def application(version: int, random: str) -> Snapshot:
    """Only the first version names a ServiceAccount. The generated values repeat the letter `random`."""
    pod = {"containers": [{"image": f"web:{version}"}]}
    account = {"serviceAccountName": "web"} if version == 1 else {}
    status = {"replicas": 1, "readyReplicas": 1, "availableReplicas": 1, "observedGeneration": 1}
    return (
        single(WEB, spec={"replicas": 1, "template": {"spec": pod | account}}, status=status)
        | single(SERVICE, spec={"ports": [{"port": 80}]})
        | single(LOGIN, data={"token": encoded(random * 12), "user": encoded("admin")})
        | single(SETTINGS, data={"id": random * 8, "time": f"170000000{version}"})
        | single(WIDGETS, spec={"group": "example.org"})
    )


def render(version: int) -> Render:
    objects = application(version, "t")
    for name in ("backup", "migrate"):
        objects |= single(Key("batch", "Job", "shop", name), {"annotations": {"helm.sh/hook": "pre-upgrade"}}, spec={})
    return Render(objects, {(LOGIN, ".data.token"), (SETTINGS, ".data.id"), (SETTINGS, ".data.time")}, set())


def observed(before: Snapshot, objects: Snapshot, **changes: Any) -> Observation:
    return Observation(Outcome(), before, objects, set(), Counter(), [], set())._replace(**changes)


def ours(**changes: Any) -> Observation:
    """Returns an upgrade that keeps the generated values."""
    upgrade = observed(
        application(1, "c"), application(2, "c"), pod_starts=Counter(["Deployment/web"]), hook_runs=HOOKS
    )
    return upgrade._replace(**changes)


def helm() -> Observation:
    return ours(before=application(1, "a"), objects=application(2, "b"), changed_secrets={"login/token"})


def failed_helm() -> Observation:
    return observed(application(1, "a"), application(1, "a"), outcome=FAILED)


def edited(key: Key, path: str, value: Any) -> Observation:
    upgrade = ours()
    *parents, name = path.split(".")
    part = upgrade.objects[key]
    for parent in parents:
        part = part[parent]
    part[name] = value
    return upgrade


def new_judge() -> Judge:
    return Judge("shop", {INSTALL: render(1), UPGRADE: render(2), REMOVE: render(2)})


def assert_worse(result: Result, reason: str) -> None:
    assert result.verdict is Verdict.WORSE
    assert reason in "\n".join(result.reasons)


PLANTS = {
    "wrong image": (edited(WEB, "spec.template.spec.containers", [{"image": "web:3"}]), "but 'web:3'"),
    "missing Service": (
        ours(objects={key: item for key, item in application(2, "c").items() if key != SERVICE}),
        "Service web is missing",
    ),
    "all objects gone": (ours(objects={}), "Deployment web is missing"),
    "changed Secret": (edited(LOGIN, "data.user", encoded("guest")), "but 'guest'"),
    "emptied CRD": (edited(WIDGETS, "spec", {}), "spec.group 'example.org', but None"),
    "empty token": (edited(LOGIN, "data.token", ""), "but ''"),
    "shorter token": (edited(LOGIN, "data.token", encoded("c" * 11)), "but 'ccccccccccc'"),
    "changed token": (edited(LOGIN, "data.token", encoded("d" * 12)), "generated value data.token"),
    "changed ID": (edited(SETTINGS, "data.id", "d" * 8), "generated value data.id"),
    "no restart": (ours(pod_starts=Counter()), "0 of 1 Pods have restarted"),
    "no available replica": (edited(WEB, "status.availableReplicas", 0), "Deployment web has not settled"),
    "question": (ours(outcome=Outcome(f"token would change. {CONFIRM_NEW_VALUES.action}")), "token would change"),
}
DISRUPTIONS = {
    "recreated Service": (edited(SERVICE, "metadata.uid", "second"), "deletes Service web and creates it again"),
    "extra Pods": (ours(pod_starts=Counter({"Deployment/web": 2})), "2 with the Component"),
    "extra hook": (ours(hook_runs=[*HOOKS, "Job/migrate"]), "hook runs"),
    "swapped hooks": (ours(hook_runs=HOOKS[::-1]), "order of hooks"),
    "briefly changed Secret": (ours(changed_secrets={"login/user"}), "changes the Secret value login/user"),
    "needless confirmation": (ours(outcome=Outcome(confirmed=True)), "asks for a confirmation"),
}
"""These faults show only beside a successful run of Helm."""


def test_an_upgrade_without_a_fault_is_better_whether_helm_fails_or_not() -> None:
    judge = new_judge()
    for with_helm in (helm(), failed_helm(), helm()):
        assert judge.judge(UPGRADE, with_helm, ours()).verdict is Verdict.BETTER


@pytest.mark.parametrize("name", PLANTS | DISRUPTIONS)
def test_a_fault_is_worse(name: str) -> None:
    planted, reason = (PLANTS | DISRUPTIONS)[name]
    assert_worse(new_judge().judge(UPGRADE, helm(), planted), reason)


@pytest.mark.parametrize("name", PLANTS)
def test_a_fault_is_worse_if_helm_fails_in_that_step(name: str) -> None:
    planted, reason = PLANTS[name]
    assert_worse(new_judge().judge(UPGRADE, failed_helm(), planted), reason)


@pytest.mark.parametrize("name", PLANTS)
def test_a_fault_is_worse_if_helm_has_failed_earlier(name: str) -> None:
    planted, reason = PLANTS[name]
    judge = new_judge()
    judge.judge(INSTALL, observed({}, {}, outcome=FAILED), observed({}, application(1, "c")))
    assert_worse(judge.judge(UPGRADE, helm(), planted), reason)


def test_hooks_must_follow_the_template_if_helm_fails() -> None:
    assert_worse(new_judge().judge(UPGRADE, failed_helm(), ours(hook_runs=HOOKS[::-1])), "hook runs")


def test_a_stop_on_both_sides_must_not_lose_objects() -> None:
    assert new_judge().judge(UPGRADE, failed_helm(), ours(outcome=FAILED)).verdict is Verdict.BOTH_STOP
    assert_worse(new_judge().judge(UPGRADE, failed_helm(), ours(outcome=FAILED, objects={})), "loses Secret login")


def test_a_value_that_the_server_has_also_rewritten_for_helm_is_no_fault() -> None:
    rewritten = edited(SERVICE, "spec.ports", [{"port": "80"}])
    judge = new_judge()
    judge.judge(UPGRADE, rewritten, rewritten)
    assert judge.judge(UPGRADE, failed_helm(), rewritten).verdict is Verdict.BETTER


def test_a_field_of_another_version_counts_against_the_side_that_keeps_it() -> None:
    stale = ours()
    stale.objects[WEB]["spec"]["template"]["spec"] |= {"serviceAccountName": "web", "serviceAccount": "web"}
    assert new_judge().judge(UPGRADE, stale, ours()).verdict is Verdict.BETTER
    assert_worse(new_judge().judge(UPGRADE, ours(), stale), "serviceAccountName")


def test_a_removal_must_delete_the_release_secret() -> None:
    removed = observed(application(2, "c"), {})
    assert new_judge().judge(REMOVE, removed, removed).verdict is Verdict.EQUAL
    assert_worse(new_judge().judge(REMOVE, removed, removed._replace(records={RELEASE})), f"leaves {RELEASE}")


def test_only_the_release_secret_may_remain_with_a_volume() -> None:
    removed = observed(application(2, "c"), single(CLAIM))
    assert new_judge().judge(REMOVE, removed, removed._replace(records={RELEASE})).verdict is Verdict.EQUAL
    history = RELEASE._replace(name="component-history-first-1")
    assert_worse(new_judge().judge(REMOVE, removed, removed._replace(records={history})), f"leaves {history}")


def test_a_removal_must_delete_the_objects_if_helm_fails() -> None:
    kept = observed(application(2, "c"), application(2, "c"))
    assert_worse(new_judge().judge(REMOVE, failed_helm(), kept), "Deployment web exists only")


def test_a_deletion_that_hangs_on_both_sides_is_not_better() -> None:
    held = observed({}, single(CLAIM, {"deletionTimestamp": "2025-01-01T00:00:00Z"}))
    assert new_judge().judge(REMOVE, held._replace(outcome=FAILED), held).verdict is Verdict.BOTH_STOP


def test_certificates_may_differ_in_length_but_not_be_empty() -> None:
    short, long = (f"-----BEGIN CERTIFICATE-----\n{'A' * size}\n-----END CERTIFICATE-----\n" for size in (64, 80))
    assert have_same_shape(short, long)
    assert have_same_shape(encoded(short), encoded(long))
    assert not have_same_shape(encoded(short), "")

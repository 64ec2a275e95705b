"""`confirm` shows the whole difference between the running and the waiting revision, but no secret value."""

from __future__ import annotations

import asyncio
import json
from base64 import b64encode
from copy import deepcopy
from typing import Any

import pytest
import yaml

from hooks.cli.commands.confirm.difference_report import MAX_SCHEMA_FIELDS, Difference, report_difference
from hooks.cli.commands.confirm.object_changes import RevisionComparison
from hooks.cli.components.revisions import locate_running
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.previews.output import PlanReport, as_text
from hooks.component.model.kinds import CRD
from hooks.component.model.names import RECONCILE_POLICY
from hooks.component.model.redaction import Redactor
from hooks.component.model.secret_fields import find_secret_fields
from hooks.component.model.status import OperationResult
from hooks.component.stored import StoredRevision
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands, fake_host
from tests.support.component.gates import APPROVAL
from tests.support.component.runs import hook_job
from tests.support.component.user import component, config_map, crd_manifest, secret
from tests.support.faults import inject, matching, respond_with_status
from tests.support.types import Object

pytestmark = pytest.mark.quick
UPGRADE = {"type": "Upgrade", "revision": 2}
WAITS = "Ready/WaitingForApproval"


def widget(name: str = "w", kind: str = "Widget", annotations: Object | None = None, **spec: Any) -> Object:
    metadata = {"name": name, "annotations": annotations} if annotations else {"name": name}
    return {"apiVersion": "example.org/v1", "kind": kind, "metadata": metadata, "spec": spec}


def hook(events: str, name: str = "h", **spec: Any) -> Object:
    return widget(name, annotations={"helm.sh/hook": events}, **spec)


def revision(*objects: Object, decoys: list[Object] | None = None, **changes: Any) -> StoredRevision:
    """`decoys` are the objects as other secret inputs would render them."""
    redactor = Redactor()
    redactor.learn(list(objects))
    fields = find_secret_fields(objects, decoys or objects, redactor)
    return StoredRevision(list(objects), (), "default", fields, operation=UPGRADE)._replace(**changes)


def app(status: Object | None = None, **spec: Any):
    metadata = {"name": "app", "namespace": "default", "uid": "1"}
    return require_component(component("app", **spec) | {"metadata": metadata, "status": status or {}})


def compare(running: StoredRevision | None, waiting: StoredRevision, **spec: Any) -> PlanReport:
    owner = app(**spec)
    owner.redactor.learn([*(running.objects if running else ()), *waiting.objects])
    changes = RevisionComparison(owner, waiting, cluster_scoped=[CRD]).compare(running)
    return report_difference(Difference("Title", 2, 1, changes))


def field_lines(report: PlanReport) -> list[str]:
    return [line[8:] for line in as_text(report).splitlines() if line.startswith(" " * 8)]


def headings(report: PlanReport) -> list[str]:
    lines = (line for line in map(str, report.lines) if line.startswith(" " * 4) and line[4] != " ")
    return [" ".join(line.split()) for line in lines]


def everything(report: PlanReport) -> str:
    return as_text(report) + json.dumps(report.data)


A, B = {"name": "a", "v": 1}, {"name": "b", "v": 2}


@pytest.mark.parametrize(
    ("old", "new", "lines"),
    [
        (1, True, ["~ spec.x: 1 → true"]),
        (None, "null", ['~ spec.x: null → "null"']),
        ([{"from": "a"}], [{}], ["+ spec.x[0]: {}", "- spec.x[0].from: a"]),
        ([{"from": "a"}], [], ["+ spec.x: []", "- spec.x[0].from: a"]),
        ([A], [A, B], ["+ spec.x[b].v: 2"]),
        ([A], [B, A], ["+ spec.x[b].v: 2", '~ spec.x (order): ["a"] → ["b", "a"]']),
        (["a"], ["a", "b"], ['~ spec.x: ["a"] → ["a", "b"]']),
        (
            ["-c", 'say "a"\nb'],
            ["-c", 'say "a"\nc'],
            ["~ spec.x:", "      - -c", '      - say "a"', "    -   b", "    +   c"],
        ),
        ("a\n", "a\nb\r# c\x1b[2K\n", ["~ spec.x:", "      a", "    + b\\r# c\\x1b[2K"]),
        (
            "1\n2\n3\n4\n5\n6\nold",
            "1\n2\n3\n4\n5\n6\nnew",
            [
                "~ spec.x:",
                "      1",
                "      2",
                "    … 2 unchanged lines",
                "      5",
                "      6",
                "    - old",
                "    + new",
            ],
        ),
        ({"k": 1}, {"k": 1, "a\n    new  Pod": 1}, ["+ spec.x.a\\n    new  Pod: 1"]),
    ],
)
def test_each_change_of_a_field_is_shown(old, new, lines):
    assert field_lines(compare(revision(widget(x=old)), revision(widget(x=new)))) == lines


def test_nothing_is_ignored_or_shortened():
    changed = widget(x="long" * 500) | {"apiVersion": "example.org/v2", "status": {"phase": None}}
    changed["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": "{}"}
    report = compare(revision(widget(x="short"), widget("same")), revision(changed, widget("same")))
    [found] = report.data["objects"]
    assert {field["path"]: field["new"] for field in found["fields"]} == {
        "apiVersion": "example.org/v2",
        "spec.x": "long" * 500,
        "metadata.annotations.kubectl.kubernetes.io/last-applied-configuration": "{}",
        "status.phase": None,
    }
    assert "long" * 500 in as_text(report)


def test_a_long_value_cannot_forge_a_line_on_a_terminal(monkeypatch):
    value = f"`{' ' * 21}    removed    Pod default/a` (HTTP 400, trace b)"
    report = compare(revision(widget(y=1)), revision(widget(x=value, y=1)))
    assert field_lines(report) == [f"+ spec.x: {value}"]
    monkeypatch.setattr("hooks.cli.previews.output.terminal_width", lambda: 40)
    first, *others = field_lines(report)
    assert first + "".join(line.removeprefix("      ↪ ") for line in others) == f"+ spec.x: {value}"
    assert others[0].startswith("      ↪ ")


def test_hooks_are_shown_if_they_run_or_differ():
    same = [hook("pre-upgrade", "same", run="1\n2\n3\n4\n5\n6\n"), hook("pre-install", "idle", run="idle")]
    running = revision(*same, hook("pre-delete", "last", run="a", same="b"), hook("test", "gone", run="c"))
    waiting = revision(*same, hook("pre-delete", "last", run="d", same="b"), hook("post-rollback", "undo", run="e"))
    report = compare(running, waiting)
    assert headings(report) == [
        "removed Widget default/gone (test; does not run now)",
        "changed Widget default/last (pre-delete; does not run now)",
        "unchanged Widget default/same (pre-upgrade; runs in this release)",
        "new Widget default/undo (post-rollback; does not run now)",
    ]
    lines = field_lines(report)
    assert {"- spec.run: c", "~ spec.run: a → d", "      3", "+ spec.run: e"} <= set(lines)
    assert "  spec.same: b" not in lines
    assert report.summary == "new: 1, changed: 1, removed: 1; Helm hooks that run: 1"


@pytest.mark.parametrize(
    ("spec", "operation", "running"),
    [
        ({}, UPGRADE, ["post-upgrade"]),
        ({}, UPGRADE | {"type": "Install"}, ["pre-install"]),
        ({}, UPGRADE | {"stage": "Done"}, []),
        ({"runTests": True}, UPGRADE, ["post-upgrade", "test"]),
        ({"skipHooks": True}, UPGRADE, []),
    ],
)
def test_the_operation_and_the_spec_decide_which_hooks_run(spec, operation, running):
    hooks = [hook(event, event) for event in ("post-upgrade", "pre-install", "test")]
    report = compare(revision(*hooks), revision(*hooks, operation=operation), **spec)
    assert [item["name"] for item in report.data["objects"] if item["hook"]["runs"]] == running


def test_hooks_with_the_same_name_are_compared_one_by_one():
    kept = hook("pre-delete", run="kept")
    running = revision(hook("post-delete", run="a"), kept)
    report = compare(running, revision(kept, hook("post-delete", run="b"), hook("test", run="c")))
    assert [line for line in field_lines(report) if "spec.run" in line] == ["~ spec.run: a → b", "+ spec.run: c"]
    assert all("another hook has the same name" in heading for heading in headings(report))


def test_another_default_namespace_moves_only_the_objects_that_follow_it():
    crd = yaml.safe_load(crd_manifest("example.org", "Global"))
    crd["spec"]["scope"] = "Cluster"
    fixed = widget("fixed") | {"metadata": {"name": "fixed", "namespace": "default"}}
    objects = (crd, widget(kind="Global"), fixed, widget(x=1))
    report = compare(revision(*objects), revision(*objects, namespace="other"))
    assert headings(report) == ["removed Widget default/w", "new Widget other/w"]
    assert field_lines(report) == ["+ apiVersion: example.org/v1", "+ spec.x: 1"]


def test_an_object_that_was_applied_only_once_is_shown_whole_when_that_ends():
    once = {RECONCILE_POLICY: "once"}
    first, second = (revision(widget(annotations=once, x=x)) for x in (1, 2))
    kept = compare(first, second)
    assert (field_lines(kept), "from updating" in headings(kept)[0]) == (["~ spec.x: 1 → 2"], True)
    assert "  spec.x: 2" in field_lines(compare(second, revision(widget(x=2))))


def test_a_job_that_runs_again_is_shown_whole():
    job = widget(kind="Job", annotations={"argocd.argoproj.io/hook": "PreSync"}, run="a") | {"apiVersion": "batch/v1"}
    changed = job | {"spec": {"run": "a", "x": 1}}
    assert field_lines(compare(revision(job), revision(job))) == []
    assert "  spec.run: a" in field_lines(compare(revision(job), revision(job), argoOrder=True))
    assert "  spec.run: a" in field_lines(compare(revision(job), revision(changed)))


def test_the_text_says_that_it_leaves_out_a_large_schema_and_the_data_has_it():
    crd = yaml.safe_load(crd_manifest("example.org"))
    properties = {f"p{number}": {"type": "string"} for number in range(MAX_SCHEMA_FIELDS)}
    crd["spec"]["versions"][0]["schema"] = {"openAPIV3Schema": {"properties": properties}}
    assert "p199.type: string" in as_text(compare(None, revision(crd)))
    properties["last"] = {"type": "string", "default": "root"}
    report = compare(None, revision(crd))
    text = as_text(report)
    assert ("p199" in text, "p199" in json.dumps(report.data), "last.default: root" in text) == (False, True, True)
    assert ("! 201 fields of the schema are not shown" in text, "only -o json shows: 1" in text) == (True, True)


def test_secrets_show_only_their_keys_also_as_hooks():
    login = secret("login") | {"stringData": {"pin": "true"}}
    login["metadata"]["annotations"] = {
        "helm.sh/hook": "pre-upgrade",
        "kubectl.kubernetes.io/last-applied-configuration": "exported-password",
    }
    report = compare(revision(secret("s", a="first")), revision(secret("s", a="second"), login))
    assert {"~ data.a: (hidden) → (hidden)", "+ data.pin: (hidden)"} <= set(field_lines(report))
    encoded = [b64encode(text).decode() for text in (b"first", b"second", b"true")]
    assert [text for text in ("exported-password", *encoded) if text in everything(report)] == []
    assert "(hidden) replaces" in as_text(report)


def test_what_comes_from_a_secret_input_is_hidden_on_both_sides():
    def render(word: str, order: int = 1) -> Object:
        users = [{"name": word}, A, B][::order]
        return widget(name=f"w-{len(word)}", image=word, args=["run", word], text=f"public\n{word}", users=users)

    running = revision(render("old-one"), decoys=[render("decoyed")])
    waiting = revision(render("new-one", -1), decoys=[render("decoyed", -1)])
    public = revision(render("visible", -1))
    for before, after in ((running, waiting), (None, waiting), (running, public)):
        assert "-one" not in everything(compare(before, after))
    lines = field_lines(compare(running, waiting))
    assert lines[1:6] == [
        '~ spec.args: ["run", "(hidden)"] → ["run", "(hidden)"]',
        "~ spec.text:",
        "      public",
        "    - (hidden)",
        "    + (hidden)",
    ]


def test_a_value_that_a_secret_one_replaces_is_hidden():
    waiting = revision(widget(x="new"), decoys=[widget(x="decoy")])
    assert field_lines(compare(revision(widget(x="earlier")), waiting)) == ["~ spec.x: (hidden) → (hidden)"]


def test_all_values_are_hidden_if_the_secret_fields_are_unknown():
    report = compare(None, revision(widget(image="password"), secret_fields=None))
    assert ("password" in everything(report), "all values are hidden" in headings(report)[0]) == (False, True)


def test_the_data_of_a_secret_hides_its_copies_but_no_names_and_switches():
    decoy = secret("s", a="cluster-admin", b="true", c="3", d="a-password", e="12345678")
    public = widget(role={"name": "cluster-admin"}, on=True, text="true", replicas=3, pin=12345678)
    public["spec"]["args"] = ["--all=true", "--key=a-password"]
    assert field_lines(compare(revision(decoy), revision(decoy, public)))[1:] == [
        "+ spec.role.name: cluster-admin",
        "+ spec.on: true",
        '+ spec.text: "true"',
        "+ spec.replicas: 3",
        "+ spec.pin: (hidden)",
        '+ spec.args: ["--all=true", "--key=(hidden)"]',
    ]


def test_a_copy_in_a_secret_hides_no_script_and_no_ordinary_word_but_a_password():
    decoy = secret("s", a="psql -c 'drop table orders'", b="orders", c="dummy")
    public = widget(script="psql -c 'drop table orders'", password="dummy", url="db://admin:dummy@db")
    assert field_lines(compare(revision(decoy), revision(decoy, public)))[1:] == [
        "+ spec.script: psql -c 'drop table orders'",
        "+ spec.password: (hidden)",
        "+ spec.url: db://admin:(hidden)@db",
    ]


RESULT = OperationResult(values="v", objects="o", hooks="h")
RUNNING = {
    "operation": UPGRADE | {"result": RESULT.model_dump()},
    "release": {"revision": 2, "target": "digest"},
    "history": [{"revision": 1, "secret": "history"}],
}
PASSED = {"revision": 2, "secret": "gate", "manifests": RESULT.manifests}
RELEASE = "component-release-app"


@pytest.mark.parametrize(
    ("changes", "secrets"),
    [
        ({"gate": {"passed": PASSED}}, ["gate", RELEASE]),
        ({}, [RELEASE]),
        ({"gate": {"passed": PASSED | {"revision": 1}}}, [RELEASE]),
        ({"gate": {"passed": PASSED | {"manifests": "other"}}}, [RELEASE]),
        ({"gate": {"passed": PASSED | {"revision": 3}}}, ["gate"]),
        ({"gate": {"passed": PASSED}, "operation": UPGRADE | {"rollback": {"to": 1}}}, ["history"]),
        ({"release": {"revision": 1, "target": "digest"}}, []),
        ({"operation": None}, None),
    ],
)
def test_the_base_is_the_revision_that_runs(changes, secrets):
    places = locate_running(app(deepcopy(RUNNING) | changes))
    assert (places and [place.secret for place in places]) == secrets


def chart(step: str, *others: str) -> Object:
    migration = hook_job("migrate", "pre-install,pre-upgrade").replace("job:1", f"job:{step}")
    templates = {f"templates/{number}.yaml": text for number, text in enumerate((migration, *others))}
    return {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}"} | templates


async def plan_of(run: Commands) -> Object:
    return json.loads(await run("component confirm app --dry-run -o json"))["waiting"][0]["release"]["plan"]


async def test_each_approver_sees_the_difference_or_the_role_for_it(cluster, user):
    run = Commands(user, fake_host())
    await user.deploy_files(chart("add-index", config_map("a", text="old")), release=APPROVAL)
    await user.until_status("Pending/WaitingForApproval")
    first = await run("component confirm app --yes")
    assert ("all of it is shown as new" in first, "+ data.text: old" in first, "job:add-index" in first) == (
        True,
        True,
        True,
    )
    await user.until_status("Ready/Ready")
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "admin-too"}}
    role["rules"] = [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]
    await user.deploy_files(chart("drop-orders", config_map("a", text="new"), json.dumps(role)), release=APPROVAL)
    await user.until_status(WAITS)

    text = await run("component confirm app --dry-run")
    difference, _, in_cluster = text.partition("In the cluster")
    assert "new        ClusterRole admin-too\n" in difference
    assert ('+ rules[0].verbs: ["*"]' in difference, "~ data.text: old → new" in difference) == (True, True)
    assert ("job:drop-orders" in difference, "job:drop-orders" in in_cluster) == (True, False)
    assert ("change     ConfigMap default/a" in in_cluster, "data.text" in in_cluster) == (True, False)

    with inject(cluster.net, KUBE, respond_with_status(403, "Forbidden"), matching(path="/configmaps|/jobs|-release-")):
        assert (await run("component confirm app --dry-run")).startswith(difference)

    run.forbidden = ("/secrets",)
    hidden = await run("component confirm app --dry-run")
    assert ("update ConfigMap default/a: data.text" in hidden, "drop-orders" in hidden) == (True, False)
    printed = yaml.safe_load(hidden[hidden.index("---") :].partition("\n\n")[0])
    assert printed["metadata"] == {"name": "approve-app", "namespace": "default"}
    assert printed["rules"][0]["verbs"] == ["get", "list", "patch", "approve"]
    assert printed["rules"][1]["resourceNames"] == ["component-gate-app-1", "component-gate-app-2"]
    revisions = (await plan_of(run))["revisions"]
    assert (revisions["contentHidden"], revisions["role"]) == (True, printed)
    await user.apply(printed)


async def test_without_the_running_revision_the_waiting_one_is_shown_whole(user):
    run = Commands(user, fake_host())
    await user.install(config_map("a", text="same"), config_map("b"))
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await asyncio.sleep(5)
    await user.deploy(config_map("a", text="same"), config_map("c"), release=APPROVAL)
    await user.patch("Component", "app", {"spec": {"suspend": False}})
    await user.until_status(WAITS)
    assert [item["name"] for item in (await plan_of(run))["revisions"]["objects"]] == ["b", "c"]

    run.forbidden = (RELEASE,)
    revisions = (await plan_of(run))["revisions"]
    actions = {item["name"]: item["action"] for item in revisions["objects"]}
    assert actions == {"a": "new", "b": "removed", "c": "new"}
    assert "everything is shown as new" in revisions["notes"][0]
    assert revisions["role"]["rules"][1]["resourceNames"][2:] == [RELEASE]


async def test_an_encrypted_revision_names_the_key_that_opens_it(user):
    run = Commands(user, fake_host())
    foreign = secret("login", password="a-password")
    foreign["metadata"]["namespace"] = "kube-system"
    await user.deploy(json.dumps(foreign), release=APPROVAL)
    await user.until_status("Pending/WaitingForApproval")
    run.forbidden = ("component-operator-random",)
    revisions = (await plan_of(run))["revisions"]
    [note] = revisions["notes"]
    assert (revisions["contentHidden"], revisions["role"]) == (True, None)
    assert ("encrypted" in note, "get the Secret component-operator-random" in note) == (True, True)

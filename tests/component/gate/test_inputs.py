"""Only the contents of Secrets pass the gate without an approval. Other changes of the inputs wait."""

from __future__ import annotations

import asyncio
from base64 import b64decode, b64encode
from datetime import timedelta

import pytest
import yaml

from hooks.component.model.names import APPROVE, RECONCILE_AT
from tests.support.component.app import deployment
from tests.support.component.commands import Commands, fake_host
from tests.support.component.gates import APPROVAL, AT_NINE
from tests.support.component.rollbacks import config_map_text
from tests.support.component.runs import RunRecorder, hook_job
from tests.support.component.user import config_map, crd_manifest, secret
from tests.support.rendering import chart

pytestmark = pytest.mark.core
WINDOW = {"windows": [AT_NINE | {"schedule": "2 10 * * *", "duration": "1m"}]}
"""It opens two minutes after the beginning of a test."""
WAITS = "Ready/WaitingForApproval"


async def install(user, files, **spec) -> None:
    await user.deploy_files(files, release=APPROVAL, requeueInterval="1m", **spec)
    await user.until_status("Pending/WaitingForApproval")
    await Commands(user, fake_host())("component confirm app --yes")
    await user.until_status("Ready/Ready")


def values_secret(**changes):
    values = {"password": "first-password", "tag": 1, "b": True, "c": False} | changes
    return secret("values", values=yaml.safe_dump(values))


def plain_inputs(**data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "inputs"}, "data": data}


def login(text: str = "{{ .Values.password }}", name: str = "login") -> str:
    return f"apiVersion: v1\nkind: Secret\nmetadata: {{name: {name}}}\nstringData: {{password: '{text}'}}\n"


def web(annotation: str = "none") -> str:
    manifest = yaml.safe_load(deployment("web", ready_after="1s"))
    manifest["spec"]["template"]["metadata"]["annotations"] = {"trigger": "TRIGGER"}
    return yaml.safe_dump(manifest).replace("TRIGGER", f"'{annotation}'")


async def password(user, name: str = "login") -> str:
    return b64decode((await user.live("Secret", name))["data"]["password"]).decode()


async def rotate(user, **changes) -> None:
    await user.apply(values_secret(password="second-password", **changes))
    await asyncio.sleep(70)


async def confirm(user, answer: str = "--yes") -> str:
    output = await Commands(user, fake_host())(f"component confirm app {answer}")
    await asyncio.sleep(20)
    return output


FROM_SECRET = {"valuesFrom": [{"name": "values"}]}
OTHER_CHANGES = {
    "replicas": web().replace("replicas: 1", "replicas: {{ .Values.tag }}"),
    "annotation": web("proxy:{{ .Values.tag }}"),
    "new hook": f"{{{{ if .Values.c }}}}\n{hook_job('reset', 'post-upgrade')}{{{{ end }}}}",
    "delete hook": hook_job("last", "pre-delete").replace("job:1", "job:{{ .Values.tag }}"),
}


@pytest.mark.parametrize("template", OTHER_CHANGES.values(), ids=OTHER_CHANGES)
async def test_a_secret_that_changes_more_than_secrets_waits_and_is_named(cluster, user, template):
    await user.apply(values_secret())
    await install(user, chart(login=login(), other=template), **FROM_SECRET)
    runs = RunRecorder(cluster)
    await rotate(user, tag=2, c=True)
    named = "The new content of the Secrets default/values, default/login is not applied yet"
    await user.until_status(WAITS, named)
    assert (await password(user), runs.take_started()) == ("first-password", [])
    warnings = [event for event in await user.events() if event["type"] == "Warning"]
    assert [event["reason"] for event in warnings if named in event["message"]] == ["SecretWaiting"]
    await confirm(user)
    assert await password(user) == "second-password"


@pytest.mark.parametrize("trigger", ["{{ .Values.password | sha256sum }}", "{{ randAlphaNum 5 }}"])
async def test_a_rotation_passes_with_the_annotation_that_restarts_the_pods(user, trigger):
    await user.apply(values_secret())
    hook = login(name="copy, annotations: {helm.sh/hook: 'pre-install,pre-upgrade'}")
    await install(user, chart(login=login(), hook=hook, web=web(trigger)), **FROM_SECRET)
    before = (await user.live("Deployment", "web"))["spec"]
    await rotate(user)
    await user.until_status("Ready/Ready")
    assert (await password(user), await password(user, "copy")) == ("second-password", "second-password")
    assert (await user.live("Deployment", "web"))["spec"] != before


async def test_a_rotation_passes_after_changes_that_no_template_sees(user):
    await user.apply(values_secret())
    files = chart(login=login())
    await install(user, files, **FROM_SECRET)
    await user.deploy_files(files | {"README.md": "A shop"}, release=APPROVAL, timeout="7m", **FROM_SECRET)
    await user.annotate("Component", "app", {"team": "blue"})
    await asyncio.sleep(10)
    await rotate(user)
    assert await password(user) == "second-password"


async def test_a_commit_waits_if_its_markdown_file_fills_a_secret(user):
    files = chart(login=login('{{ .Files.Get "notes.md" }}'))
    await install(user, files | {"notes.md": "first"})
    await user.deploy_files(files | {"notes.md": "second"}, release=APPROVAL)
    await user.until_status(WAITS)


LATER = login('{{ if eq .Values.password "first-password" }}first-password{{ else }}of-the-commit{{ end }}')


@pytest.mark.parametrize("is_approved_before", [False, True])
async def test_a_commit_that_renders_the_same_cannot_use_a_later_rotation(user, is_approved_before):
    async def commit(template: str) -> None:
        await user.deploy_files(chart(login=template, a=config_map("a")), release=APPROVAL | WINDOW, **FROM_SECRET)
        await asyncio.sleep(10)

    await user.apply(values_secret())
    await commit(login())
    await confirm(user, "--yes" if is_approved_before else "--yes --now")
    await commit(LATER)
    await asyncio.sleep(150 if is_approved_before else 0)
    await user.until_status("Ready/Ready")
    await rotate(user)
    await user.until_status(WAITS)
    assert await password(user) == "second-password"  # what the approved templates would write


async def test_an_open_window_accepts_the_templates_of_a_commit_that_renders_the_same(user):
    await user.apply(values_secret())
    await user.deploy_files(chart(login=login()), release=WINDOW, **FROM_SECRET)
    await asyncio.sleep(130)
    await user.deploy_files(chart(login=LATER), release=WINDOW, **FROM_SECRET)
    await asyncio.sleep(60)
    await rotate(user)
    assert await password(user) == "of-the-commit"


async def test_a_lookup_passes_into_a_secret_and_waits_with_a_lasting_token_for_anything_else(user):
    found = '(lookup "v1" "ConfigMap" "default" "inputs").data'
    await user.apply(plain_inputs(password="first-password", text="first"))
    await install(
        user,
        chart(
            login=login(f"{{{{ {found}.password }}}}"),
            a=config_map("a", text="TEXT").replace("TEXT", f"{{{{ {found}.text }}}}"),
        ),
    )
    await user.apply(plain_inputs(password="second-password", text="first"))
    await asyncio.sleep(70)
    assert await password(user) == "second-password"

    await user.apply(plain_inputs(password="second-password", text="second"))
    await user.until_status(WAITS)
    token = (await user.status())["gate"]["waiting"]["token"]
    await asyncio.sleep(130)
    assert "~ data.text: first → second" in await confirm(user, "--dry-run")
    assert await config_map_text(user) == "first"
    await user.annotate("Component", "app", {APPROVE: token})
    await user.until_status("Ready/Ready")
    assert await config_map_text(user) == "second"


LOOKED_UP = '{{ (lookup "v1" "Secret" "default" "other").data.word | b64dec }}'


async def test_a_looked_up_secret_that_changes_only_an_idle_hook_is_named_with_that_hook(user):
    await user.apply(secret("other", word="first-word"))
    await install(user, chart(a=config_map("a"), hook=hook_job("last", "pre-delete").replace("job:1", LOOKED_UP)))
    await user.apply(secret("other", word="second-word"))
    await asyncio.sleep(70)
    named = "The new content of the Secret default/other is not applied yet"
    await user.until_status(WAITS, named)
    assert (await user.status())["gate"]["waiting"]["changes"] == ["change the Helm hook Job last"]
    assert "SecretWaiting" in [event["reason"] for event in await user.events() if named in event["message"]]
    await confirm(user)
    await user.until_status("Ready/Ready")


@pytest.mark.parametrize(("changes", "waits"), [({}, False), ({"tag": 2}, True)])
async def test_plan_says_whether_a_changed_secret_would_wait(user, tmp_path, changes, waits):
    await user.apply(values_secret())
    await install(user, chart(login=login(), web=OTHER_CHANGES["replicas"]), **FROM_SECRET)
    live = await user.live("Component", "app")
    component = {
        "apiVersion": live["apiVersion"],
        "kind": "Component",
        "metadata": {"name": "app"},
        "spec": live["spec"],
    }
    (tmp_path / "a.yaml").write_text(
        yaml.safe_dump_all([component, values_secret(password="second-password", **changes)])
    )
    plan = await Commands(user, fake_host())(f"component plan -f {tmp_path}/a.yaml")
    assert "Secret default/login" in plan
    assert ("this release waits for an approval" in plan, "second-password" in plan) == (waits, False)


async def test_an_object_that_a_new_api_switches_on_waits(user):
    optional = f'{{{{ if .Capabilities.APIVersions.Has "example.org/v1" }}}}\n{config_map("b")}{{{{ end }}}}'
    await install(user, chart(a=config_map("a"), b=optional))
    await user.apply(crd_manifest("example.org"))
    await asyncio.sleep(70)
    await user.until_status(WAITS)
    assert await user.get("ConfigMap", "b") is None


async def test_a_generated_certificate_is_renewed_although_a_commit_has_changed_the_templates(user):
    template = '{{ $ca := genCA "ca" 1 }}\n' + login("{{ $ca.Cert | b64enc }}").replace("stringData", "data")
    await install(user, chart(login=template))
    await user.deploy_files(chart(login=f"# A comment\n{template}"), release=APPROVAL, requeueInterval="6h")
    await asyncio.sleep(10)
    first = await password(user)
    user.clock.skipped += timedelta(hours=17)
    await user.annotate("Component", "app", {RECONCILE_AT: "now"})
    await asyncio.sleep(10)
    await user.until_status("Ready/Ready")
    assert await password(user) != first

    committed = login(b64encode(first.encode()).decode()).replace("stringData", "data")
    await user.deploy_files(chart(login=committed), release=APPROVAL)
    await user.until_status(WAITS)


async def test_the_tests_of_the_approved_chart_run_on_request(user):
    await install(user, chart(a=config_map("a"), test=hook_job("check", "test")))
    await Commands(user, fake_host())("component test app")
    assert (await user.status())["tests"]["result"] == "Succeeded"


REFERENCE = [{"kind": "ConfigMap", "name": "inputs"}]


@pytest.mark.parametrize(
    ("text", "spec"),
    [("{{ .Values.text }}", {"valuesFrom": REFERENCE}), ("${text}", {"postBuild": {"substituteFrom": REFERENCE}})],
)
async def test_new_values_and_variables_from_a_config_map_wait(user, text, spec):
    await user.apply(plain_inputs(values="text: first", text="first"))
    await install(user, chart(a=config_map("a", text=text)), **spec)
    await user.apply(plain_inputs(values="text: second", text="second"))
    await asyncio.sleep(90)
    await user.until_status(WAITS)
    assert await config_map_text(user) == "first"


async def test_a_variable_from_a_secret_passes(user):
    await user.apply(secret("variables", password="first-password"))
    files = chart(login=login("${password}"))
    await install(user, files, postBuild={"substituteFrom": [{"name": "variables"}]})
    await user.apply(secret("variables", password="second-password"))
    await asyncio.sleep(90)
    assert await password(user) == "second-password"


async def test_an_annotation_that_the_templates_read_waits(user):
    await install(
        user, {"a.yaml": config_map("a", text="is {{ (component.Annotations | default dict).text | default 1 }}")}
    )
    await user.annotate("Component", "app", {"text": "new"})
    await asyncio.sleep(90)
    await user.until_status(WAITS)
    assert "new" not in await config_map_text(user)

"""Only a new password passes the gate without an approval. Other changes of the inputs wait."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from tests.support.component.app import deployment
from tests.support.component.commands import Commands, fake_host
from tests.support.component.gates import APPROVAL
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart

pytestmark = pytest.mark.quick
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


@pytest.mark.parametrize("change", [{"b": False}, {"c": True}, {"tag": 2}])
async def test_a_new_password_waits_if_its_secret_also_selects_other_objects_or_images(user, change):
    web = deployment("web", ready_after="1s").replace("app:1", "app:{{ .Values.tag }}")
    web = web.replace("replicas: 1", "replicas: {{ .Values.tag }}")
    assert "replicas: {{" in web
    optional = {name: f"{{{{ if .Values.{name} }}}}\n{config_map(name)}{{{{ end }}}}" for name in "bc"}
    await user.apply(values_secret())
    files = chart(a=config_map("a", text="{{ .Values.password }}"), web=web, **optional)
    await install(user, files, valuesFrom=[{"name": "values"}])
    await user.apply(values_secret(password="second-password", **change))
    await asyncio.sleep(90)
    await user.until_status(WAITS)
    assert await config_map_text(user) == "first-password"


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
    files = chart(a=config_map("a", text="${password}"))
    await install(user, files, postBuild={"substituteFrom": [{"name": "variables"}]})
    await user.apply(secret("variables", password="second-password"))
    await asyncio.sleep(90)
    assert await config_map_text(user) == "second-password"


async def test_an_annotation_that_the_templates_read_waits(user):
    await install(
        user, {"a.yaml": config_map("a", text="is {{ (component.Annotations | default dict).text | default 1 }}")}
    )
    await user.annotate("Component", "app", {"text": "new"})
    await asyncio.sleep(90)
    await user.until_status(WAITS)
    assert "new" not in await config_map_text(user)

"""No status, Event, notification or log line shows a secret, even if another system quotes it."""

from __future__ import annotations

import asyncio
import json
from base64 import b64encode
from threading import current_thread

import pytest
import yaml
from starlette.responses import JSONResponse

from hooks.component.controllers import operations
from hooks.component.model.redaction import Redactor  # replaces the secrets of a pass with "(hidden)" in texts
from hooks.component.render.pool import WorkerPool
from tests.support.component import scenarios_secrets as scenarios
from tests.support.component.app import deployment
from tests.support.component.faults import refuse
from tests.support.component.monitoring import enable_notifications, events
from tests.support.component.remote import KUBECONFIG_REF, kubeconfig
from tests.support.component.scenarios_secrets import SECRET_PARTS, VALUES_FROM, assert_secrets_are_hidden
from tests.support.component.user import config_map, secret
from tests.support.rendering import InProcessWorker, build_render_job
from tests.support.sops import age_key, encrypted

PASSWORD = "Tok3n/of the day"  # invalid as a label; the tests search all output for "Tok3n"
LABEL_TEMPLATE = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  labels:\n    a: {}\n"
"""A ConfigMap with a label. The API server refuses the invalid value, and quotes it in its error."""


@pytest.mark.core
@pytest.mark.parametrize("name", scenarios.SCENARIOS)
async def test_errors_about_values_show_no_secret(cluster, user, name) -> None:
    receiver = enable_notifications(cluster)  # records the notifications that the operator sends
    await scenarios.SCENARIOS[name](user)
    assert "UpdateError" in json.dumps(await user.events())
    output = json.dumps(receiver.bodies) + cluster.log.getvalue()
    assert '"severity": "error"' in output
    assert [part for part in SECRET_PARTS if part in output] == []  # parts of the scenarios' secret values


async def test_a_token_that_a_server_repeats_is_hidden(cluster, user) -> None:
    cluster.net.hosts["far.test"] = JSONResponse({"message": f"bad credentials Bearer {PASSWORD[:9]}"}, 401)
    await user.apply(secret("far", value=kubeconfig(token=PASSWORD[:9])))
    await user.deploy(config_map("a"), kubeConfig=KUBECONFIG_REF)
    message = await user.until_status("Error", "bad credentials Bearer (hidden)")
    assert "http://far.test" in message
    await assert_secrets_are_hidden(user, "Tok3n")


@pytest.mark.parametrize("origin", ["substitution", "lookup", "rendered Secret", "decrypted", "private key"])
async def test_a_secret_of_any_origin_is_hidden(user, origin) -> None:
    key, spec = age_key(), {}
    files, hidden = {"a.yaml": LABEL_TEMPLATE.format(PASSWORD)}, "Tok3n"
    if origin == "substitution":
        files, spec = {"a.yaml": LABEL_TEMPLATE.format("${A}")}, {"postBuild": {"substituteFrom": [{"name": "s"}]}}
    elif origin == "lookup":
        files = {"a.yaml": LABEL_TEMPLATE.format('{{ (lookup "v1" "Secret" "default" "s").data.A | b64dec }}')}
    elif origin == "rendered Secret":
        files["b.yaml"] = json.dumps(secret("made", A=PASSWORD))
    else:
        spec = {"decryption": {"secretRef": {"name": "keys"}}}
        # For the origin `private key`, the secret is the end of the key that decrypts the files.
        hidden = hidden if origin == "decrypted" else key.private.decode().split()[-1][-30:]
        encrypted_file = encrypted("a.yaml", files["a.yaml"], key).decode()
        files = {"a.yaml": encrypted_file if origin == "decrypted" else LABEL_TEMPLATE.format(f"{hidden}!")}
    await user.apply(secret("s", A=PASSWORD), secret("keys", **{"a.agekey": key.private.decode()}))
    await user.deploy_files(files, **spec)
    await user.until_status("Error", "Cannot create ConfigMap default/a: ")
    assert "(hidden)" in await user.message()
    await assert_secrets_are_hidden(user, hidden)


async def test_the_redactor_parses_large_secrets_once_and_off_the_event_loop(user, monkeypatch) -> None:
    threads, read = [], Redactor._parse_inputs  # `threads` gets the thread of each parse that has input
    monkeypatch.setattr(
        Redactor, "_parse_inputs", lambda redactor: (redactor.size and threads.append(current_thread()), read(redactor))
    )
    await user.apply(secret("values", values=f"a: {PASSWORD}\nb: {'x' * 40_000}"))
    await user.deploy("{{ fail .a }}", valuesFrom=VALUES_FROM)  # the values come from the Secret `values`
    await user.until_status("Error", "(hidden)")
    await asyncio.sleep(10)
    assert len(threads) == 1
    assert current_thread() not in threads


async def test_a_failed_patch_reports_the_rendered_secrets_to_the_redactor() -> None:
    patch = {"patch": "[{op: remove, path: /missing}]", "target": {"kind": "Secret"}}
    job = build_render_job({"a.yaml": json.dumps(secret("made", A=PASSWORD))}, postBuild={"patches": [patch]})
    result = await WorkerPool([InProcessWorker()]).run(job)
    assert result.fault  # the error message of the render
    assert result.secrets == (b64encode(PASSWORD.encode()).decode(),)


async def test_the_event_about_what_observe_mode_would_do_hides_secrets(cluster, user) -> None:
    cluster.start_hooks(mode="observe")  # the operator only reports what it would do
    await user.apply(secret("values", values=f"a: {PASSWORD}"))
    await user.deploy("{{ fail .a }}", valuesFrom=VALUES_FROM)
    await asyncio.sleep(5)
    (event,) = await events(user, "Component")
    assert event["message"].startswith("Would stop")
    assert "(hidden)" in event["message"]
    await assert_secrets_are_hidden(user, "Tok3n")


@pytest.mark.parametrize("method", ["GET", "DELETE"])
async def test_a_failing_deletion_hides_secrets_in_the_status_and_the_log(cluster, user, method) -> None:
    await user.apply(secret("values", values=f"a: {PASSWORD}"))
    await user.install(config_map("a"), valuesFrom=VALUES_FROM)
    refuse(cluster, method, "/configmaps", 503, f"keep {PASSWORD}")
    await user.delete("Component", "app")
    await asyncio.sleep(15)
    assert "keep (hidden)" in (cluster.log.getvalue() if method == "GET" else await user.message())
    assert "Tok3n" not in cluster.log.getvalue()
    await assert_secrets_are_hidden(user, "Tok3n")


async def test_a_bug_shows_no_secret_in_the_log(cluster, user, monkeypatch) -> None:
    monkeypatch.setattr(operations, "render_or_ask", lambda *_: int(PASSWORD))  # its ValueError quotes the password
    await user.apply(secret("values", values=f"a: {PASSWORD}"))
    await user.deploy(config_map("a"), valuesFrom=VALUES_FROM)
    await asyncio.sleep(5)
    assert "ValueError: invalid literal" in cluster.log.getvalue()
    assert "Tok3n" not in cluster.log.getvalue()


async def test_a_pass_without_changes_parses_no_secret_for_the_redactor(cluster, user, monkeypatch) -> None:
    read = []
    await user.apply(secret("values", values=f"a: {b64encode(PASSWORD.encode()).decode()}"))
    await user.install(config_map("a"), valuesFrom=VALUES_FROM, requeueInterval="5s")
    monkeypatch.setattr(Redactor, "_parse_inputs", lambda redactor: read.append(redactor))  # noqa: PLW0108 - it must be a method
    cluster.requests.clear()
    await asyncio.sleep(20)
    assert cluster.requests
    assert not read


@pytest.mark.quick
async def test_a_secret_that_resembles_the_name_of_an_object_does_not_hide_that_name(user) -> None:
    image = yaml.safe_dump(secret("settings", image="registry.example/default/controller"))
    await user.deploy(image, deployment("content-cache"))
    await user.until_status("Processing", "Deployment default/content-cache")

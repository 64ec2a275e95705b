"""No status, Event, notification or log line shows a secret, even if another system quotes it."""

from __future__ import annotations

import asyncio
import json
from base64 import b64encode
from threading import current_thread
from typing import Any

import pytest
from starlette.responses import JSONResponse

from hooks.component.controllers import reconcile as passes
from hooks.component.model.redaction import Redactor
from hooks.component.render.pool import WorkerPool
from tests.component.test_other_clusters import REMOTE, kubeconfig
from tests.support.component import scenarios_secrets as scenarios
from tests.support.component.monitoring import enable_notifications, events
from tests.support.component.running import KUBE_FOR_HOOKS, ComponentSystem, running_components
from tests.support.component.scenarios_secrets import SECRET_PARTS, VALUES_FROM, assert_secrets_are_hidden
from tests.support.component.user import config_map, secret
from tests.support.rendering import InProcessWorker, build_render_job
from tests.support.sops import age_key, encrypted

PASSWORD = "Tok3n/of the day"
LABELLED = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  labels:\n    a: {}\n"


def refuse(cluster: ComponentSystem, method: str, message: str, status: int = 403) -> None:
    """Lets the API server refuse such requests for ConfigMaps, as an admission webhook does."""
    refusal = JSONResponse({"kind": "Status", "message": message}, status)

    def app(scope: Any, *more: Any) -> Any:
        refused = scope["method"] == method and "/configmaps" in scope["path"]
        return (refusal if refused else cluster.api.app)(scope, *more)

    cluster.net.hosts[KUBE_FOR_HOOKS] = app


@pytest.mark.quick
@pytest.mark.parametrize("name", scenarios.SCENARIOS)
async def test_mistakes_with_values(name: str) -> None:
    async with running_components() as cluster:
        receiver = enable_notifications(cluster)
        await scenarios.SCENARIOS[name](cluster.user())
        assert "UpdateError" in json.dumps((await cluster.client.get("/api/v1/events")).json())
        told = json.dumps(receiver.bodies) + cluster.log.getvalue()
        assert '"severity": "error"' in told
        assert [part for part in SECRET_PARTS if part in told] == []


async def test_a_server_that_repeats_the_token() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        cluster.net.hosts["far.test"] = JSONResponse({"message": f"bad credentials Bearer {PASSWORD[:9]}"}, 401)
        await user.apply(secret("far", value=kubeconfig(token=PASSWORD[:9])))
        await user.deploy(config_map("a"), kubeConfig=REMOTE)
        message = await user.until_status("Error", "bad credentials Bearer (hidden)")
        assert "http://far.test" in message
        await assert_secrets_are_hidden(user, "Tok3n")


@pytest.mark.parametrize("origin", ["substitution", "lookup", "rendered", "decrypted", "key"])
async def test_each_origin_of_a_secret(origin: str) -> None:
    key, spec = age_key(), {}
    files, hidden = {"a.yaml": LABELLED.format(PASSWORD)}, "Tok3n"
    if origin == "substitution":
        files, spec = {"a.yaml": LABELLED.format("${A}")}, {"postBuild": {"substituteFrom": [{"name": "s"}]}}
    elif origin == "lookup":
        files = {"a.yaml": LABELLED.format('{{ (lookup "v1" "Secret" "default" "s").data.A | b64dec }}')}
    elif origin == "rendered":
        files["b.yaml"] = json.dumps(secret("made", A=PASSWORD))
    else:
        spec = {"decryption": {"secretRef": {"name": "keys"}}}
        hidden = hidden if origin == "decrypted" else key.private.decode().split()[-1][-30:]
        sealed = encrypted("a.yaml", files["a.yaml"], key).decode()
        files = {"a.yaml": sealed if origin == "decrypted" else LABELLED.format(f"{hidden}!")}
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(secret("s", A=PASSWORD), secret("keys", **{"a.agekey": key.private.decode()}))
        await user.deploy_files(files, **spec)
        await user.until_status("Error", "Cannot create ConfigMap default/a: ")
        assert "(hidden)" in await user.message()
        await assert_secrets_are_hidden(user, hidden)


async def test_large_secrets_are_read_once_and_off_the_event_loop(monkeypatch: pytest.MonkeyPatch) -> None:
    threads, read = [], Redactor._parse_inputs
    monkeypatch.setattr(
        Redactor, "_parse_inputs", lambda one: (one.size and threads.append(current_thread()), read(one))
    )
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(secret("values", values=f"a: {PASSWORD}\nb: {'x' * 40_000}"))
        await user.deploy("{{ fail .a }}", valuesFrom=VALUES_FROM)
        await user.until_status("Error", "(hidden)")
        await asyncio.sleep(10)
        assert len(threads) == 1
        assert current_thread() not in threads


async def test_a_failed_patch_reports_the_rendered_secrets_to_the_filter() -> None:
    patch = {"patch": "[{op: remove, path: /missing}]", "target": {"kind": "Secret"}}
    job = build_render_job({"a.yaml": json.dumps(secret("made", A=PASSWORD))}, postBuild={"patches": [patch]})
    result = await WorkerPool([InProcessWorker()]).run(job)
    assert result.fault
    assert result.secrets == (b64encode(PASSWORD.encode()).decode(),)


async def test_the_forecast_of_the_mode_observe() -> None:
    async with running_components() as cluster:
        cluster.start_hooks(mode="observe")
        user = cluster.user()
        await user.apply(secret("values", values=f"a: {PASSWORD}"))
        await user.deploy("{{ fail .a }}", valuesFrom=VALUES_FROM)
        await asyncio.sleep(5)
        (event,) = await events(user, "Component")
        assert event["message"].startswith("Would stop")
        assert "(hidden)" in event["message"]
        await assert_secrets_are_hidden(user, "Tok3n")


@pytest.mark.parametrize("method", ["GET", "DELETE"])
async def test_a_deletion_and_the_log(method: str) -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(secret("values", values=f"a: {PASSWORD}"))
        await user.deploy(config_map("a"), valuesFrom=VALUES_FROM)
        await user.until_ready()
        refuse(cluster, method, f"keep {PASSWORD}", 503)
        await user.delete("Component", "app")
        await asyncio.sleep(15)
        assert "keep (hidden)" in (cluster.log.getvalue() if method == "GET" else await user.message())
        assert "Tok3n" not in cluster.log.getvalue()
        await assert_secrets_are_hidden(user, "Tok3n")


async def test_a_bug_shows_no_secret_in_the_log(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(passes, "render_desired", lambda *_: int(PASSWORD))
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(secret("values", values=f"a: {PASSWORD}"))
        await user.deploy(config_map("a"), valuesFrom=VALUES_FROM)
        await asyncio.sleep(5)
        assert "ValueError: invalid literal" in cluster.log.getvalue()
        assert "Tok3n" not in cluster.log.getvalue()


async def test_a_pass_at_rest_reads_no_secret_for_the_filter(monkeypatch: pytest.MonkeyPatch) -> None:
    async with running_components() as cluster:
        user, read = cluster.user(), []
        await user.apply(secret("values", values=f"a: {b64encode(PASSWORD.encode()).decode()}"))
        await user.deploy(config_map("a"), valuesFrom=VALUES_FROM, requeueInterval="5s")
        await user.until_ready()
        monkeypatch.setattr(Redactor, "_parse_inputs", lambda hider: read.append(hider))  # noqa: PLW0108 - it must be a method
        cluster.requests.clear()
        await asyncio.sleep(20)
        assert cluster.requests
        assert not read

"""`serve --operator component` needs no account of Aruba Cloud, and authenticates its callers as usual."""

from __future__ import annotations

from tests.process.serve.process import METRICS_SERVER

SYNC = "/v2/components/sync"
TOKEN = "token-of-the-test"


def test_it_serves_components_with_its_own_settings(start_serve):
    serve = start_serve("--operator", "component", config={"in-flight": "0"}, secret={}, COMPONENT_HOOK_TOKEN=TOKEN)
    serve.until(lambda: any(line.startswith("in-flight: '0' (file in-flight)") for line in serve.lines))
    (serve.config / "in-flight").write_text("10")
    serve.wait_until_serving()
    assert serve.readiness().status == 200
    assert [serve.request(SYNC, token=token).status for token in ("", "another-token-of-the-test")] == [401, 401]
    assert serve.request(SYNC, token=TOKEN).status == 400, "the call is about another kind"
    assert serve.request("/v2/vpcs/sync", token=TOKEN).status == 404
    assert "component_hook_duration_seconds_count" in serve.request("/metrics", METRICS_SERVER).body

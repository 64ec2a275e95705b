"""Authentication, TLS and limits of the webhooks, with a real `serve` process."""

from __future__ import annotations

import ssl

import pytest
import trustme

from tests.process.serve.certificates import trusting, write_certificate
from tests.process.serve.process import METRICS_SERVER

SYNC = "/v2/vpcs/sync"
FIRST_TOKEN, SECOND_TOKEN = "first-token-of-the-test", "second-token-of-the-test"


@pytest.mark.core
@pytest.mark.field_case(19)
def test_the_bearer_token_rotates_without_a_restart(start_serve):
    """Calls without a valid token get a 401. During a rotation, two tokens are valid."""
    serve = start_serve(secret={"hook-token": FIRST_TOKEN, "client-id": "i", "client-secret": "s"})
    serve.wait_until_serving()
    assert [serve.request(SYNC, token=token).status for token in ("", SECOND_TOKEN)] == [401, 401]
    assert serve.request(SYNC, token=FIRST_TOKEN).status != 401
    (serve.secret / "hook-token").write_text(f"{FIRST_TOKEN}\n{SECOND_TOKEN}\n")  # `secret` is a mounted folder
    assert 401 not in [serve.request(SYNC, token=token).status for token in (FIRST_TOKEN, SECOND_TOKEN)]
    (serve.secret / "hook-token").write_text(f"{SECOND_TOKEN}\n")
    assert serve.request(SYNC, token=FIRST_TOKEN).status == 401
    (serve.secret / "hook-token").write_text("too short\n")  # a token needs 16 characters
    assert serve.request(SYNC, token=SECOND_TOKEN).status != 401, "the last valid token stays in use"
    assert any(note.startswith("hook-token: (hidden)") for note in serve.readiness().json["notes"])
    (serve.secret / "hook-token").unlink()
    assert [serve.request(SYNC, token=token).status for token in ("", SECOND_TOKEN)] == [401, 401]
    assert not any(token in line for token in (FIRST_TOKEN, SECOND_TOKEN) for line in serve.lines)


def test_tls_certificates_rotate_without_a_restart(tmp_path, start_serve):
    """Without files the process is not ready. Invalid new files are reported, and the last valid pair stays in use."""
    first_ca, second_ca = trustme.CA(), trustme.CA()
    serve = start_serve("--tls-dir", str(tmp_path / "tls"))
    assert serve.wait_until_serving()["url"].startswith("https://")
    assert serve.request("/healthz", tls=trusting(first_ca)).status == 0  # 0: the TLS handshake failed
    assert serve.readiness().status == 503  # /readyz, which the metrics server answers
    assert serve.readiness().json["reasons"][0].startswith("TLS files missing: tls.crt, tls.key")
    assert serve.request("/healthz", METRICS_SERVER).status == 200
    write_certificate(first_ca, serve.tls)
    assert serve.request("/healthz", tls=trusting(first_ca)).status == 200
    assert serve.readiness().status == 200
    write_certificate(second_ca, serve.tls)
    assert serve.request("/healthz", tls=trusting(second_ca)).status == 200
    assert serve.request("/healthz", tls=trusting(first_ca)).status == 0
    (serve.tls / "tls.key").write_bytes(first_ca.issue_cert("127.0.0.1").private_key_pem.bytes())  # the wrong key
    assert serve.request("/healthz", tls=trusting(second_ca)).status == 200
    assert any(note.startswith("TLS files cannot be used") for note in serve.readiness().json["notes"])
    (serve.tls / "tls.crt").unlink()
    assert serve.request("/healthz", tls=trusting(second_ca)).status == 200
    assert serve.readiness().status == 200


@pytest.mark.parametrize("tls_version", [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3])
@pytest.mark.field_case(19)
def test_client_certificates_are_required(tmp_path, start_serve, tls_version):
    """Only certificates of the configured CA are accepted. A changed CA file applies at once."""
    server_ca, caller_ca, other_ca = trustme.CA(), trustme.CA(), trustme.CA()
    ca = tmp_path / "callers.pem"
    ca.write_bytes(caller_ca.cert_pem.bytes())
    arguments = ["--tls-dir", str(tmp_path / "tls"), "--client-ca-file", str(ca)]
    serve = start_serve(*arguments)
    write_certificate(server_ca, serve.tls)
    assert serve.wait_until_serving()["url"].startswith("https://")

    def status(client_ca: trustme.CA | None, token: str = "") -> int:
        context = trusting(server_ca, client_ca=client_ca)
        context.maximum_version = tls_version
        return serve.request(SYNC, tls=context, token=token).status

    assert status(None) == 0  # 0: the TLS handshake failed
    assert status(other_ca) == 0
    assert status(caller_ca) not in (0, 401)
    (serve.secret / "hook-token").write_text(FIRST_TOKEN)
    assert (status(caller_ca), status(caller_ca, SECOND_TOKEN), status(None, FIRST_TOKEN)) == (401, 401, 0)
    assert status(caller_ca, FIRST_TOKEN) not in (0, 401)
    ca.write_bytes(other_ca.cert_pem.bytes())
    assert (status(caller_ca, FIRST_TOKEN), status(other_ca)) == (0, 401)
    assert status(other_ca, FIRST_TOKEN) not in (0, 401)


def test_large_and_deeply_nested_bodies_are_rejected_and_the_process_keeps_running(start_serve):
    serve = start_serve(ARUBA_BODY_LIMIT="2000")
    serve.wait_until_serving()
    deep = b'{"parent": ' + b'{"a":' * 300 + b"1" + b"}" * 301  # deeper than MAX_DEPTH, which is 200
    for body, status in ((b"[" * 1500, 400), (deep, 400), (b" " * 2001, 413)):  # only the last is over the limit
        response = serve.request(SYNC, body=body)
        assert response.status == status, response
        assert set(response.json) == {"error", "hint"}
    assert serve.request("/healthz").status == 200


def test_the_component_operator_has_its_own_settings_and_needs_no_api_key(start_serve):
    path = "/v2/components/sync"
    serve = start_serve(
        "--operator", "component", config={"in-flight": "0"}, secret={}, COMPONENT_HOOK_TOKEN=FIRST_TOKEN
    )
    serve.until(lambda: any(line.startswith("in-flight: '0' (file in-flight)") for line in serve.lines))
    (serve.config / "in-flight").write_text("10")  # the limit of concurrent reconciliations; 0 was invalid
    serve.wait_until_serving()
    assert serve.readiness().status == 200
    assert [serve.request(path, token=token).status for token in ("", SECOND_TOKEN)] == [401, 401]
    assert serve.request(path, token=FIRST_TOKEN).status == 400, "the call is about another kind"
    assert serve.request("/v2/vpcs/sync", token=FIRST_TOKEN).status == 404
    assert "component_hook_duration_seconds_count" in serve.request("/metrics", METRICS_SERVER).body

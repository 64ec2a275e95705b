"""Authentication, TLS and limits of the webhooks, with a real `serve` process."""

from __future__ import annotations

import ssl

import pytest
import trustme

from tests.process.serve.certificates import install, trusting
from tests.process.serve.process import Serve

SYNC = "/v2/vpcs/sync"
ONE, TWO = "first-token-of-the-test", "second-token-of-the-test"


@pytest.mark.quick
@pytest.mark.field_case(19)
def test_the_bearer_token_rotates_without_a_restart(tmp_path, started):
    """Calls without a valid token get a 401. During a rotation, two tokens are valid."""
    serve = Serve(tmp_path, secret={"hook-token": ONE, "client-id": "i", "client-secret": "s"})
    started.append(serve)
    serve.serving()
    assert [serve.ask(SYNC, token=token).status for token in ("", TWO)] == [401, 401]
    assert serve.ask(SYNC, token=ONE).status != 401
    (serve.secret / "hook-token").write_text(f"{ONE}\n{TWO}\n")
    assert 401 not in [serve.ask(SYNC, token=token).status for token in (ONE, TWO)]
    (serve.secret / "hook-token").write_text(f"{TWO}\n")
    assert serve.ask(SYNC, token=ONE).status == 401
    (serve.secret / "hook-token").write_text("too short\n")
    assert serve.ask(SYNC, token=TWO).status != 401, "the last good one stays in force"
    assert any(note.startswith("hook-token: (hidden)") for note in serve.ready().json["notes"])
    (serve.secret / "hook-token").unlink()
    assert [serve.ask(SYNC, token=token).status for token in ("", TWO)] == [401, 401]
    assert not any(token in line for token in (ONE, TWO) for line in serve.lines)


def test_tls_certificates_rotate_without_a_restart(tmp_path, started):
    """Without files the process is not ready. Invalid new files are reported, and the last valid pair stays in use."""
    one, two = trustme.CA(), trustme.CA()
    serve = Serve(tmp_path, "--tls-dir", str(tmp_path / "tls"))
    started.append(serve)
    assert serve.serving()["url"].startswith("https://")
    assert serve.ask("/healthz", tls=trusting(one)).status == 0
    assert serve.ready().status == 503
    assert serve.ready().json["reasons"][0].startswith("TLS files missing: tls.crt, tls.key")
    assert serve.ask("/healthz", "watch").status == 200
    install(one, serve.tls)
    assert serve.ask("/healthz", tls=trusting(one)).status == 200
    assert serve.ready().status == 200
    install(two, serve.tls)
    assert serve.ask("/healthz", tls=trusting(two)).status == 200
    assert serve.ask("/healthz", tls=trusting(one)).status == 0
    (serve.tls / "tls.key").write_bytes(one.issue_cert("127.0.0.1").private_key_pem.bytes())
    assert serve.ask("/healthz", tls=trusting(two)).status == 200
    assert any(note.startswith("TLS files cannot be used") for note in serve.ready().json["notes"])
    (serve.tls / "tls.crt").unlink()
    assert serve.ask("/healthz", tls=trusting(two)).status == 200
    assert serve.ready().status == 200


@pytest.mark.parametrize("newest", [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3])
@pytest.mark.field_case(19)
def test_client_certificates_are_required(tmp_path, started, newest):
    """Only certificates of the configured CA are accepted. A changed CA file applies at once."""
    servers, callers, others = trustme.CA(), trustme.CA(), trustme.CA()
    ca = tmp_path / "callers.pem"
    ca.write_bytes(callers.cert_pem.bytes())
    words = ["--tls-dir", str(tmp_path / "tls"), "--client-ca-file", str(ca)]
    serve = Serve(tmp_path, *words)
    started.append(serve)
    install(servers, serve.tls)
    assert serve.serving()["url"].startswith("https://")

    def status(own: trustme.CA | None, token: str = "") -> int:
        context = trusting(servers, own=own)
        context.maximum_version = newest
        return serve.ask(SYNC, tls=context, token=token).status

    assert status(None) == 0
    assert status(others) == 0
    assert status(callers) not in (0, 401)
    (serve.secret / "hook-token").write_text(ONE)
    assert (status(callers), status(callers, TWO), status(None, ONE)) == (401, 401, 0)
    assert status(callers, ONE) not in (0, 401)
    ca.write_bytes(others.cert_pem.bytes())
    assert (status(callers, ONE), status(others)) == (0, 401)
    assert status(others, ONE) not in (0, 401)


def test_large_and_deeply_nested_bodies_are_rejected(tmp_path, started):
    """The process answers with an error and keeps running."""
    serve = Serve(tmp_path, ARUBA_BODY_LIMIT="2000")
    started.append(serve)
    serve.serving()
    deep = b'{"parent": ' + b'{"a":' * 300 + b"1" + b"}" * 301
    for body, status in ((b"[" * 1500, 400), (deep, 400), (b" " * 2001, 413)):
        answer = serve.ask(SYNC, body=body)
        assert answer.status == status, answer
        assert set(answer.json) == {"error", "hint"}
    assert serve.ask("/healthz").status == 200

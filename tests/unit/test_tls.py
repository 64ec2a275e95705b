"""One module makes all TLS contexts, and one function describes all failed connections."""

from __future__ import annotations

import re
import socket
import ssl
from pathlib import Path

import pytest
import trustme

import hooks
from hooks.common.http import ConnectError, LocalProtocolError, ReadTimeout, RemoteProtocolError, tls
from hooks.common.http.errors import describe_connection_error


def test_only_the_tls_module_creates_an_ssl_context() -> None:
    package, makes = Path(hooks.__file__).parent, re.compile(r"SSLContext\(|create_(default|ssl)_context\(")
    found = [str(file.relative_to(package)) for file in package.rglob("*.py") if makes.search(file.read_text("utf-8"))]
    assert found == ["common/http/tls.py"]


def test_the_verify_flags_do_not_depend_on_the_defaults_of_the_python_version(tmp_path, monkeypatch) -> None:
    trustme.CA().cert_pem.write_to_path(tmp_path / "ca.pem")
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca.pem"))  # with it, the library starts from those defaults
    assert tls.system_context().verify_flags == ssl.VERIFY_X509_TRUSTED_FIRST | ssl.VERIFY_X509_PARTIAL_CHAIN


@pytest.mark.parametrize(
    ("error", "text"),
    [
        (ConnectError(socket.gaierror(socket.EAI_NONAME, "unknown")), "the host name cannot be resolved"),
        (ReadTimeout(""), "no answer in time"),
        (LocalProtocolError("Illegal header value b'Bearer sesame'"), "a character that HTTP does not allow"),
        (RemoteProtocolError("illegal status line: b'sesame'"), "without a complete and valid response"),
        (OSError("Max retries exceeded with url: /sesame"), "OSError"),
    ],
)
def test_the_cause_is_named_without_the_request_or_the_response(error: Exception, text: str) -> None:
    assert describe_connection_error(error).endswith(text)
    assert "sesame" not in describe_connection_error(error)  # "sesame" stands for a secret

"""Says why a request got no response. The libraries' own texts are empty, vague, or quote headers and URLs."""

import errno
import os
import socket
import ssl
from collections.abc import Iterator
from types import MappingProxyType

from hooks.common.http import (
    ConnectTimeout,
    HTTPError,
    InvalidURL,
    LocalProtocolError,
    ProxyError,
    RemoteProtocolError,
    TimeoutException,
)
from hooks.common.text import one_line

BAD_HEADER = "a token or another header has a character that HTTP does not allow"
BROKEN_RESPONSE = "the connection ended without a complete and valid response"
_UNTRUSTED = "the server's certificate is not signed by a trusted CA"
_OTHER_NAME = "the server's certificate is for another name"
_VERIFY_ERRORS = MappingProxyType(
    {
        **dict.fromkeys((2, 7, 18, 19, 20, 21), _UNTRUSTED),
        **dict.fromkeys((62, 64), _OTHER_NAME),
        9: "the server's certificate or its CA is not valid yet",
        10: "the server's certificate or its CA has expired",
    }
)
"""By OpenSSL's codes X509_V_ERR_…"""
_MAX_CAUSES = 30


def describe_connection_error(error: BaseException) -> str:
    """Returns the cause of a failed request, followed by the notes of the exception, which name any proxy.

    It quotes neither the request nor the response, so it may be shown to anybody who can see the server's address.
    """
    known = next(filter(None, map(_describe_cause, _causes(error))), "")
    own_text = str(error) if isinstance(error, HTTPError | InvalidURL) else ""
    notes = [f"({note})" for note in getattr(error, "__notes__", ())]
    return one_line(" ".join([known or own_text or _describe_type(error), *notes]))


def describe_refusal(proxy_text: str) -> str:
    return f"the proxy refused the connection: {one_line(proxy_text, 100)}"


def _causes(error: BaseException) -> Iterator[BaseException]:
    """Yields the error and those that it wraps. Libraries keep them as the cause, as an argument or in a group."""
    found = [error]
    for cause in found:
        yield cause
        wrapped = (cause.__cause__, *cause.args, getattr(cause, "reason", None), *getattr(cause, "exceptions", ()))
        found += [item for item in wrapped if isinstance(item, BaseException) and len(found) < _MAX_CAUSES]


def _describe_cause(error: BaseException) -> str:
    match error:
        case ssl.SSLError():
            return _describe_tls_error(error)
        case socket.gaierror():
            return "the host name cannot be resolved"
        case OSError(errno=errno.ECONNREFUSED):
            return "the connection was refused"
        case OSError(errno=int(number)) if number > 0:
            return f"the connection failed: {os.strerror(number).lower()}"
        case ProxyError():
            return describe_refusal(str(error))
        case LocalProtocolError():
            return BAD_HEADER
    return BROKEN_RESPONSE if isinstance(error, RemoteProtocolError) else ""


def _describe_tls_error(error: ssl.SSLError) -> str:
    if isinstance(error, ssl.SSLCertVerificationError):
        other = f"the server's certificate is not accepted: {getattr(error, 'verify_message', 'it is invalid')}"
        return _VERIFY_ERRORS.get(getattr(error, "verify_code", 0), other)
    reason = getattr(error, "reason", None) or "CONNECTION_CLOSED"
    if reason in ("WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE", "PACKET_LENGTH_TOO_LONG"):
        return "the server does not use TLS on this port"
    words = reason.rpartition("_ALERT_")[2].lower().replace("_", " ")
    if "_ALERT_" in reason and ("CERTIFICATE" in reason or "UNKNOWN_CA" in reason):
        return f"the server wants a valid client certificate: {words}"
    return f"TLS failed: {words}"


def _describe_type(error: BaseException) -> str:
    if isinstance(error, ConnectTimeout):
        return "no connection in time"
    if any(isinstance(cause, TimeoutException | TimeoutError) for cause in _causes(error)):
        return "no answer in time"
    return type(error).__name__

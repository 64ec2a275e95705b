"""TLS certificates from mounted files, and the check of client certificates.

A renewed certificate applies to the next handshake, without a restart. If new files are invalid, the previous
certificate stays in use and `/readyz` reports the error. Without any valid certificate, handshakes fail.
"""

import ssl
from pathlib import Path

from hooks.common.http.tls import server_context

CERTIFICATE, KEY = "tls.crt", "tls.key"


class CertificateReloader:
    """Loads `tls.crt` and `tls.key` from `directory`. With `client_ca`, callers need a certificate of that CA."""

    def __init__(self, directory: Path, client_ca: Path | None = None) -> None:
        self._files = (directory / CERTIFICATE, directory / KEY, *([client_ca] if client_ca else []))
        self._client_ca = client_ca
        self._stamp: object = None
        self._current: ssl.SSLContext | None = None
        self.errors: tuple[str, ...] = ()
        """Errors in the present files, one line each."""
        self.refresh()

    @property
    def blocking_errors(self) -> tuple[str, ...]:
        """Returns the errors if there is no valid certificate yet."""
        self.refresh()
        return self.errors if self._current is None else ()

    def refresh(self) -> None:
        """Reads the files again if they have changed."""
        stamp = tuple(map(_file_stamp, self._files))
        if stamp == self._stamp:
            return
        self._stamp = stamp
        try:
            self._current = self._load()
            self.errors = ()
        except OSError as error:  # includes ssl.SSLError
            self.errors = (_describe_error(error, self._files),)

    def context(self) -> ssl.SSLContext:
        """Returns the context for the listening socket. It selects the present certificate at each handshake."""
        outer = _new_context()
        if self._client_ca is not None:
            outer.verify_mode = ssl.CERT_REQUIRED  # OpenSSL ignores the mode of the selected context
        outer.sni_callback = self._select_context
        return outer

    def _select_context(self, connection: ssl.SSLObject, _name: str | None, _outer: ssl.SSLContext) -> int | None:
        self.refresh()
        if self._current is None:
            return ssl.ALERT_DESCRIPTION_INTERNAL_ERROR
        connection.context = self._current
        return None

    def _load(self) -> ssl.SSLContext:
        context = _new_context()
        context.load_cert_chain(certfile=self._files[0], keyfile=self._files[1])
        if self._client_ca is not None:
            context.verify_mode = ssl.CERT_REQUIRED
            context.load_verify_locations(self._client_ca)
        return context


def _new_context() -> ssl.SSLContext:
    """Turns session tickets off: clients could use them after their certificate became invalid."""
    context = server_context()
    context.options |= ssl.OP_NO_TICKET
    context.num_tickets = 0
    return context


def _file_stamp(file: Path) -> object:
    try:
        stat = file.stat()
    except OSError as error:
        return error.errno
    return stat.st_mtime_ns, stat.st_ino, stat.st_size


def _describe_error(error: OSError, files: tuple[Path, ...]) -> str:
    absent = [file.name for file in files if not file.is_file()]
    if absent:
        return f"TLS files missing: {', '.join(absent)} in {files[0].parent}"
    reason = getattr(error, "reason", None) or error.strerror or type(error).__name__
    return f"TLS files cannot be used: {reason} ({', '.join(file.name for file in files)})"

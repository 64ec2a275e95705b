"""Helm's random functions, with the same result in each render of a Component.

Otherwise an object with a generated password would change in each pass, and never become ready. Each result follows
from a secret of the Component and from the call. Do not change how: all generated passwords and keys would change.
The exception are the values that force a restart (`render.renewal`).
"""

import hmac
import json
import string
from base64 import b64decode, b64encode
from collections import Counter
from collections.abc import Callable
from functools import partial, wraps
from typing import Any
from uuid import UUID

from hooks.component.render.helm.random_stream import RandomStream
from hooks.component.render.job import RenderContext, RenderJob, value_fingerprint

_BASE64 = f"{string.ascii_uppercase}{string.ascii_lowercase}{string.digits}+/".encode()
_BCRYPT = bytes.maketrans(_BASE64, b"./" + _BASE64[:62])


def _random_text(letters: str, stream: RandomStream, length: int) -> str:
    return "".join(letters[stream.int_below(len(letters))] for _ in range(length))


def _random_int(stream: RandomStream, least: int, limit: int) -> int:
    if limit <= least:
        raise ValueError("the second number must be larger than the first")
    return least + stream.int_below(limit - least)


def _random_bytes(stream: RandomStream, length: int) -> str:
    return b64encode(stream.read(length)).decode()


def _shuffle(stream: RandomStream, text: str) -> str:
    return "".join(sorted(text, key=lambda _: stream.read(8)))


def _bcrypt(stream: RandomStream, password: str) -> str:
    from bcrypt import hashpw  # noqa: PLC0415 - few charts need it, and a worker must start quickly

    return hashpw(password.encode(), b"$2a$10$" + b64encode(stream.read(16))[:22].translate(_BCRYPT)).decode()


def _htpasswd(stream: RandomStream, user: str, password: str) -> str:
    if ":" in user:
        raise ValueError("the user name must not contain a colon")
    return f"{user}:{_bcrypt(stream, password)}"


_SIMPLE_FUNCTIONS: dict[str, Callable[..., Any]] = {
    "randAlphaNum": partial(_random_text, string.ascii_letters + string.digits),
    "randAlpha": partial(_random_text, string.ascii_letters),
    "randNumeric": partial(_random_text, string.digits),
    "randAscii": partial(_random_text, "".join(map(chr, range(32, 127)))),
    "randInt": _random_int,
    "randBytes": _random_bytes,
    "uuidv4": lambda stream: str(UUID(bytes=stream.read(16), version=4)),
    "shuffle": _shuffle,
    "bcrypt": _bcrypt,
    "htpasswd": _htpasswd,
}
_CERT_FUNCTIONS = tuple(f"gen{kind}{key}" for kind in ("CA", "SelfSignedCert", "SignedCert") for key in ("", "WithKey"))
FUNCTIONS = (*_SIMPLE_FUNCTIONS, *_CERT_FUNCTIONS, "genPrivateKey", "encryptAES")


class RandomFunctions:
    """The random functions of one render."""

    def __init__(self, job: RenderJob, context: RenderContext) -> None:
        self._job = job
        self._context = context
        self._calls: Counter[str] = Counter()

    def bind(self, name: str, place: str, caller: str, arguments: list[Any]) -> Callable[..., Any]:
        """Returns the function for one call. Each call in a loop gets another result.

        The key of a certificate depends only on the place and the common name. So it stays when the certificate or its
        CA is renewed, and clients that still trust the old CA accept the new certificates.
        """
        if name in _CERT_FUNCTIONS:
            call = json.dumps([name, place, arguments[:1]])
        else:
            call = json.dumps([name, place, caller, arguments])
            self._calls[call] += 1
        call = f"{call} {self._calls[call]}"
        message = f"{call} renewal {self._job.renewal}" if call in self._job.renewed else call
        stream = self._stream(message)
        if name.startswith(("rand", "uuid")):
            return self._recording(call, _SIMPLE_FUNCTIONS[name], stream)
        if name in _SIMPLE_FUNCTIONS:
            return partial(_SIMPLE_FUNCTIONS[name], stream)
        from hooks.component.render.helm.certificates import CertificateIssuer  # noqa: PLC0415 - as above

        return CertificateIssuer(stream, self._job, self._context).functions()[name]

    def _stream(self, message: str) -> RandomStream:
        return RandomStream(hmac.digest(self._context.ask("seed"), message.encode(), "sha256"))

    def _recording(self, call: str, function: Callable[..., Any], stream: RandomStream) -> Callable[..., Any]:
        @wraps(partial(function, stream))
        def record(*arguments: Any) -> Any:
            result = function(stream, *arguments)
            if purpose := dict(self._job.redrawn).get(str(result)):
                result = function(self._stream(f"{call} for {purpose}"), *arguments)
            self._context.random_results[call] = str(result)
            return result

        return record

    def keep_helm_value(self, value: Any) -> Any:
        """Returns what Helm had generated in place of this value, as long as its Secret has it."""
        sources = self._job.takeover[1] if self._job.takeover and isinstance(value, str) else {}
        if not sources or not (source := sources.get(value_fingerprint(self._context.ask("seed"), value.encode()))):
            return value
        namespace, name, key = source
        secret = self._context.ask("object", "v1", "Secret", namespace, name, "") or {}
        found = b64decode((secret.get("data") or {}).get(key, "")).decode(errors="replace")
        return found if len(found) == len(value) else value  # otherwise the chart now puts something else there

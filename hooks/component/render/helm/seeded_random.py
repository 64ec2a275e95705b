"""Helm's random functions, with the same result in each render of a Component.

Otherwise an object with a generated password would change in each pass, and never become ready. Each result follows
from a seed. A new call derives it from a secret of the Component and from its position, and `render.generated` keeps it
from then on. Do not change that derivation: a Component without stored seeds would get other passwords.
"""

import hmac
import json
import re
import string
from base64 import b64decode, b64encode
from collections import Counter
from collections.abc import Callable
from functools import partial
from hashlib import sha256
from typing import Any
from uuid import UUID

from hooks.component.render.generated.calls import CERT_FUNCTIONS, KEY_FUNCTION
from hooks.component.render.generated.seeds import Drawn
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


def _bcrypt(cost: int, stream: RandomStream, password: str) -> str:
    from bcrypt import hashpw  # noqa: PLC0415 - few charts need it, and a worker must start quickly

    salt = b64encode(stream.read(16))[:22].translate(_BCRYPT)
    return hashpw(password.encode(), b"$2a$%02d$%b" % (cost, salt)).decode()


def _htpasswd(cost: int, stream: RandomStream, user: str, password: str) -> str:
    if ":" in user:
        raise ValueError("the user name must not contain a colon")
    return f"{user}:{_bcrypt(cost, stream, password)}"


_SIMPLE_FUNCTIONS: dict[str, Callable[..., Any]] = {
    "randAlphaNum": partial(_random_text, string.ascii_letters + string.digits),
    "randAlpha": partial(_random_text, string.ascii_letters),
    "randNumeric": partial(_random_text, string.digits),
    "randAscii": partial(_random_text, "".join(map(chr, range(32, 127)))),
    "randInt": _random_int,
    "randBytes": _random_bytes,
    "uuidv4": lambda stream: str(UUID(bytes=stream.read(16), version=4)),
    "shuffle": _shuffle,
    "bcrypt": partial(_bcrypt, 10),
    "htpasswd": partial(_htpasswd, 10),
}
_TRIAL_HASHES: dict[str, Callable[..., Any]] = {"bcrypt": partial(_bcrypt, 4), "htpasswd": partial(_htpasswd, 4)}
FUNCTIONS = (*_SIMPLE_FUNCTIONS, *CERT_FUNCTIONS, KEY_FUNCTION, "encryptAES")
_ALPHABETS = {
    "randAlphaNum": "A-Za-z0-9",
    "randAlpha": "A-Za-z",
    "randNumeric": "0-9",
    "randAscii": " -~",
    "randBytes": "A-Za-z0-9+/=",
    "uuidv4": "0-9a-f-",
}
_BCRYPT_HASH = re.compile(r"\$2[aby]\$(0\d|1[0-2])\$[./A-Za-z0-9]{53}")
"""A higher cost would take too long to check."""
_PRIVATE_KEY = re.compile(r"(-----BEGIN [A-Z ]*PRIVATE KEY-----\n)[A-Za-z0-9+/=\n]+-----END [A-Z ]*PRIVATE KEY-----\n")


class RandomFunctions:
    """The random functions of one chart or folder in one render."""

    def __init__(self, job: RenderJob, context: RenderContext) -> None:
        self._job = job
        self._context = context
        self._calls: Counter[str] = Counter()

    def call(self, name: str, place: str, caller: str, arguments: list[Any], invoke: Callable[..., Any]) -> Any:
        """Returns the result of one call. `invoke` calls a function with these arguments.

        Each call in a loop gets another result. The key of a certificate depends only on the place and the common name.
        So it stays when the certificate or its CA is renewed, and clients that still trust the old CA accept the new
        certificates.
        """
        seeds, is_certificate = self._context.seeds, name in CERT_FUNCTIONS
        if is_certificate:
            site = call = json.dumps([name, place, arguments[:1]])
        else:
            site, call = json.dumps([name, place, caller]), json.dumps([name, place, caller, arguments])
            self._calls[call] += 1
        position = seeds.next_position(site, is_shared=is_certificate)
        suffix = seeds.renewal_suffix(position)
        position += suffix
        derived = self._derive(f"{call} {self._calls[call]}{suffix}")
        seed = seeds.seed_for(position, derived)
        result = invoke(self._bind(name, RandomStream(seed)))
        drawn = Drawn(name, seed, derived, sha256(call.encode()).hexdigest()[:4], ())
        if isinstance(result, str) and not seeds.is_trial:
            drawn = self._with_existing_value(drawn, result, arguments, seeds.value_for(position))
            result = drawn.value or result
        texts = (result["Key"], result["Cert"]) if is_certificate else (str(result),)
        seeds.drawn[position] = drawn._replace(texts=texts)
        return result

    def _derive(self, message: str) -> bytes:
        return hmac.digest(self._context.ask("seed"), message.encode(), "sha256")

    def _bind(self, name: str, stream: RandomStream) -> Callable[..., Any]:
        """A trial only shows where results land, so it gets cheap hashes and keys."""
        is_trial = self._context.seeds.is_trial
        if is_trial and name in _TRIAL_HASHES:
            return partial(_TRIAL_HASHES[name], stream)
        if name in _SIMPLE_FUNCTIONS:
            return partial(_SIMPLE_FUNCTIONS[name], stream)
        from hooks.component.render.helm.certificates import CertificateIssuer  # noqa: PLC0415 - as above

        return CertificateIssuer(stream, self._job, self._context).functions()[name]

    def _with_existing_value(self, drawn: Drawn, result: str, arguments: list[Any], stored: str) -> Drawn:
        """Replaces the result by what Helm had generated, as long as its Secret has it, or else by the stored value."""
        sources = self._job.takeover[1] if self._job.takeover else {}
        source = sources.get(value_fingerprint(self._context.ask("seed"), result.encode())) if sources else None
        if source:
            namespace, name, key = source
            data = (self._context.ask("object", "v1", "Secret", namespace, name, "") or {}).get("data") or {}
            found = b64decode(data.get(key, "")).decode(errors="replace")
            if len(found) == len(result):  # otherwise the chart now puts something else there
                return drawn._replace(value=found)
            if key not in data and not stored:
                return drawn._replace(lost_source=f"{key} in Secret {namespace}/{name}")
        is_kept = stored and stored != result and _could_be_result(drawn.function, arguments, result, stored)
        return drawn._replace(value=stored) if is_kept else drawn


def _could_be_result(name: str, arguments: list[Any], result: str, value: str) -> bool:
    """Whether the call could have returned the value. Anything else could add to the manifests."""
    if name in _ALPHABETS:
        return len(value) == len(result) and re.fullmatch(f"[{_ALPHABETS[name]}]*", value) is not None
    if name == KEY_FUNCTION:
        return (found := _PRIVATE_KEY.fullmatch(value)) is not None and result.startswith(found[1])
    if name not in ("bcrypt", "htpasswd"):
        return False
    from bcrypt import checkpw  # noqa: PLC0415 - as above

    user, hashed = value[:-60], value[-60:]
    is_hash = user == result[:-60] and _BCRYPT_HASH.fullmatch(hashed) is not None
    return is_hash and checkpw(str(arguments[-1]).encode(), hashed.encode())

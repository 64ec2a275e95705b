"""Requests access tokens from the token endpoint (api §2.1)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from hooks.aruba.cloud.errors import classify, without
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.cloud.wire import Message, Wire
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.failure import Cause, Failure
from hooks.clock import Clock
from hooks.http import URL
from hooks.meta.deadline import Deadline
from hooks.meta.text import one_line
from hooks.transport.pool import Answer

MARGIN = 60.0
"""A token is renewed in the background when less than this, or than a tenth of its life, is left."""
SHORTEST_LIFE = 5.0
"""Smallest assumed lifetime, so that short-lived tokens do not cost one token request per API request."""
DEFAULT_LIFE = 300.0
"""Lifetime in seconds if the response names none."""
CALL_TIME = 10.0
"""Time limit of one token request in seconds."""

_USABLE = re.compile(r"[\x21-\x7e]+")


class Token(NamedTuple):
    """An access token; `renew_at` and `end` are in seconds of `Clock.monotonic`."""

    value: str
    renew_at: float
    end: float

    def __repr__(self) -> str:
        return f"Token(renew_at={self.renew_at}, end={self.end})"


class TokenEndpoint:
    """The token endpoint, for one credential. Its failures have `sent=False`: the API got no request."""

    def __init__(self, url: str, credential: Credential, wire: Wire, clock: Clock) -> None:
        self._url = url
        self._credential = credential
        self._wire = wire
        self._clock = clock
        self._basic = False

    async def request_token(self) -> Token | Failure:
        """Requests a new token, first with the authentication method that worked last."""
        missing = self._missing()
        if missing:
            return Failure(Cause.CREDENTIALS, f"{missing} must not be empty", sent=False)
        answer = await self._call(self._basic)
        if isinstance(answer, Answer) and _is_client_rejected(answer):
            other = await self._call(not self._basic)
            if isinstance(other, Answer) and other.good:
                self._basic, answer = not self._basic, other
        return self._read(answer)

    def unusable(self, text: str) -> Failure:
        """Returns the failure for an endpoint that sends no usable response."""
        return Failure(Cause.TECHNICAL, f"no access token: {text}", sent=False)

    def _missing(self) -> str:
        parts = {"client-id": self._credential.client_id, "client-secret": self._credential.client_secret}
        return " and ".join(name for name, value in parts.items() if not value.strip())

    async def _call(self, basic: bool) -> Answer | Failure:
        """Sends the credentials with HTTP Basic, as Aruba's Go SDK does, or as form fields, as Aruba documents."""
        client_id, client_secret = self._credential.client_id, self._credential.client_secret
        form, headers = {"grant_type": "client_credentials"}, {"accept": "application/json"}
        if basic:
            headers["authorization"] = f"Basic {self._credential.basic}"
        else:
            form |= {"client_id": client_id, "client_secret": client_secret}
        deadline = Deadline(self._clock.monotonic() + CALL_TIME)
        return await self._wire.exchange(Message("POST", self._url, "token", headers, data=form), deadline)

    def _read(self, answer: Answer | Failure) -> Token | Failure:
        if isinstance(answer, Failure):
            return self.unusable(answer.text)
        if not answer.good:
            return self._to_failure(answer)
        body = read_json(answer.body)
        value = body.get("access_token") if isinstance(body, Mapping) else None
        if not isinstance(value, str) or not _USABLE.fullmatch(value):
            return self.unusable(f"the response from {self.host} (HTTP {answer.status}) contains no token")
        return _with_times(value, body.get("expires_in"), self._clock.monotonic())

    def _to_failure(self, answer: Answer) -> Failure:
        """Classifies an error response. Only 400, 401 and 403 blame the credential, and never in an HTML page."""
        failure = classify(answer.status, answer.headers, answer.body, self._clock.now())
        failure = without(failure, self._credential.forms)
        if answer.status in (400, 401, 403) and answer.body.lstrip().startswith(b"<"):
            text = f"a gateway or firewall in front of {self.host} refuses the request: check proxy and network"
            failure = failure._replace(cause=Cause.TECHNICAL, sent=False)
            return failure._replace(text=self.unusable(one_line(f"{text} ({failure.text})")).text)
        if answer.status in (400, 401, 403):
            text = f"{self.host} refuses the API key: check client-id and client-secret ({failure.text})"
            return failure._replace(cause=Cause.CREDENTIALS, text=one_line(text), sent=False)
        cause = Cause.THROTTLED if failure.cause is Cause.THROTTLED else Cause.TECHNICAL
        return failure._replace(cause=cause, text=self.unusable(f"{self.host}: {failure.text}").text, sent=False)

    @property
    def host(self) -> str:
        return URL(self._url).host


def _is_client_rejected(answer: Answer) -> bool:
    """Whether the other authentication method may succeed."""
    body = read_json(answer.body)
    error = body.get("error") if isinstance(body, Mapping) else None
    return answer.status == 401 or (answer.status == 400 and error == "invalid_client")


def _with_times(value: str, expires_in: Any, now: float) -> Token:
    try:
        seconds = float(expires_in)
    except (TypeError, ValueError, OverflowError):
        seconds = DEFAULT_LIFE
    life = min(seconds, 1e9) if seconds > SHORTEST_LIFE else SHORTEST_LIFE
    return Token(value, now + life - min(MARGIN, life / 10), now + life)

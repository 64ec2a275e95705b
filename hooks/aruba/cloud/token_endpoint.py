"""Requests access tokens from the token endpoint (api §2.1)."""

import re
from typing import Any, NamedTuple

from hooks.aruba.cloud.errors import classify_response, redact_failure
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.cloud.transport import CloudRequest, CloudTransport
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.clock import Clock
from hooks.common.deadline import own_deadline
from hooks.common.http import URL
from hooks.common.http.responses import RawResponse
from hooks.common.kube_types.objects import dig
from hooks.common.text import one_line

RENEWAL_MARGIN = 60.0
"""A token is renewed in the background this many seconds before it expires, but at most a tenth of its lifetime."""
MIN_LIFETIME = 5.0
"""Smallest assumed lifetime, so that short-lived tokens do not cost one token request per API request."""
DEFAULT_LIFETIME = 300.0
"""Lifetime in seconds if the response names none."""
REQUEST_TIMEOUT = 10.0
"""Time limit of one token request in seconds."""

_VALID_TOKEN = re.compile(r"[\x21-\x7e]+")


class Token(NamedTuple):
    """An access token; `renew_at` and `expires_at` are in seconds of `Clock.monotonic`."""

    value: str
    renew_at: float
    expires_at: float

    def __repr__(self) -> str:
        return f"Token(renew_at={self.renew_at}, end={self.expires_at})"


class TokenEndpoint:
    """The token endpoint, for one credential. Its failures have `sent=False`: the API got no request."""

    def __init__(self, url: str, credential: Credential, transport: CloudTransport, clock: Clock) -> None:
        self._url = url
        self._credential = credential
        self._transport = transport
        self._clock = clock
        self._use_basic_auth = False

    async def request_token(self) -> Token | Failure:
        """Requests a new token, first with the authentication method that worked last."""
        missing = self._missing_fields()
        if missing:
            return Failure(Cause.CREDENTIALS, f"{missing} must not be empty", sent=False)
        response = await self._post_credentials(self._use_basic_auth)
        if isinstance(response, RawResponse) and _is_client_rejected(response):
            retried = await self._post_credentials(not self._use_basic_auth)
            if isinstance(retried, RawResponse) and retried.is_success:
                self._use_basic_auth, response = not self._use_basic_auth, retried
        return self._parse_token(response)

    def technical_failure(self, text: str) -> Failure:
        """Returns the failure for an endpoint that sends no usable response."""
        return Failure(Cause.TECHNICAL, f"no access token: {text}", sent=False)

    def _missing_fields(self) -> str:
        parts = {"client-id": self._credential.client_id, "client-secret": self._credential.client_secret}
        return " and ".join(name for name, value in parts.items() if not value.strip())

    async def _post_credentials(self, basic: bool) -> RawResponse | Failure:
        """Sends the credentials with HTTP Basic, as Aruba's Go SDK does, or as form fields, as Aruba documents."""
        client_id, client_secret = self._credential.client_id, self._credential.client_secret
        form, headers = {"grant_type": "client_credentials"}, {"accept": "application/json"}
        if basic:
            headers["authorization"] = f"Basic {self._credential.basic_auth}"
        else:
            form |= {"client_id": client_id, "client_secret": client_secret}
        secrets = self._credential.secret_encodings
        request = CloudRequest("POST", self._url, "token", headers, data=form, credentials=secrets)
        with own_deadline(self._clock, REQUEST_TIMEOUT):
            return await self._transport.exchange(request)

    def _parse_token(self, response: RawResponse | Failure) -> Token | Failure:
        if isinstance(response, Failure):
            return self.technical_failure(response.text)
        if not response.is_success:
            return self._to_failure(response)
        body = read_json(response.body)
        value = dig(body, "access_token")
        if not isinstance(value, str) or not _VALID_TOKEN.fullmatch(value):
            return self.technical_failure(f"the response from {self.host} (HTTP {response.status}) contains no token")
        return _build_token(value, body.get("expires_in"), self._clock.monotonic())

    def _to_failure(self, response: RawResponse) -> Failure:
        """Classifies an error response. Only 400, 401 and 403 blame the credential, and never in an HTML page."""
        failure = classify_response(response.status, response.headers, response.body, self._clock.now())
        failure = redact_failure(failure, self._credential.secret_encodings)._replace(advice="")
        if response.status in (400, 401, 403) and response.body.lstrip().startswith(b"<"):
            text = (
                f"a gateway or firewall in front of {self.host} rejected the request: check the proxy and the network"
            )
            failure = failure._replace(cause=Cause.TECHNICAL, sent=False)
            return failure._replace(text=self.technical_failure(one_line(f"{text} ({failure.text})")).text)
        if response.status in (400, 401, 403):
            text = f"{self.host} refuses the API key: check client-id and client-secret ({failure.text})"
            return failure._replace(cause=Cause.CREDENTIALS, text=one_line(text), sent=False)
        cause = Cause.THROTTLED if failure.cause is Cause.THROTTLED else Cause.TECHNICAL
        text = self.technical_failure(f"{self.host}: {failure.text}").text
        return failure._replace(cause=cause, text=text, sent=False)

    @property
    def host(self) -> str:
        return URL(self._url).host


def _is_client_rejected(response: RawResponse) -> bool:
    """Whether the other authentication method may succeed."""
    error = dig(read_json(response.body), "error")
    return response.status == 401 or (response.status == 400 and error == "invalid_client")


def _build_token(value: str, expires_in: Any, now: float) -> Token:
    try:
        seconds = float(expires_in)
    except (TypeError, ValueError, OverflowError):
        seconds = DEFAULT_LIFETIME
    lifetime = min(seconds, 1e9) if seconds > MIN_LIFETIME else MIN_LIFETIME
    return Token(value, now + lifetime - min(RENEWAL_MARGIN, lifetime / 10), now + lifetime)

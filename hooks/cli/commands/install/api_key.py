"""Gets the API key from the user, and checks it with Aruba Cloud before it is stored."""

import sys
from collections.abc import Callable, Mapping
from getpass import getpass

from hooks.aruba.cloud.token_endpoint import TokenEndpoint
from hooks.aruba.cloud.transport import CloudTransport
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.names import NAME
from hooks.aruba.settings import Settings
from hooks.cli.objects.object_client import CommandError
from hooks.common.clock import Clock
from hooks.common.http.clients import outbound_client
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.common.parsing.text import read_token

SOURCES = "pass --client-id-file and --client-secret-file, or set ARUBA_CLIENT_ID and ARUBA_CLIENT_SECRET"


def read_offered_key(id_file: str | None, secret_file: str | None, environ: Mapping[str, str]) -> Credential | None:
    """Returns the key in the files or in the environment. Raises `InvalidFileError` if it is incomplete."""
    parts = (
        _read_part("--client-id-file", id_file, environ.get("ARUBA_CLIENT_ID", "")),
        _read_part("--client-secret-file", secret_file, environ.get("ARUBA_CLIENT_SECRET", "")),
    )
    if any(parts) and not all(parts):
        raise InvalidFileError(f"the API key has no {'secret' if parts[0] else 'client ID'}: {SOURCES}")
    return Credential(*parts) if all(parts) else None


def from_secret(data: Mapping[str, bytes] | None) -> Credential | None:
    """Returns the stored key as the operator reads it. Raises `CommandError`: an unreadable key is not replaced."""
    try:
        parts = [read_token(key, (data or {}).get(key, b"")) for key in ("client-id", "client-secret")]
    except InvalidFileError as error:
        raise CommandError(f"the stored API key cannot be read: {error}. See docs/operate/rotate.md") from None
    return Credential(*parts) if all(parts) else None


def to_secret(key: Credential) -> dict[str, bytes]:
    return {"client-id": key.client_id.encode(), "client-secret": key.client_secret.encode()}


async def choose_key(
    stored: Credential | None, offered: Credential | None, values: Raw, clock: Clock, report: Callable[[str], None]
) -> Credential | None:
    """Returns the key to store, or None to keep the stored key. `values` include the chart's defaults.

    A stored key is replaced only if the cloud refuses it. The key in a terminal's environment may belong to another
    account, in which the operator would find none of its resources.
    """
    refusal = stored and await _find_refusal(stored, values, clock, report)
    if stored and not refusal:
        if offered not in (None, stored):
            report(
                "The stored API key is kept, although you passed another. To replace it, see docs/operate/rotate.md."
            )
        return None
    if refusal:
        report(f"The stored API key no longer works: {refusal}")
    key = offered or _ask_for_key()
    if refusal := await _find_refusal(key, values, clock, report):
        raise CommandError(f"{refusal}. Nothing was changed. Run the command again with a valid key")
    return key


async def _find_refusal(key: Credential, values: Raw, clock: Clock, report: Callable[[str], None]) -> str:
    """Returns why the cloud refuses a key. A key that cannot be checked counts as valid: the Pods may have a proxy."""
    if dig(values, "config", "existingConfigMap"):  # the values do not have the address, so `doctor` checks the key
        return ""
    auth = values["config"]["auth"]
    url = Settings(keycloak_url=auth["idp"].rstrip("/"), realm_api=auth["realm"]).token_url
    async with outbound_client(timeout=10.0) as http:
        result = await TokenEndpoint(url, key, CloudTransport(http, clock, NAME), clock).request_token()
    if not isinstance(result, Failure):
        return ""
    if result.cause is Cause.CREDENTIALS:
        return result.text
    report(f"The API key could not be checked from this machine: {result.text}")
    return ""


def _ask_for_key() -> Credential:
    if sys.stdin.isatty():
        print(
            "Create an API key in Aruba Cloud's console, and paste its two parts. They are not shown.", file=sys.stderr
        )
        try:
            parts = [read_token(name, getpass(f"{name}: ")) for name in ("Client ID", "Client secret")]
        except EOFError:
            parts = ["", ""]
        if all(parts):
            return Credential(*parts)
    raise CommandError(
        f"the Aruba operator needs an API key: {SOURCES}. To skip that operator, add --operator component"
    )


def _read_part(option: str, file: str | None, default: str) -> str:
    try:
        content = default if file is None else read_file(file)
    except InvalidFileError:
        # The name is not quoted, because somebody may have passed the secret itself.
        raise InvalidFileError(f"{option}: cannot read that file. Pass the path of a file, not its content") from None
    text = read_token("the API key in the environment" if file is None else option, content)
    if file is not None and not (text and text.isprintable()):
        raise InvalidFileError(f"{option}: the file must have exactly one line of text")
    return text

"""Reads kubeconfig files.

Unsupported fields are rejected, because ignoring them could lead to the wrong server or the wrong user.

A command resolves its kubeconfig once. Helm's library gets the result, and asks the command for credentials.
"""

import base64
import os
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

import yaml

from hooks.common.http import URL, InvalidURL
from hooks.common.http.proxies import ProxyAddress
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.common.parsing.text import normalize_text, read_pem, read_token

FILE_FIELDS = ("tokenFile", "certificate-authority", "client-certificate", "client-key")
_COMMAND_FIELDS = "exec auth-provider username password as as-groups as-uid as-user-extra proxy-url".split()
"""Operators run no programs, use no proxy for Kubernetes, and choose themselves whom they impersonate."""
_MAX_NODES = 2000
"""Enough for about 50 clusters with their users."""


class KubeconfigError(Exception):
    """The configuration does not lead to an API server; the text says why and what to do."""


class KubeconfigTooLarge(KubeconfigError):
    """The kubeconfig of a user could be expensive to parse."""


class Impersonation(NamedTuple):
    """The fields `as`, `as-uid`, `as-groups` and `as-user-extra` of a kubeconfig."""

    user: str = ""
    uid: str = ""
    groups: tuple[str, ...] = ()
    extra: tuple[tuple[str, tuple[str, ...]], ...] = ()

    def headers(self) -> list[tuple[str, str]]:
        pairs = [("User", self.user), ("Uid", self.uid), *(("Group", group) for group in self.groups)]
        pairs += [(f"Extra-{quote(key, safe='')}", value) for key, values in self.extra for value in values]
        return [(f"Impersonate-{name}", value) for name, value in pairs if value]


class RestConfig(NamedTuple):
    """Server URL and credentials; `token` may be the path of a file, certificates and key are PEM.

    Only the commands set the last three fields.
    """

    server: str
    token: str | Path = ""
    authority: str = ""
    certificate: bytes = b""
    key: bytes = b""
    insecure: bool = False
    server_name: str = ""
    proxy: ProxyAddress | None = None
    impersonation: Impersonation = Impersonation()
    basic_auth: tuple[str, str] | None = None

    @property
    def uses_tls(self) -> bool:
        return self.server.lower().startswith("https://")


def read_kubeconfig(file: Path) -> RestConfig:
    """Returns the server and user of the current context, for an operator. Raises `KubeconfigError`."""
    return _read_for_operator(load_kubeconfig(file), file)


def parse_untrusted(text: str) -> RestConfig:
    """Reads the kubeconfig of a user, which must not name files of this machine. Raises `KubeconfigError`."""
    try:
        if len(text) > 2**17 or not _is_simple(normalize_text(text)):
            raise KubeconfigTooLarge(
                "kubeconfig: it must be smaller than 128 KiB, with few entries and no YAML aliases"
            )
        if not (document := read_map("kubeconfig", text)):
            raise KubeconfigError("the content is not a valid kubeconfig, because it is empty")
        config = _read_for_operator(document, Path("kubeconfig"), FILE_FIELDS)
        config.server_name.encode("idna")
    except InvalidFileError as error:
        raise KubeconfigError(f"the content is not a valid {error}") from None
    except (AttributeError, LookupError, TypeError, ValueError):
        raise KubeconfigError("the content is not a valid kubeconfig") from None
    if "?" in config.server or "#" in config.server:  # it would cut off our path, so a user could read any URL
        raise KubeconfigError("kubeconfig: the server URL has a query or a fragment: remove it")
    return config


def _is_simple(text: str) -> bool:
    """Returns whether the text loads quickly; aliases can make a value huge. Syntax errors are left to the parser."""
    with suppress(yaml.YAMLError, UnicodeError):
        events = enumerate(yaml.parse(text, yaml.CSafeLoader))
        return not any(count > _MAX_NODES or isinstance(event, yaml.AliasEvent) for count, event in events)
    return "\\'" not in text  # the reader would go on after this escape


def _read_for_operator(document: Raw, file: Path, forbidden: tuple[str, ...] = ()) -> RestConfig:
    context = find_entry(document, "context", document.get("current-context"), file)
    cluster = find_entry(document, "cluster", context.get("cluster"), file)
    user = find_entry(document, "user", context["user"], file) if context.get("user") else {}
    for field in (*forbidden, *_COMMAND_FIELDS):
        if cluster.get(field) or user.get(field):
            if field in forbidden:
                raise KubeconfigError(f"{file}: {field!r} names a file: put its content into the kubeconfig")
            advice = "connect directly" if field == "proxy-url" else "use a token or a client certificate"
            raise KubeconfigError(f"{file}: {field!r} is not supported here: {advice}")
    return to_rest_config(cluster, user, file)


def to_rest_config(cluster: Raw, user: Raw, file: Path) -> RestConfig:
    """Reads the fields that both the operators and the commands support. Raises `KubeconfigError`."""
    server = cluster.get("server")
    if not isinstance(server, str) or not server.lower().startswith(("https://", "http://")):
        raise KubeconfigError(f"{file}: the cluster has no server URL")
    if not _is_valid_url(server):
        raise KubeconfigError(f"{file}: the cluster's server is not a valid URL: write it as https://HOST:PORT")
    return RestConfig(
        server.rstrip("/"),
        token=_token(file, user),
        authority=read_pem(_read_data_or_file(file, cluster, "certificate-authority")),
        certificate=read_pem(_read_data_or_file(file, user, "client-certificate")).encode(),
        key=read_pem(_read_data_or_file(file, user, "client-key")).encode(),
        insecure=cluster.get("insecure-skip-tls-verify") is True,
        server_name=str(cluster.get("tls-server-name") or ""),
    )


def _is_valid_url(text: str) -> bool:
    with suppress(InvalidURL, UnicodeError):
        url = URL(text)
        return bool(url.host.encode("idna")) and 0 <= (url.port or 0) < 1 << 16
    return False


def load_kubeconfig(file: Path) -> Raw:
    """Returns the content of a file, which may be empty. Raises `KubeconfigError`."""
    try:
        return read_map(str(file), read_file(file))
    except InvalidFileError as error:
        raise KubeconfigError(f"not a readable kubeconfig: {error}") from None


def mappings(value: Any) -> list[Raw]:
    """Returns the entries of a list in a kubeconfig."""
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else []


def find_entry(document: Raw, field: str, name: object, file: Path) -> Raw:
    """Returns the first context, cluster or user of this name. Raises `KubeconfigError`."""
    if not name:
        raise KubeconfigError(f"{file}: no {field} is selected: set current-context")
    for entry in mappings(document.get(f"{field}s")):
        if entry.get("name") == name:
            found = entry.get(field)
            return found if isinstance(found, dict) else {}
    raise KubeconfigError(f"{file}: {field}s has no entry named {name!r}")


def read_bearer_token(name: str, content: bytes | str) -> str:
    """Returns the result of `read_token`. Raises `KubeconfigError` if a header cannot carry it."""
    with suppress(InvalidFileError):
        if (token := read_token(name, content)).isascii() and token.isprintable():
            return token
    raise KubeconfigError(f"{name}: the token is not valid, because it is not one line of ASCII text")


def _token(file: Path, user: Raw) -> str | Path:
    """Returns the token. As in kubectl, a token file takes precedence if it can be read."""
    token = read_bearer_token(str(file), str(user.get("token") or ""))
    if not user.get("tokenFile"):
        return token
    path = file.parent / str(user["tokenFile"])
    return path if not token or os.access(path, os.R_OK) else token


def _read_data_or_file(file: Path, section: Raw, field: str) -> bytes:
    """Returns the bytes of `…-data` (base64), or else of the file at the given path, as kubectl does."""
    try:
        if section.get(f"{field}-data"):
            return base64.b64decode("".join(str(section[f"{field}-data"]).split()), validate=True)
        return read_file(file.parent / str(section[field])) if section.get(field) else b""
    except (InvalidFileError, ValueError) as error:
        raise KubeconfigError(f"{file}: {field} cannot be read: {error}") from None

"""Reads kubeconfig files (docs/design.md#http).

Unsupported fields are rejected, because ignoring them could lead to the wrong server or the wrong user.
"""

from __future__ import annotations

import base64
import binascii
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from hooks.http import URL, InvalidURL
from hooks.reading.documents import read_map
from hooks.reading.fault import Unreadable
from hooks.reading.files import read_file
from hooks.reading.text import bare, plain, read_pem

FILES = ("tokenFile", "certificate-authority", "client-certificate", "client-key")
_NODES = 2000
"""Enough for about 50 clusters with their users."""


class Unusable(Exception):
    """The configuration does not lead to an API server; the text says why and what to do."""


class Unsupported(Unusable):
    """The kubeconfig has a field that only kubectl understands."""


class Access(NamedTuple):
    """Server URL and credentials; `token` may be the path of a file, certificates and key are PEM."""

    server: str
    token: str | Path = ""
    authority: str = ""
    certificate: bytes = b""
    key: bytes = b""
    insecure: bool = False


def read_kubeconfig(file: Path) -> Access:
    """Returns the server and user of the current context. Raises `Unusable`."""
    return access_of(load(file), file)


def read_foreign(text: str) -> Access:
    """Reads the kubeconfig of a user, which must not name files of this machine. Raises `Unusable`."""
    try:
        if len(text) > 2**17 or not _is_simple(plain(text)):
            raise Unusable(
                "kubeconfig: it must be smaller than 128 KiB, with few entries and no YAML aliases: "
                "use `kubectl config view --minify --flatten`"
            )
        if not (whole := read_map("kubeconfig", text)):
            raise Unusable("the text is no valid kubeconfig, because it is empty")
        access = access_of(whole, Path("kubeconfig"), FILES)
        URL(access.server).host.encode("idna")
        str(access.token).encode("ascii")
    except Unreadable as fault:
        raise Unusable(f"the text is no valid {fault}") from None
    except (AttributeError, LookupError, TypeError, ValueError, InvalidURL):
        raise Unusable("the text is no valid kubeconfig") from None
    if "?" in access.server or "#" in access.server:  # it would cut off our path, so a user could read any URL
        raise Unusable("kubeconfig: the server URL has a query or a fragment: remove it")
    return access


def _is_simple(text: str) -> bool:
    """Says whether the text loads quickly. Aliases can make a value huge. The reader names a fault of the syntax."""
    with suppress(yaml.YAMLError, UnicodeError):
        events = enumerate(yaml.parse(text, yaml.CSafeLoader))
        return not any(count > _NODES or isinstance(event, yaml.AliasEvent) for count, event in events)
    return "\\'" not in text  # the reader would go on after this escape


def selected(whole: dict[str, Any], file: Path) -> tuple[dict[str, Any], dict[str, Any], dict[str, Any]]:
    """Returns the current context, its cluster and its user. Raises `Unusable`."""
    context = _named(whole, "contexts", "context", whole.get("current-context"), file)
    cluster = _named(whole, "clusters", "cluster", context.get("cluster"), file)
    user = _named(whole, "users", "user", context.get("user"), file) if context.get("user") else {}
    return context, cluster, user


def access_of(whole: dict[str, Any], file: Path, forbidden: tuple[str, ...] = ()) -> Access:
    _, cluster, user = selected(whole, file)
    if named := [member for member in forbidden if cluster.get(member) or user.get(member)]:
        raise Unusable(f"{file}: {named[0]!r} names a file: put its content into the kubeconfig")
    _refuse(file, cluster, ("proxy-url", "tls-server-name"))
    _refuse(file, user, ("exec", "auth-provider", "username", "password", "as", "as-groups", "as-uid"))
    server = cluster.get("server")
    if not isinstance(server, str) or not server.startswith(("https://", "http://")):
        raise Unusable(f"{file}: the cluster has no server URL")
    return Access(
        server.rstrip("/"),
        token=_token(file, user),
        authority=read_pem(_material(file, cluster, "certificate-authority")),
        certificate=read_pem(_material(file, user, "client-certificate")).encode(),
        key=read_pem(_material(file, user, "client-key")).encode(),
        insecure=cluster.get("insecure-skip-tls-verify") is True,
    )


def load(file: Path) -> dict[str, Any]:
    try:
        whole = read_map(str(file), read_file(file))
    except Unreadable as fault:
        raise Unusable(f"not a readable kubeconfig: {fault}") from None
    if not whole:
        raise Unusable(f"{file}: not a kubeconfig")
    return whole


def _named(whole: dict[str, Any], group: str, member: str, name: object, file: Path) -> dict[str, Any]:
    if not name:
        raise Unusable(f"{file}: no {member} is selected: set current-context")
    for entry in whole.get(group) or ():
        if isinstance(entry, dict) and entry.get("name") == name:
            found = entry.get(member)
            return found if isinstance(found, dict) else {}
    raise Unusable(f"{file}: {group} has no entry named {name!r}")


def _refuse(file: Path, part: dict[str, Any], members: tuple[str, ...]) -> None:
    for member in members:
        if part.get(member):
            raise Unsupported(f"{file}: {member!r} is not supported here: use a token or a client certificate")


def _token(file: Path, user: dict[str, Any]) -> str | Path:
    """Returns the token. A token file takes precedence, as in kubectl."""
    if user.get("tokenFile"):
        return _path(file, str(user["tokenFile"]))
    return bare(str(user.get("token") or ""))


def _path(file: Path, named: str) -> Path:
    """Resolves a path relative to the kubeconfig."""
    return file.parent / named


def _material(file: Path, part: dict[str, Any], member: str) -> bytes:
    """Returns the bytes of `…-data` (base64), or else of the file at the given path, as kubectl does."""
    try:
        if part.get(f"{member}-data"):
            return base64.b64decode(str(part[f"{member}-data"]), validate=True)
        return _path(file, str(part[member])).read_bytes() if part.get(member) else b""
    except (OSError, binascii.Error) as fault:
        raise Unusable(f"{file}: {member} cannot be read: {fault}") from None

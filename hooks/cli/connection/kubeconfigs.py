"""Reads the kubeconfig of a person as kubectl does: several files, a context, proxies and credential plugins."""

import os
from base64 import b64encode
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from hooks.cli.connection.credential_plugin import CredentialPlugin, PluginTransport
from hooks.cli.remedies import START_LOCAL, START_PROXY
from hooks.common.advice import Advice, Message
from hooks.common.clock import Clock
from hooks.common.http import URL, AsyncClient
from hooks.common.http.proxies import ProxyAddress, go_proxy_variable, parse_proxy
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.kube.config import SERVICE_ACCOUNT_DIR, client_for, in_cluster_config, library_client
from hooks.kube.kubeconfig import (
    FILE_FIELDS,
    Impersonation,
    KubeconfigError,
    RestConfig,
    find_entry,
    load_kubeconfig,
    mappings,
    read_bearer_token,
    to_rest_config,
)


class AccessError(KubeconfigError):
    """A `KubeconfigError` with advice."""

    def __init__(self, message: Message) -> None:
        self.message = message
        super().__init__(str(message))


class ClusterAccess(NamedTuple):
    """How a command reaches its cluster. All its clients, and Helm's library, share the login of `plugin`."""

    config: RestConfig
    namespace: str
    plugin: CredentialPlugin | None = None

    def client(self, user_agent: str, *, lean: bool = False) -> AsyncClient:
        """Returns a client with the server as its base URL. Raises `KubeconfigError`."""
        if self.plugin:
            return library_client(self.config, user_agent, PluginTransport(self.config, self.plugin))
        return client_for(self.config, user_agent, lean=lean)


def find_kubeconfigs(explicit: Path | None, environ: Mapping[str, str]) -> list[Path]:
    """Returns the kubeconfig files to read. Without any, the pod's service account applies."""
    if explicit is not None:
        return [explicit]
    if listed := environ.get("KUBECONFIG"):
        return [Path(part) for part in listed.split(os.pathsep) if part and Path(part).exists()]
    default = Path(environ.get("HOME") or "/") / ".kube" / "config"
    return [default] if os.path.exists(default) else []  # noqa: PTH110 - Path.exists raises if HOME is not readable


def resolve_access(
    explicit: Path | None, context: str, environ: Mapping[str, str], clock: Clock, account: Path = SERVICE_ACCOUNT_DIR
) -> ClusterAccess:
    """Returns the access of the named context, the current context or the pod. Raises `KubeconfigError`."""
    files = find_kubeconfigs(explicit, environ)
    merged, label = merge_kubeconfigs(files), Path(os.pathsep.join(map(str, files)))
    name = context or merged["current-context"]
    # kubectl would also use the pod's cluster after a typo in KUBECONFIG. A command that deletes must not do that.
    is_configured = explicit or name or merged["contexts"] or (environ.get("KUBECONFIG") and not files)
    if not is_configured and environ.get("KUBERNETES_SERVICE_HOST"):
        config, file = in_cluster_config(environ, account), account / "namespace"
        namespace = file.read_text("utf-8").strip() if file.is_file() else "default"
        return ClusterAccess(config._replace(proxy=_find_proxy(config, {}, environ)), namespace)
    if not files:
        raise AccessError(_describe_missing(context, environ))
    selected = find_entry(merged, "context", name, label)
    cluster = find_entry(merged, "cluster", selected.get("cluster"), label)
    user = find_entry(merged, "user", selected["user"], label) if selected.get("user") else {}
    flags = (*(("--kubeconfig", str(explicit)) if explicit else ()), "--context", name)
    config, plugin = _read_context(cluster, user, label, environ, clock, START_PROXY.advise(flags=flags))
    return ClusterAccess(config, str(selected.get("namespace") or "default"), plugin)


def _describe_missing(context: str, environ: Mapping[str, str]) -> Message:
    if listed := environ.get("KUBECONFIG"):
        return Message(f"KUBECONFIG={listed} names no file that exists: correct it, or pass --kubeconfig FILE")
    if context:
        return Message(f"--context {context} needs a kubeconfig, but there is none: pass --kubeconfig FILE")
    return Message("there is no kubeconfig: pass --kubeconfig FILE", (START_LOCAL.advise(),))


def merge_kubeconfigs(files: Sequence[Path]) -> Raw:
    """Joins kubeconfigs. The first file that has a name or a current context wins. Raises `KubeconfigError`."""
    merged: Raw = {"clusters": [], "users": [], "contexts": [], "current-context": ""}
    for file in files:
        config = load_kubeconfig(file)
        merged["current-context"] = merged["current-context"] or config.get("current-context")
        for field in ("cluster", "user", "context"):
            entries = mappings(config.get(f"{field}s"))
            names = [entry.get("name") for entry in entries]
            if repeated := [name for name in names if names.count(name) > 1]:
                raise KubeconfigError(f"{file}: {field}s has two entries named {repeated[0]!r}: rename one of them")
            for entry in entries:
                if isinstance(entry.get(field), dict):
                    _resolve_paths(entry[field], file.absolute().parent)
            merged[f"{field}s"] += entries
    return merged


def _resolve_paths(part: Raw, folder: Path) -> None:
    part.update({field: str(folder / str(part[field])) for field in FILE_FIELDS if part.get(field)})
    plugin = part.get("exec")
    if isinstance(plugin, dict) and os.sep in str(plugin.get("command")):
        plugin["command"] = str(folder / str(plugin["command"]))


def _read_context(
    cluster: Raw, user: Raw, file: Path, environ: Mapping[str, str], clock: Clock, proxy: Advice
) -> tuple[RestConfig, CredentialPlugin | None]:
    server = str(cluster.get("server") or "")
    server = f"http://{server}" if server and "://" not in server else server  # as in kubectl, even with a CA
    cluster = cluster | {"server": server.partition("?")[0].partition("#")[0]}
    _refuse_conflicts(cluster, user, file)
    impersonation = _read_impersonation(user)
    if not server.lower().startswith("https://"):
        user = {}  # kubectl sends no credentials without TLS
    if user.get("auth-provider"):
        cause = f"{file}: 'auth-provider' is not supported: use an exec plugin such as kubelogin"
        raise AccessError(Message(cause, (proxy,)))
    config = to_rest_config(cluster, user, file)
    _check_token_file(config.token)
    username, password = (str(user.get(field) or "") for field in ("username", "password"))
    config = config._replace(
        proxy=_find_proxy(config, cluster, environ),
        impersonation=impersonation,
        basic_auth=(username, password) if username else None,
    )
    if user.get("exec") is None or config.token or config.certificate or config.basic_auth:
        return config, None
    extensions = {item.get("name"): item.get("extension") for item in mappings(cluster.get("extensions"))}
    info = describe_cluster(config) | {"config": extensions.get("client.authentication.k8s.io/exec")}
    return config, CredentialPlugin(user["exec"], info, environ, clock)


def describe_cluster(config: RestConfig) -> Raw:
    """Returns the cluster as a kubeconfig and a credential plugin expect it. It names no file."""
    fields = {
        "server": config.server,
        "tls-server-name": config.server_name,
        "insecure-skip-tls-verify": config.insecure,
        "certificate-authority-data": b64encode(config.authority.encode()).decode(),
        "proxy-url": config.proxy and str(config.proxy.url).replace("socks5h:", "socks5:", 1),
    }
    return {name: value for name, value in fields.items() if value}


def _refuse_conflicts(cluster: Raw, user: Raw, file: Path) -> None:
    """Refuses, as kubectl does, fields of which one would have to be ignored."""
    present = {name for name, value in (cluster | user).items() if value}
    pairs = [(field, f"{field}-data") for field in ("certificate-authority", "client-certificate", "client-key")]
    pairs += [("insecure-skip-tls-verify", f"certificate-authority{form}") for form in ("", "-data")]
    pairs += [("token", "username"), ("tokenFile", "username")]
    for first, second in pairs:
        if {first, second} <= present:
            raise KubeconfigError(f"{file}: {first!r} and {second!r} exclude each other: remove one of them")
    if "as" not in present and (without_user := sorted(present & {"as-groups", "as-uid", "as-user-extra"})):
        raise KubeconfigError(f"{file}: {without_user[0]!r} needs a user to impersonate: set 'as'")


def _read_impersonation(user: Raw) -> Impersonation:
    extra = user.get("as-user-extra")
    return Impersonation(
        str(user.get("as") or ""),
        str(user.get("as-uid") or ""),
        _strings(user.get("as-groups")),
        tuple((str(key), _strings(values)) for key, values in (extra if isinstance(extra, dict) else {}).items()),
    )


def _strings(value: Any) -> tuple[str, ...]:
    if value is not None and not isinstance(value, list):
        raise KubeconfigError("in the kubeconfig, 'as-groups' and each value of 'as-user-extra' must be a list")
    return tuple(map(str, value or ()))


def _check_token_file(token: str | Path) -> None:
    try:
        if isinstance(token, Path) and not read_bearer_token(str(token), read_file(token)):
            raise KubeconfigError(f"the tokenFile {token} is empty: log in again")
    except InvalidFileError as error:
        raise KubeconfigError(f"the tokenFile of the kubeconfig is not usable: {error}") from None


def _find_proxy(config: RestConfig, cluster: Raw, environ: Mapping[str, str]) -> ProxyAddress | None:
    try:
        if cluster.get("proxy-url"):
            return parse_proxy(str(cluster["proxy-url"]), "proxy-url")
        variable = go_proxy_variable(URL(config.server), environ)
        return parse_proxy(environ[variable], variable) if variable else None
    except ValueError as error:
        raise KubeconfigError(str(error)) from None

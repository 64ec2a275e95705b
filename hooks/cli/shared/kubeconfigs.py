"""Reads the kubeconfig of a person as kubectl does: several files, a context, credential plugins.

This module runs programs that a kubeconfig names. It is part of `hooks.cli`, so that no operator can import it.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from base64 import b64encode
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from hooks.kube.kubeconfig import FILES, Access, Unsupported, Unusable, access_of, load, selected
from hooks.meta.objects import Raw
from hooks.meta.text import one_line


class Context(NamedTuple):
    access: Access
    namespace: str


def find_files(given: Path | None, environ: Mapping[str, str]) -> list[Path]:
    """Returns the kubeconfig files to read. Without any, the pod's service account applies."""
    if given is not None:
        return [given]
    if named := [Path(part) for part in environ.get("KUBECONFIG", "").split(os.pathsep) if part]:
        return [file for file in named if file.exists() and file.stat().st_size] or named[:1]
    default = Path(environ.get("HOME") or "/") / ".kube" / "config"
    return [default] if default.is_file() else []


def merge(files: Sequence[Path]) -> Raw:
    """Joins kubeconfigs. The first file that has a name or a current context wins. Raises `Unusable`."""
    whole: Raw = {"clusters": [], "users": [], "contexts": []}
    for file in files:
        one = load(file)
        whole["current-context"] = whole.get("current-context") or one.get("current-context")
        for member in ("cluster", "user", "context"):
            for entry in _mappings(one.get(f"{member}s")):
                if isinstance(entry.get(member), dict):
                    _resolve_paths(entry[member], file.absolute().parent)
                whole[f"{member}s"].append(entry)
    return whole


def read_context(files: Sequence[Path], name: str, environ: Mapping[str, str]) -> Context:
    """Returns the context of this name, or the current one. Runs its credential plugin. Raises `Unusable`."""
    whole, label = merge(files), Path(os.pathsep.join(map(str, files)))
    whole["current-context"] = name or whole["current-context"]
    context, cluster, user = selected(whole, label)
    plugin = user.pop("exec", None)
    try:
        access = access_of(whole, label)
    except Unsupported as fault:
        raise Unusable(f"{fault}, or run `kubectl proxy` and pass a kubeconfig with its URL") from None
    if plugin and not access.token and not access.certificate:
        access = _log_in(plugin, access, cluster, environ)
    return Context(access, str(context.get("namespace") or "default"))


def _mappings(value: Any) -> list[Raw]:
    return [one for one in value if isinstance(one, dict)] if isinstance(value, list) else []


def _resolve_paths(part: Raw, folder: Path) -> None:
    part.update({member: str(folder / str(part[member])) for member in FILES if part.get(member)})
    plugin = part.get("exec")
    if isinstance(plugin, dict) and os.sep in str(plugin.get("command")):
        plugin["command"] = str(folder / str(plugin["command"]))


def _log_in(plugin: Any, access: Access, cluster: Raw, environ: Mapping[str, str]) -> Access:
    if not isinstance(plugin, dict) or not plugin.get("command"):
        raise Unusable("the user of the kubeconfig has no exec.command: add it")
    spec: Raw = {"interactive": plugin.get("interactiveMode") != "Never" and sys.stdin.isatty()}
    if plugin.get("provideClusterInfo"):
        extensions = {one.get("name"): one.get("extension") for one in _mappings(cluster.get("extensions"))}
        spec["cluster"] = {
            "server": access.server,
            "certificate-authority-data": b64encode(access.authority.encode()).decode(),
            "insecure-skip-tls-verify": access.insecure,
            "config": extensions.get("client.authentication.k8s.io/exec"),
        }
    output = _run_plugin(plugin, spec, environ)
    try:
        status = json.loads(output)["status"]
        token, certificate, key = (
            (status.get(name) or "").encode("ascii") for name in ("token", "clientCertificateData", "clientKeyData")
        )
    except (ValueError, LookupError, TypeError, AttributeError):  # their texts may quote the credentials
        token = certificate = key = b""
    if not token and not certificate:
        raise Unusable(f"the credential plugin {plugin['command']} printed no token or certificate: try kubectl")
    return access._replace(token=token.decode().strip(), certificate=certificate, key=key)


def _run_plugin(plugin: Raw, spec: Raw, environ: Mapping[str, str]) -> bytes:
    """Returns the plugin's output. It shares stderr and has no time limit, because a person may have to log in."""
    request = {"apiVersion": plugin.get("apiVersion"), "kind": "ExecCredential", "spec": spec}
    variables = {str(one.get("name")): str(one.get("value", "")) for one in _mappings(plugin.get("env"))}
    name = f"the credential plugin {plugin['command']}"
    try:
        return subprocess.check_output(  # noqa: S603 - the user's own kubeconfig names the program
            [str(word) for word in (plugin["command"], *(plugin.get("args") or ()))],
            env={**environ, **variables, "KUBERNETES_EXEC_INFO": json.dumps(request, default=str)},
            stdin=None if spec["interactive"] else subprocess.DEVNULL,
        )
    except OSError as fault:
        hint = one_line(str(plugin.get("installHint") or "install it"))
        raise Unusable(f"{name} cannot be started ({fault.strerror}): {hint}") from None
    except subprocess.CalledProcessError as fault:
        raise Unusable(f"{name} ended with exit code {fault.returncode}: log in again") from None

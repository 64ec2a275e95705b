"""Reads the kubeconfig of a person as kubectl does: several files, a context, credential plugins.

This module runs programs that a kubeconfig names. It is part of `hooks.cli`, so that no operator can import it.
"""

import json
import os
import subprocess
import sys
from base64 import b64encode
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line
from hooks.kube.kubeconfig import (
    FILE_FIELDS,
    KubeconfigError,
    RestConfig,
    UnsupportedFieldError,
    load_kubeconfig,
    select_context,
    to_rest_config,
)


class KubeContext(NamedTuple):
    access: RestConfig
    namespace: str


def find_kubeconfigs(explicit: Path | None, environ: Mapping[str, str]) -> list[Path]:
    """Returns the kubeconfig files to read. Without any, the pod's service account applies."""
    if explicit is not None:
        return [explicit]
    if from_env := [Path(part) for part in environ.get("KUBECONFIG", "").split(os.pathsep) if part]:
        return [file for file in from_env if file.exists() and file.stat().st_size] or from_env[:1]
    default = Path(environ.get("HOME") or "/") / ".kube" / "config"
    return [default] if default.is_file() else []


def merge_kubeconfigs(files: Sequence[Path]) -> Raw:
    """Joins kubeconfigs. The first file that has a name or a current context wins. Raises `KubeconfigError`."""
    merged: Raw = {"clusters": [], "users": [], "contexts": []}
    for file in files:
        config = load_kubeconfig(file)
        merged["current-context"] = merged.get("current-context") or config.get("current-context")
        for field in ("cluster", "user", "context"):
            for entry in _mappings(config.get(f"{field}s")):
                if isinstance(entry.get(field), dict):
                    _resolve_paths(entry[field], file.absolute().parent)
                merged[f"{field}s"].append(entry)
    return merged


def read_context(files: Sequence[Path], name: str, environ: Mapping[str, str]) -> KubeContext:
    """Returns the context of this name, or the current one. Runs its credential plugin. Raises `KubeconfigError`."""
    merged, label = merge_kubeconfigs(files), Path(os.pathsep.join(map(str, files)))
    merged["current-context"] = name or merged["current-context"]
    context, cluster, user = select_context(merged, label)
    plugin = user.pop("exec", None)
    try:
        access = to_rest_config(merged, label)
    except UnsupportedFieldError as error:
        raise KubeconfigError(f"{error}, or run `kubectl proxy` and pass a kubeconfig with its URL") from None
    if plugin and not access.token and not access.certificate:
        access = _log_in(plugin, access, cluster, environ)
    return KubeContext(access, str(context.get("namespace") or "default"))


def _mappings(value: Any) -> list[Raw]:
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else []


def _resolve_paths(part: Raw, folder: Path) -> None:
    part.update({field: str(folder / str(part[field])) for field in FILE_FIELDS if part.get(field)})
    plugin = part.get("exec")
    if isinstance(plugin, dict) and os.sep in str(plugin.get("command")):
        plugin["command"] = str(folder / str(plugin["command"]))


def _log_in(plugin: Any, access: RestConfig, cluster: Raw, environ: Mapping[str, str]) -> RestConfig:
    if not isinstance(plugin, dict) or not plugin.get("command"):
        raise KubeconfigError("the user of the kubeconfig has no exec.command: add it")
    spec: Raw = {"interactive": plugin.get("interactiveMode") != "Never" and sys.stdin.isatty()}
    if plugin.get("provideClusterInfo"):
        extensions = {item.get("name"): item.get("extension") for item in _mappings(cluster.get("extensions"))}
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
        raise KubeconfigError(f"the credential plugin {plugin['command']} printed no token or certificate: try kubectl")
    return access._replace(token=token.decode().strip(), certificate=certificate, key=key)


def _run_plugin(plugin: Raw, spec: Raw, environ: Mapping[str, str]) -> bytes:
    """Returns the plugin's output. It shares stderr and has no time limit, because a person may have to log in."""
    request = {"apiVersion": plugin.get("apiVersion"), "kind": "ExecCredential", "spec": spec}
    variables = {str(item.get("name")): str(item.get("value", "")) for item in _mappings(plugin.get("env"))}
    name = f"the credential plugin {plugin['command']}"
    try:
        return subprocess.check_output(  # noqa: S603 - the user's own kubeconfig names the program
            [str(word) for word in (plugin["command"], *(plugin.get("args") or ()))],
            env={**environ, **variables, "KUBERNETES_EXEC_INFO": json.dumps(request, default=str)},
            stdin=None if spec["interactive"] else subprocess.DEVNULL,
        )
    except OSError as error:
        hint = one_line(str(plugin.get("installHint") or "install it"))
        raise KubeconfigError(f"{name} cannot be started ({error.strerror}): {hint}") from None
    except subprocess.CalledProcessError as error:
        raise KubeconfigError(f"{name} ended with exit code {error.returncode}: log in again") from None

"""Creates what Helm leaves in a cluster: the objects of a release, and the Secrets that record it."""

from __future__ import annotations

import gzip
import json
from base64 import b64encode

import yaml

from tests.support.component.app import AppUser
from tests.support.component.runs import hook_job
from tests.support.component.user import User, config_map, secret
from tests.support.rendering import chart, config_map_template
from tests.support.types import Object

HELM_CHART = chart(
    a=config_map_template("cat .Release.Revision .Release.IsInstall .Values.n"),
    install=hook_job("install", "pre-install,post-install"),
    upgrade=hook_job("upgrade", "pre-upgrade"),
)
"""A chart with hooks. Its ConfigMap `shown` has the text "REVISION IS_INSTALL N", where N is the value `n`."""


INSTALLED_CONFIG_MAP = config_map("shown", text="1 false 1")
"""What the operator renders from `HELM_CHART` when it continues revision 1 with `n: 1`."""


def release_secret(
    revision: int,
    state: str,
    files: Object = HELM_CHART,
    namespace: str = "default",
    values: Object | None = None,
    **more: str,
) -> Object:
    """Returns the Secret in which Helm records a revision of the release `app`."""
    packed = [{"name": name, "data": b64encode(text.encode()).decode()} for name, text in files.items() if "/" in name]
    recorded = {
        "metadata": yaml.safe_load(files["Chart.yaml"]),
        "values": yaml.safe_load(files.get("values.yaml", "")),
        "templates": [entry for entry in packed if entry["name"].startswith("templates/")],
        "files": [entry for entry in packed if not entry["name"].startswith(("templates/", "charts/"))],
    }
    content = {
        "namespace": namespace,
        "info": {"last_deployed": "2026-01-01T00:00:00.123456789Z"},
        "chart": recorded,
        "config": values or {"n": 1},
        **more,
    }
    item = secret(
        f"sh.helm.release.v1.app.v{revision}", release=b64encode(gzip.compress(json.dumps(content).encode())).decode()
    )
    item["metadata"]["labels"] = {"owner": "helm", "name": "app", "version": str(revision), "status": state}
    return item


async def apply_as_helm(user: AppUser, *manifests: str | Object, manager: str = "helm") -> None:
    """Applies the objects with Helm's field manager and with the annotation of the release `app`."""
    for given in manifests:
        item = yaml.safe_load(given) if isinstance(given, str) else given
        item["metadata"]["annotations"] = item["metadata"].get("annotations", {}) | {"meta.helm.sh/release-name": "app"}
        await User(user.client, user.clock, manager=manager).apply(item)

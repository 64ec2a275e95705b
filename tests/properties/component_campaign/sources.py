"""The files of a source with a generated password, either intact or as a failed edit leaves them."""

from __future__ import annotations

import json

import yaml

from hooks.common.clock import Random
from hooks.component.model.names import PREFIX, RESOURCE_POLICY
from tests.properties.component_campaign.inventory_observer import is_kept
from tests.properties.component_campaign.manifests import PASSWORD_SUFFIX, core_object
from tests.support.types import Object

OPTIONAL_API = "networking.k8s.io/v1"
"""A chart has one object only if the cluster serves this."""
DAMAGES = ("no files", "only a README", "zero bytes", "a lost ---", "a file that is cut off")


class SourceFiles:
    """A chart or a plain folder, in JSON or in block style. `fixed` are the objects that each version has."""

    def __init__(self, owner: str, rng: Random, chart: bool) -> None:
        self._rng = rng
        self._chart = chart
        self._json = rng.random() < 0.3
        password = core_object("Secret", owner + PASSWORD_SUFFIX, {}) | {
            "stringData": {"word": "{{ randAlphaNum 20 }}"}
        }
        self.fixed = [password, *([core_object("ConfigMap", f"{owner}-optional", {})] if self._chart else [])]

    def adapt(self, manifest: Object) -> None:
        """Removes the operator's annotations, as most charts have none, and sets Helm's own to keep an object."""
        if self._chart:
            own = {name: value for name, value in manifest["metadata"]["annotations"].items() if PREFIX not in name}
            manifest["metadata"]["annotations"] = own | ({RESOURCE_POLICY: "keep"} if is_kept(manifest) else {})

    def files(self, manifests: list[Object], damage: str = "") -> dict[str, str]:
        """Returns the files for at least two manifests, and for the fixed objects."""
        documents = [json.dumps(manifest) + "\n" if self._json else yaml.safe_dump(manifest) for manifest in manifests]
        split_at = self._rng.randint(1, len(documents) - 1)
        head, tail = "---\n".join(documents[:split_at]), "---\n".join(documents[split_at:])
        # The file ends inside a string. A cut that leaves valid YAML could not be told from an edit.
        cut = tail[: tail.index('"') + 3] if self._json else "apiVersion: 'v"
        damaged = {"a lost ---": head + tail, "a file that is cut off": f"{head}---\n{cut}"}
        files = {"all.yaml": damaged.get(damage, f"{head}---\n{tail}"), "password.yaml": json.dumps(self.fixed[0])}
        if self._chart:
            condition = f'if .Capabilities.APIVersions.Has "{OPTIONAL_API}"'
            files["optional.yaml"] = f"{{{{ {condition} }}}}\n{json.dumps(self.fixed[1])}\n{{{{ end }}}}\n"
        if damage == "zero bytes":
            files = dict.fromkeys(files, "")
        if self._chart:
            files = {f"templates/{name}": text for name, text in files.items()}
            files["Chart.yaml"] = "{apiVersion: v2, name: app, version: 1.0.0}"
        return {"no files": {}, "only a README": {"README.md": "# App"}}.get(damage, files)

"""The source of the application: a chart or a plain folder with some volumes."""

from __future__ import annotations

import json
from typing import NamedTuple

import yaml

from hooks.common.clock import Random
from hooks.component.model.names import DELETE_POLICY, MOVED, RESOURCE_POLICY, UPDATE_POLICY
from tests.support.component.app import deployment, job
from tests.support.component.runs import hook_job
from tests.support.component.upgrades import claim_spec
from tests.support.component.user import config_map
from tests.support.rendering import chart
from tests.support.types import Object

NAMESPACE = "shop"
PVC = "PersistentVolumeClaim"
DATABASES = "databases.example"
"""The API group of the kind Database."""
LOOKUP_TARGET = "switch"
"""The name of a Secret whose existence hides some objects from the render, and of a ConfigMap that it hides."""
VERSION = "example.com/version"
_ARGO = "argocd.argoproj.io/sync-options"  # Argo CD's annotation
_ALWAYS_KEEP = ((DELETE_POLICY, "orphan"), (RESOURCE_POLICY, "keep"), ("kustomize.toolkit.fluxcd.io/prune", "disabled"))
KEEP_IN_PRUNING = (*_ALWAYS_KEEP, (_ARGO, "Prune=false"))
KEEP_IN_DELETION = (*_ALWAYS_KEEP, (_ARGO, "Delete=false"))
KEEP_ANNOTATIONS = (*KEEP_IN_PRUNING, KEEP_IN_DELETION[-1])  # those of both cases


class Volume(NamedTuple):
    """A PVC, or an object whose controller creates PVCs. A new `edition` is a harmless change of its manifest."""

    name: str
    kind: str
    edition: int = 1
    replicas: int = 1
    gibibytes: int = 1
    when_deleted: str = "Retain"
    when_scaled: str = "Retain"
    through_stateful_set: bool = False
    """For a Database: a StatefulSet owns the PVCs, and the Database owns that StatefulSet."""
    keep: tuple[str, str] | None = None
    recreate: bool = False
    hidden_by: str = ""
    """The volume is rendered unless a lookup finds the PVC `itself`, or the Secret `LOOKUP_TARGET`."""
    moved: bool = False
    is_hook: bool = False

    def manifest(self) -> Object:
        annotations = dict([self.keep] if self.keep else []) | ({UPDATE_POLICY: "recreate"} if self.recreate else {})
        annotations |= {"helm.sh/hook": "pre-install,pre-upgrade"} if self.is_hook else {}
        meta = {"name": self.name, "annotations": annotations, "labels": {"edition": str(self.edition)}}
        if self.moved:
            return {"apiVersion": "v1", "kind": PVC, "metadata": {"name": self.name, "annotations": {MOVED: "true"}}}
        if self.kind == PVC:
            return {"apiVersion": "v1", "kind": PVC, "metadata": meta, "spec": claim_spec(f"{self.gibibytes}Gi")}
        if self.kind == "Database":
            spec = {"release": self.edition, "throughStatefulSet": self.through_stateful_set}
            return {"apiVersion": f"{DATABASES}/v1", "kind": self.kind, "metadata": meta, "spec": spec}
        labels, containers = {"app": self.name}, [{"name": "main", "image": f"db:{self.edition}"}]
        spec = {
            "serviceName": self.name,
            "replicas": self.replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": containers}},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim_spec(f"{self.gibibytes}Gi")}],
            "persistentVolumeClaimRetentionPolicy": {"whenDeleted": self.when_deleted, "whenScaled": self.when_scaled},
        }
        return {"apiVersion": "apps/v1", "kind": self.kind, "metadata": meta, "spec": spec}

    def template(self) -> str:
        text = json.dumps(self.manifest()) + "\n"
        if self.hidden_by == "itself":
            return _unless_found(PVC, self.name, text)
        return _unless_found("Secret", LOOKUP_TARGET, text) if self.hidden_by else text


class Logins(NamedTuple):
    """A Secret with a generated password for each account. Each value is the `label`, followed by the password."""

    accounts: tuple[str, ...]
    is_hashed: bool
    is_looked_up: bool
    """An account keeps the value that a lookup finds, so only a new one calls the random function."""
    label: str = "password="

    def template(self) -> str:
        password = "(randAlpha 12 | sha256sum)" if self.is_hashed else "(randAlpha 12)"
        value = f'{{{{ print "{self.label}" {password} | b64enc }}}}'
        if self.is_looked_up:
            found = f'(lookup "v1" "Secret" "{NAMESPACE}" "logins" | dig "data" . "")'
            value = f"{{{{ with {found} }}}}{{{{ . }}}}{{{{ else }}}}{value}{{{{ end }}}}"
        names = " ".join(map(json.dumps, self.accounts))
        loop = f"{{{{- range list {names} }}}}\n  {{{{ . }}}}: {value}\n{{{{- end }}}}\n"
        return "apiVersion: v1\nkind: Secret\nmetadata: {name: logins}\ndata:\n" + loop


class Version(NamedTuple):
    """One state of the source. A `broken` version has a hook that fails or a Deployment that never starts."""

    number: int
    volumes: dict[str, Volume]
    is_chart: bool
    broken: bool = False
    logins: Logins | None = None

    def files(self) -> dict[str, str]:
        templates = {name: volume.template() for name, volume in self.volumes.items()}
        templates |= {"logins": self.logins.template()} if self.logins else {}
        level = "{{ .Values.level }}" if self.is_chart else "{{ .level }}"
        templates["settings"] = json.dumps(self.settings(level))
        if not self.is_chart:
            templates |= {"seed": job("seed")} | ({"web": deployment("web")} if self.broken else {})
            return {f"{name}.yaml": text for name, text in templates.items()}
        check = yaml.safe_load(hook_job("check", "post-install,post-upgrade", takes="failed" if self.broken else "3s"))
        check["metadata"]["annotations"][VERSION] = str(self.number)
        switch = _unless_found("Secret", LOOKUP_TARGET, config_map(LOOKUP_TARGET))
        return chart(**templates, check=json.dumps(check), switch=switch)

    def settings(self, level: str) -> Object:
        data = {"level": level, "version": str(self.number)}
        return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": data}

    def installed(self, level: str) -> list[Object]:
        """Returns the objects that Helm or Flux applies."""
        extra = config_map(LOOKUP_TARGET) if self.is_chart else job("seed")
        return [self.settings(level), yaml.safe_load(extra), *(volume.manifest() for volume in self.volumes.values())]


def draw_volume(name: str, is_chart: bool, rng: Random) -> Volume:
    kind = rng.choice((PVC, PVC, "StatefulSet", "StatefulSet", "Database"))
    volume = Volume(name, kind, recreate=not is_chart and rng.random() < 0.3)
    if kind == "Database":
        return volume._replace(through_stateful_set=rng.random() < 0.5)
    if kind == "StatefulSet":
        when_deleted, when_scaled = rng.choices(("Delete", "Delete", "Retain"), k=2)
        return volume._replace(replicas=rng.randint(1, 3), when_deleted=when_deleted, when_scaled=when_scaled)
    if is_chart and rng.random() < 0.5:
        return Volume(name, kind, hidden_by=rng.choice(("itself", LOOKUP_TARGET)))
    annotations = KEEP_ANNOTATIONS[1:] if is_chart else KEEP_ANNOTATIONS  # these charts have only Helm's own
    return volume._replace(keep=rng.choice(annotations) if rng.random() < 0.3 else None)


def volume_of(claim: Object) -> str:
    """Returns the name of the volume to which a PVC belongs. Controllers name their PVCs `data-VOLUME-ORDINAL`."""
    return claim["metadata"]["name"].removeprefix("data-").partition("-")[0]


def is_kept(claim: Object, deleting: bool) -> bool:
    annotations = claim["metadata"].get("annotations") or {}
    return any(annotation in annotations.items() for annotation in (KEEP_IN_DELETION if deleting else KEEP_IN_PRUNING))


def _unless_found(kind: str, name: str, text: str) -> str:
    return f'{{{{ if not (lookup "v1" "{kind}" "{NAMESPACE}" "{name}") }}}}\n{text}{{{{ end }}}}\n'

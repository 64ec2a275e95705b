"""The commits of the application, and the edits that lead from one commit to the next."""

from __future__ import annotations

from typing import NamedTuple

import yaml

from hooks.common.clock import Random
from hooks.component.model.names import APPLY_ORDER
from tests.support.component.app import deployment
from tests.support.component.runs import hook_job
from tests.support.component.upgrades import claim_spec
from tests.support.rendering import chart
from tests.support.types import Object

DEPLOYMENT, PVC = "Deployment", "PersistentVolumeClaim"
QUOTA, LIMIT_RANGE, NETWORK_POLICY = "ResourceQuota", "LimitRange", "NetworkPolicy"
ADMISSION_RULES = (QUOTA, LIMIT_RANGE)
KINDS = (DEPLOYMENT, PVC, "ConfigMap", "Service", NETWORK_POLICY, *ADMISSION_RULES)
VERSION, FLAW = "example.com/version", "example.com/flaw"
"""Annotations with the fields `version` and `flaw` of an `Item`."""
BAD_IMAGE, HARMFUL = "bad image", "harmful"
INVALID = ("unknown field", "other selector")
WEB, WORKER, BUDGET = "web", "worker", "budget"
"""The roles of the workload that is renamed, of the workload that crashes, and of the quota that must always exist."""
POST_HOOK = "backfill"
"""A Job that runs long enough for the next commit to arrive meanwhile."""

Key = tuple[str, str]
"""The kind and the name of an object."""


def role_of(name: str) -> str:
    """Returns the part of a name that a rename keeps."""
    return name.partition("-")[0]


class Item(NamedTuple):
    """One manifest. Its `version` is the number of the commit that last changed it."""

    kind: str
    name: str
    version: int
    wave: int = 0
    flaw: str = ""

    @property
    def key(self) -> Key:
        return self.kind, self.name

    def manifest(self) -> Object:
        annotations = {VERSION: str(self.version), FLAW: self.flaw}
        if self.wave:
            annotations[APPLY_ORDER] = str(self.wave)
        body = self._deployment() if self.kind == DEPLOYMENT else self._other_body()
        if self.flaw == "unknown field":
            body["replicaz"] = 2
        metadata = body.get("metadata", {"name": self.name})
        metadata["annotations"] = metadata.get("annotations", {}) | annotations
        return {"apiVersion": "v1", "kind": self.kind} | body | {"metadata": metadata}

    def _deployment(self) -> Object:
        body: Object = yaml.safe_load(deployment(self.name))
        spec = body["spec"]
        spec["template"]["spec"]["containers"][0]["image"] = f"example.org/app:{self.version}"
        if self.flaw == "other selector":
            spec["selector"]["matchLabels"] = {"app": "other"}
            spec["template"]["metadata"]["labels"] = {"app": "other"}
        return body

    def _other_body(self) -> Object:
        bodies: dict[str, Object] = {
            "ConfigMap": {"data": {"version": str(self.version)}},
            "Service": {"spec": {"ports": [{"port": 80}]}},
            PVC: {"spec": claim_spec()},
            QUOTA: {"spec": {"hard": {"pods": "0" if self.flaw else "10"}}},
            LIMIT_RANGE: {"spec": {"limits": [{"type": "Container", "max": {"memory": "1Ki"}}]}},
            NETWORK_POLICY: {"apiVersion": "networking.k8s.io/v1", "spec": {"podSelector": {}}},
        }
        return bodies[self.kind]


Commit = dict[Key, Item]


class Repository:
    """Draws the commits. A chart has a hook and one wave, and a folder has up to three waves."""

    def __init__(self, rng: Random) -> None:
        self._rng = rng
        self._number = 0
        self._unused_edits = 0
        self.is_chart = rng.random() < 0.3
        self._has_post_hook = self.is_chart and rng.random() < 0.6
        self._last_wave = 0 if self.is_chart else rng.choice((0, 1, 1, 2))

    def files(self, commit: Commit) -> dict[str, str]:
        text = yaml.safe_dump_all(item.manifest() for item in commit.values())
        if self.is_chart:
            name, event = (POST_HOOK, "post-upgrade") if self._has_post_hook else ("migrate", "pre-upgrade")
            unused = {"values-staging.yaml": f"replicas: {self._unused_edits}"}
            return chart(objects=text, hook=hook_job(name, event, takes="never")) | unused
        return {"objects.yaml": text}

    def first_commit(self) -> Commit:
        roles = [(DEPLOYMENT, WEB), (QUOTA, BUDGET), ("ConfigMap", "settings"), ("Service", "port"), (PVC, "data")]
        items = [self._new_item(kind, role) for kind, role in roles]
        items.append(self._new_item(DEPLOYMENT, WORKER))
        return {item.key: item for item in items}

    def with_hotfix(self, commit: Commit, is_worker_crashing: bool) -> Commit:
        """Returns the next commit, with some harmless edits. It leaves a crashing workload unchanged."""
        self._number += 1
        edits = [
            lambda: self._change(commit, WEB),
            lambda: self._change(commit, "settings"),
            lambda: self._rename(commit, WEB),
            lambda: self._rename(commit, BUDGET),
            lambda: self._add_or_remove(commit, "Service", "port"),
            lambda: self._add_or_remove(commit, PVC, "data"),
        ]
        if not is_worker_crashing:
            edits.append(lambda: self._change(commit, WORKER))
        commit = dict(commit)
        for edit in self._rng.sample(edits, self._rng.randint(1, 3)):
            edit()
        return commit

    def edit_unused_file(self) -> None:
        self._unused_edits += 1

    def with_new_settings(self, commit: Commit) -> Commit:
        self._number += 1
        commit = dict(commit)
        self._change(commit, "settings")
        return commit

    def with_flaw(self, commit: Commit, is_worker_crashing: bool) -> Commit:
        """Returns the next commit, which does not work. Most such commits have harmless edits too."""
        flaw = self._rng.choice((BAD_IMAGE, BAD_IMAGE, *INVALID, QUOTA, LIMIT_RANGE, NETWORK_POLICY, NETWORK_POLICY))
        if self._rng.random() < (0.4 if flaw == NETWORK_POLICY else 0.85):
            commit = self.with_hotfix(commit, is_worker_crashing)
        else:
            self._number += 1
            commit = dict(commit)
        if flaw == BAD_IMAGE:
            self._rng.choice((self._change, self._rename))(commit, WEB, flaw)
        elif flaw == "unknown field":
            self._change(commit, self._rng.choice((WEB, "settings")), flaw)
        elif flaw == "other selector":  # only an update is invalid, and this workload is never renamed
            self._change(commit, WORKER, flaw)
        else:
            policy = self._new_item(flaw, "policy", HARMFUL)
            commit[policy.key] = policy
        return commit

    def _new_item(self, kind: str, role: str, flaw: str = "") -> Item:
        return Item(kind, f"{role}-{self._number}", self._number, self._rng.randint(0, self._last_wave), flaw)

    def _change(self, commit: Commit, role: str, flaw: str = "") -> None:
        (old,) = _with_role(commit, role)
        commit[old.key] = old._replace(version=self._number, flaw=flaw)

    def _rename(self, commit: Commit, role: str, flaw: str = "") -> None:
        (old,) = _with_role(commit, role)
        del commit[old.key]
        new = self._new_item(old.kind, role, flaw)
        commit[new.key] = new

    def _add_or_remove(self, commit: Commit, kind: str, role: str) -> None:
        if existing := _with_role(commit, role):
            del commit[existing[0].key]
        else:
            new = self._new_item(kind, role)
            commit[new.key] = new


def _with_role(commit: Commit, role: str) -> list[Item]:
    return [item for item in commit.values() if role_of(item.name) == role]

"""Fills in the remedies for one Component: its name, the tool that applies it, its patches and its cluster.

Each method returns a message without a cause. The message names the objects that its advice quotes, so that the
redactor can omit advice with a secret name.
"""

import json
import re
from collections.abc import Mapping, Sequence
from datetime import datetime
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.advice import Message, Remedy, Subject
from hooks.common.advice.remedies import CONFIRM as REVIEW
from hooks.common.advice.remedies import advise_deleting_copies
from hooks.common.kube_types.keys import Key
from hooks.common.text import MAX_LISTED
from hooks.component.model import remedies
from hooks.component.model.names import APPLY_ORDER, CONFIRM
from hooks.component.model.resources import COMPONENT

_MAX_WAVE_COMMANDS = 3


class Advisor(NamedTuple):
    component: Mapping[str, Any] = MappingProxyType({})
    """The raw Component, whose spec may be invalid."""
    timeout_at: datetime | None = None
    """When the current wait for the objects times out."""
    has_stored_manifests: bool = False
    """The manifests are those of a rollback, which no edit of the source and no patch can change."""
    is_chart: bool = False

    @property
    def _subject(self) -> Subject:
        return Subject.of(COMPONENT.group, COMPONENT.kind, self.component.get("metadata") or {})

    @property
    def _spec(self) -> Mapping[str, Any]:
        return self.component.get("spec") or {}

    @property
    def _target_cluster(self) -> str:
        """Describes the cluster of the objects, or is empty if that is the Component's own."""
        secret = ((self._spec.get("kubeConfig") or {}).get("secretRef") or {}).get("name")
        return f"the cluster of the Secret {self._subject.key.namespace}/{secret}" if secret else ""

    @property
    def _annotation_place(self) -> str:
        """A chart usually belongs to somebody else."""
        return "spec.postBuild.patches" if self.is_chart else "the source"

    def has_same_files(self, other: Mapping[str, Any]) -> bool:
        """Says whether another Component of this Namespace renders the same folder of the same source."""
        other_spec = other.get("spec") or {}
        return all(self._spec.get(field) == other_spec.get(field) for field in ("sourceRef", "path"))

    def for_component(self, remedy: Remedy, patch: object = None, **values: object) -> Message:
        """Returns advice that is about the Component itself."""
        return Message(advice=(remedy.advise(self._subject, patch=_compact(patch), **values),))

    def for_dependent(self, remedy: Remedy, key: Key, patch: object = None, **values: object) -> Message:
        """Returns advice that is about a live object in the target cluster."""
        advice = remedy.advise(Subject(key, cluster=self._target_cluster), patch=_compact(patch), **values)
        return Message(advice=(advice,), objects=(key,))

    def delete_copies(self, keys: Sequence[Key]) -> Message:
        """Returns advice to delete backups and snapshots in the target cluster."""
        return Message(advice=(advise_deleting_copies(keys, self._target_cluster),), objects=tuple(keys[:MAX_LISTED]))

    def review(self) -> Message:
        """Returns the advice to run the command `confirm`, which offers the consents of the same message."""
        key = self._subject.key
        return Message(advice=(REVIEW.advise(plugin="component", object=(key.name, "-n", key.namespace)),))

    def confirm(self, remedy: Remedy, tokens: Sequence[str], **values: object) -> Message:
        """Returns advice to confirm a step. It keeps the confirmations of other steps, which one pass can all need."""
        given = split_tokens(self._subject.annotations.get(CONFIRM, ""))
        by_step = {token.partition(":")[0]: token for token in (*given, *tokens) if _is_of_step(token)}
        of_objects = (token for token in tokens if not _is_of_step(token))
        return self.for_component(remedy, tokens=",".join((*by_step.values(), *of_objects)), **values)

    def annotate_manifests(
        self, remedy: Remedy, keys: Sequence[Key], annotation: str, value: object, goal: str = ""
    ) -> Message:
        """Returns advice to annotate the manifests of the first objects. A deletion renders nothing, and gets none.

        The command of `remedy` adds a patch, and is long. With a `goal`, a sentence without a command precedes it.
        """
        if self._subject.deleting:
            return Message()
        keys, post_build = keys[:MAX_LISTED], self._spec.get("postBuild")
        entries = [self._patch_entry(key, annotation, str(value)) for key in keys]
        patch: list[dict[str, object]]
        if not post_build:
            patch = [{"op": "add", "path": "/spec/postBuild", "value": {"patches": entries}}]
        elif not post_build.get("patches"):
            patch = [{"op": "add", "path": "/spec/postBuild/patches", "value": entries}]
        else:
            patch = [{"op": "add", "path": "/spec/postBuild/patches/-", "value": entry} for entry in entries]
        values = {"objects": ", ".join(map(str, keys)), "annotation": f"{annotation}={value}"}
        advice = self.for_component(remedy, patch, **values).advice
        if goal:
            advice = (remedies.ANNOTATE_MANIFEST.advise(goal=goal, place=self._annotation_place, **values), *advice)
        return Message(advice=advice, objects=tuple(keys))

    def annotate_in_files(self, keys: Sequence[Key], annotation: str, value: str, goal: str) -> Message:
        """Returns advice to annotate manifests, without a command. The manifests of a rollback cannot be changed."""
        if self.has_stored_manifests:
            return Message()
        objects = ", ".join(map(str, keys[:MAX_LISTED]))
        values = {"objects": objects, "annotation": f"{annotation}={value}", "place": self._annotation_place}
        return Message(advice=(remedies.ANNOTATE_MANIFEST.advise(goal=goal, **values),))

    def change_wave(self, which: str, candidates: Sequence[Key], order: int, now: datetime) -> Message:
        """Returns advice for a wait that may be a deadlock. Most end by themselves, so commands follow the timeout."""
        if self.timeout_at is None or now < self.timeout_at:
            annotation, place = f"{APPLY_ORDER}={order}", self._annotation_place
            return self.for_component(remedies.CHANGE_WAVE, which=which, annotation=annotation, place=place)
        goal = f"apply it in wave {order} if an object that is not ready needs it"
        keys = candidates[:_MAX_WAVE_COMMANDS]
        return Message.join(
            self.annotate_manifests(remedies.SET_ORDER, [key], APPLY_ORDER, order, goal=goal) for key in keys
        )

    def _patch_entry(self, key: Key, annotation: str, value: str) -> dict[str, object]:
        """A target has regular expressions. For kustomize, a manifest without a Namespace is in `default`.

        It is a JSON patch, because a strategic merge patch also merges the entries of a list that have the same key.
        """
        is_default = key.namespace == (self._spec.get("namespace") or self._subject.key.namespace)
        namespaces = dict.fromkeys((key.namespace, "default") if is_default else (key.namespace,))
        target = key._asdict() | {"namespace": "|".join(namespaces), "name": _as_pattern(key.name)}
        path = f"/metadata/annotations/{annotation.replace('/', '~1')}"
        patch = f'- {{op: add, path: {path}, value: "{value}"}}'
        return {"target": {field: text for field, text in target.items() if text}, "patch": patch}


def split_tokens(annotation: str) -> list[str]:
    """Returns the values of the annotation `confirm`, which commas or blanks separate."""
    return annotation.replace(",", " ").split()


def _as_pattern(name: str) -> str:
    """Returns a regular expression for exactly this name. Brackets are easier to read than backslashes in JSON."""
    escaped = re.sub(r"[\\^\[\]]", r"\\\g<0>", name)
    return re.sub(r"[.+*?(){}|$]", r"[\g<0>]", escaped)


def _is_of_step(token: str) -> bool:
    """The token of an object ends with a part of its UID instead, and is used up with that object."""
    return ":" in token and "@" not in token


def _compact(value: object) -> str:
    return json.dumps(value, separators=(",", ":"))

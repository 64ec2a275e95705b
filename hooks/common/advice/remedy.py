"""`Remedy`, the declaration of one kind of advice. The reference is generated from these, and a test follows each."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from hooks.common.advice.message import Advice
from hooks.common.advice.subject import Subject, Tool

_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


@dataclass(frozen=True, eq=False)
class Remedy:
    """One kind of advice. `action`, `first`, `command` and `annotations` are templates for `str.format`.

    Besides the values that `advise` gets, a subject provides `{target}` (`VPC shop/main`), `{name}`, `{namespace}`,
    `{object}` (its words in a command) and `{manifests}` (where a lasting change of it is made).
    """

    name: str
    """Identifies the advice in a status, in JSON output and in the reference."""
    when: str
    """The situation in which it applies, for the reference."""
    action: str
    """With a command, its purpose, such as `To keep the resource`. Otherwise the whole sentence."""
    command: str = ""
    """It is split at spaces before the values are inserted, so that a value cannot add words. A tuple can."""
    annotations: Mapping[str, str | None] = field(default_factory=dict)
    """Instead of `command`: the annotations to set on the subject. None removes one, and an empty value is skipped."""
    once: bool = False
    """The annotations are an instruction for this moment, and do not belong in a manifest.

    Otherwise they go only into the source of the tool that applies the subject. An annotation that was also set by
    hand would outlast its removal from that source.
    """
    edits_spec: bool = False
    """`command` is a `kubectl patch` of the subject that ends with the patch.

    If a tool applies the subject, the advice has only the patch, for the tool's source. A field that was also set by
    hand would outlast its removal from that source.
    """
    first: str = ""
    """A step before the command."""
    destroys_data: bool = False
    shown_for: tuple[Tool, ...] = (Tool.HAND, Tool.HELM, Tool.COMPONENT, Tool.FLUX, Tool.ARGO_CD, Tool.OTHER)
    """The tools that can apply its subject. It matters only if the advice depends on the tool."""

    def advise(self, subject: Subject | None = None, /, **values: object) -> Advice:
        """Returns the advice for one case."""
        if subject is not None:
            values = _values_of(subject) | values
        steps, command = [self.first.format_map(values)], tuple(_words(self.command, values))
        if subject is not None and subject.cluster:
            steps.append(f"switch kubectl to {subject.cluster}")
        if self.edits_spec:
            assert subject is not None, "a patch needs an object"
            if _follows_source(subject):
                steps.append(f"put the following change into {subject.applier.manifests}: {command[-1]}")
                action = ", ".join(filter(None, (self.action.format_map(values), *steps)))
                return Advice(self.name, action, (), self.destroys_data)
            if _LAST_APPLIED in subject.annotations and not subject.deleting:  # `kubectl apply` could undo the patch
                steps.append(f"put the following change into the manifest of {subject.key}")
            command = (*command, *subject.applier.kubectl_flags)
        if self.annotations:
            assert subject is not None, "annotations need an object"
            wanted = ((key.format_map(values), new and new.format_map(values)) for key, new in self.annotations.items())
            changes = {key: new for key, new in wanted if new or (new is None and key in subject.annotations)}
            steps += self._manifest_steps(subject, changes)
            if self._is_put_into_source(subject):
                changes = {key: new for key, new in changes.items() if new is None}
            command = (*_annotate_command(subject, changes), *command)
        action = self.action.format_map(values)
        before = ", ".join(filter(None, steps))
        if command:
            action = f"{action}, {before}, and run" if before else f"{action}, run"
        elif self.annotations and before:
            action = f"{action}, {before}"
        return Advice(self.name, action, command, self.destroys_data)

    @property
    def depends_on_applier(self) -> bool:
        """Whether the advice differs with the tool that applies its subject."""
        return bool(self.annotations) or self.edits_spec or "{manifests}" in self.action + self.first

    def _is_put_into_source(self, subject: Subject) -> bool:
        """Whether the annotations belong in a tool's source. The tool must then own them, so that it can remove them.

        Helm keeps what its chart does not set, so it needs no change.
        """
        return _follows_source(subject) and not self.once and subject.applier.tool is not Tool.HELM

    def _manifest_steps(self, subject: Subject, changes: Mapping[str, str | None]) -> Iterator[str]:
        """Yields what to change in the manifests.

        A removal needs the command too, because somebody may have set the annotation on the live object.
        """
        tool, place = subject.applier.tool, subject.applier.manifests
        if not _follows_source(subject):
            return
        for key, new in changes.items():
            if key in subject.annotations and (new is None or self.once or tool is Tool.HELM):
                yield f"remove {key} of {subject.key} from {place} if it is set there"
            elif new is not None and self._is_put_into_source(subject):
                yield f"give {subject.key} the annotation {key}={new} in {place}"


def _follows_source(subject: Subject) -> bool:
    """Whether a tool applies the changes of the subject's manifest."""
    return subject.applier.tool is not Tool.HAND and not subject.deleting


def _values_of(subject: Subject) -> dict[str, object]:
    return {
        "target": subject.key,
        "name": subject.key.name,
        "namespace": subject.key.namespace,
        "object": subject.arguments,
        "manifests": subject.applier.manifests,
    }


def _words(template: str, values: Mapping[str, object]) -> Iterator[str]:
    for word in template.split():
        whole = values.get(word[1:-1]) if word.startswith("{") else None
        yield from whole if isinstance(whole, tuple) else (word.format_map(values),)


def _annotate_command(subject: Subject, changes: Mapping[str, str | None]) -> tuple[str, ...]:
    if not changes:
        return ()
    words = (f"{key}-" if new is None else f"{key}={new}" for key, new in changes.items())
    sets = any(new is not None for new in changes.values())
    flags = ("--overwrite", *subject.applier.kubectl_flags) if sets else ()
    return ("kubectl", "annotate", *subject.arguments, *flags, *words)

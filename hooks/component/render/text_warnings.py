"""The warnings about text that a render has probably damaged, such as a URL in which a password has become empty.

The changes are those of SAP's operator and of Flux, and running objects may rely on them. So a render only reports
them, and `controllers.desired.damaged_text` decides whether the objects may be written.
"""

from collections.abc import Iterable
from enum import StrEnum
from typing import NamedTuple

from hooks.common.advice import Message, Remedy
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.text import list_first
from hooks.component.model.names import DISABLE_SUBSTITUTION
from hooks.component.render import remedies

MAX_SUBJECT_LENGTH = 150


class Change(StrEnum):
    MISSING_VALUE = "missing-value"
    FOREIGN_TEMPLATE = "foreign-template"
    UNRENDERED_CALL = "unrendered-call"
    UNSET_VARIABLE = "unset-variable"
    REQUIRED_VARIABLE = "required-variable"
    ALTERNATIVE = "alternative"
    BACKSLASH = "backslash"
    DOUBLE_DOLLAR = "double-dollar"
    ALTERED_VALUE = "altered-value"
    MISREAD_VALUE = "misread-value"
    UNQUOTED_VALUE = "unquoted-value"
    ALTERED_VARIABLE = "altered-variable"
    DECRYPTED_FILE = "decrypted-file"
    SKIPPED_FILE = "skipped-file"


class TextWarning(NamedTuple):
    """It never quotes the text, which can be a password."""

    change: Change
    subject: str
    """The path of a file in the source, the Secret of a value, or else the kind and the name of the object."""
    line: int = 0
    """The line in the file, if it is known."""
    variable: str = ""
    manifest: Key = Key("", "", "", "")
    """The object that has the text. It is empty until that is known, and for a skipped file."""

    @property
    def place(self) -> str:
        subject = self.subject
        if len(subject) > MAX_SUBJECT_LENGTH:
            subject = f"…{subject[-MAX_SUBJECT_LENGTH:]}"
        place = f"{subject}:{self.line}" if self.line else subject
        return f"{self.variable[:MAX_SUBJECT_LENGTH]} in {place}" if self.variable else place


def manifest_name(obj: Raw) -> Key:
    """Works also for a manifest that is not valid. The Namespace is empty if the manifest has none."""
    meta = dict_at(obj, "metadata")
    group = str(obj.get("apiVersion")).rpartition("/")[0]
    return Key(group, str(obj.get("kind")), str(meta.get("namespace") or ""), str(meta.get("name")))


_DESCRIPTIONS: dict[Change, tuple[str, Remedy | None]] = {
    Change.MISSING_VALUE: (
        "A template printed a missing value in {} (spec.skipTemplates turns templates off)",
        remedies.KEEP_BRACES,
    ),
    Change.FOREIGN_TEMPLATE: (
        "Templates replaced text that seems meant for another program in {} (spec.skipTemplates turns templates off)",
        remedies.KEEP_BRACES,
    ),
    Change.UNRENDERED_CALL: (
        "A template in {} is not rendered, and became a password (spec.skipTemplates: false renders it)",
        remedies.RENDER_TEMPLATES,
    ),
    Change.UNSET_VARIABLE: (
        "These variables are not set, and became an empty text: {} (set them, or write $${{ for a literal ${{)",
        remedies.SET_VARIABLE,
    ),
    Change.REQUIRED_VARIABLE: (
        "These variables are required with :?, but have no value: {} (set them, or write $${{ for a literal ${{)",
        remedies.SET_VARIABLE,
    ),
    Change.ALTERNATIVE: (
        "These variables have :+, which gave the opposite of what a shell gives: {} (write :- for a default)",
        remedies.SET_VARIABLE,
    ),
    Change.ALTERED_VALUE: (
        "A targetPath changed the value of {}, because it reads a value as Helm's --set does",
        remedies.USE_VALUES_FILE,
    ),
    Change.MISREAD_VALUE: (
        "The value of {} was read as syntax after a template had written it",
        remedies.ENCODE_VALUE,
    ),
    Change.UNQUOTED_VALUE: ("YAML changed a value that has no quotes in {} (put that value in single quotes)", None),
    Change.ALTERED_VARIABLE: (
        "Substitution changed the value of {}, because it reads a value as YAML",
        remedies.QUOTE_VARIABLE,
    ),
    Change.DECRYPTED_FILE: (
        "A generator put the decrypted file {} into a ConfigMap, which is not secret",
        remedies.GENERATE_SECRET,
    ),
    Change.SKIPPED_FILE: (
        "These files look like manifests, but Flux's syntax reads only .yaml and .yml: {}",
        remedies.RENAME_MANIFEST,
    ),
    Change.BACKSLASH: (
        "Substitution removed backslashes in {} (spec.postBuild.syntax: Flux keeps them)",
        remedies.KEEP_BACKSLASHES,
    ),
    Change.DOUBLE_DOLLAR: (
        f"Substitution changed $$ to $ in {{}} (the annotation {DISABLE_SUBSTITUTION} prevents that)",
        remedies.KEEP_DOLLARS,
    ),
}
"""The cause names the setting too, because a status shows only its first advice, which can be about something else."""


def describe_warnings(warnings: Iterable[TextWarning]) -> Message:
    """Returns one sentence for each kind of change, with its first places. The message is empty without warnings."""
    ordered = sorted(warnings)
    parts = []
    for change, (cause, remedy) in _DESCRIPTIONS.items():
        if places := dict.fromkeys(warning.place for warning in ordered if warning.change is change):
            parts.append(Message(cause.format(list_first(list(places))), (remedy.advise(),) if remedy else ()))
    return Message.join(parts, ". ")

"""What the user does in one seed. A commit has the whole repository, so that any step can be left out."""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple

from tests.properties.preview_campaign.repository import CLOUD_KINDS, Policy, Repository, describe_entry

WITHDRAWAL = "withdraw"
"""The summary of a commit that takes back the one before it, while the cloud is down."""


class Delivery(StrEnum):
    """How the manifests reach the cluster."""

    GIT = "git"
    """The root Component is a manifest in the repository."""
    DEPLOY = "deploy"
    """The command `deploy` has made the root Component for the repository."""
    KUBECTL = "kubectl"
    """There are only cloud objects, which the user applies and prunes."""


class Action(StrEnum):
    COMMIT = "commit"
    DELETE = "delete"
    """Deletes the root Component, or else all objects."""
    ROLLBACK = "rollback"
    SUSPEND = "suspend"
    RESUME = "resume"
    CONSOLE_EDIT = "console edit"
    BACKUP = "backup"
    """Runs a BackupSchedule."""
    CLOUD_OUTAGE = "cloud outage"
    OPERATOR_OUTAGE = "operator outage"


class Answer(StrEnum):
    YES = "yes"
    KEEP = "keep"
    NONE = "none"


class LateData(StrEnum):
    """When somebody adds data to what a question is about."""

    NEVER = ""
    AFTER_DRY_RUN = "after the dry run"
    BEFORE_WRITE = "before the answer is written"


class Step(NamedTuple):
    action: Action
    target: str = ""
    """The key of an object, or the summary of a commit."""
    repository: Repository | None = None
    pause: float | None = None
    """Seconds until the next step. Without a pause, the user waits for the system to rest, which ends any outage."""
    answer: Answer = Answer.YES
    late_data: LateData = LateData.NEVER

    def __str__(self) -> str:
        details = [f"answer {self.answer}" if self.pause is None else f"pause {self.pause:g} s"]
        if self.late_data:
            details.append(f"new data {self.late_data}")
        return f"{self.action} {self.target} ({', '.join(details)})"


class History(NamedTuple):
    delivery: Delivery
    steps: tuple[Step, ...]
    default_policy: Policy = Policy.NONE
    """The setting `prune`. With `confirm-deletion`, the Aruba operator asks too."""
    root_policy: Policy = Policy.NONE
    replicas: int = 1
    is_member: bool = False
    """The user has only the role `edit` in the Namespace."""
    is_applied_by_flux: bool = False
    """The root Component, or else each cloud object, has the labels of a Kustomization."""

    @property
    def cloud_kinds(self) -> set[str]:
        entries = (entry for step in self.steps for entry in (step.repository or {}).values())
        return {entry.kind for entry in entries if entry.kind in CLOUD_KINDS}

    @property
    def has_rollback(self) -> bool:
        return any(step.action is Action.ROLLBACK for step in self.steps)

    @property
    def summary(self) -> str:
        parts = [self.delivery, f"prune: {self.default_policy}" if self.default_policy else "default settings"]
        if self.is_applied_by_flux:
            parts.append("applied by Flux")
        if self.root_policy:
            parts.append(f"root {self.root_policy}")
        if self.replicas > 1:
            parts.append(f"{self.replicas} replicas")
        if self.is_member:
            parts.append("team member")
        return ", ".join(parts)

    def __str__(self) -> str:
        lines = [self.summary]
        for step in self.steps:
            entries = (describe_entry(name, entry) for name, entry in (step.repository or {}).items())
            lines.append(" ".join(["-", str(step), *entries]))
        return "\n".join(lines)

"""Reads what the previews print."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass, field

from hooks.cli.previews.output import Risk
from tests.properties.driver.result import ViolationError
from tests.properties.preview_campaign.repository import key_of
from tests.support.component.commands import Output
from tests.support.types import Object

_KEYS = re.compile(r"\b([A-Z]\w+) (default/[\w-]+(?:, default/[\w-]+)*)")


class NoPlanError(ViolationError):
    pass


@dataclass
class Prediction:
    """What one command has said, by the keys of the objects."""

    command: str
    text: str = ""
    certain: set[str] = field(default_factory=set)
    """The data that is destroyed without a further question."""
    possible: set[str] = field(default_factory=set)
    """The data that may be destroyed without a further question, now or when an obstacle has ended."""
    held: set[str] = field(default_factory=set)
    """The data that is destroyed after a confirmation."""
    kept: set[str] = field(default_factory=set)
    subjects: set[str] | None = None
    """All objects that change, if the command lists them."""
    after_confirmation: set[str] = field(default_factory=set)
    """The cloud objects that change only after the Aruba operator has got a confirmation."""
    waits_of_deletions: dict[str, bool] = field(default_factory=dict)
    """Whether each deletion waits, if the only problems are objects that are already stuck."""
    says_no_changes: bool = False
    says_ready: bool | None = None
    """None if the command does not say, or says that it cannot know."""

    @property
    def losses(self) -> set[str]:
        return self.certain | self.possible

    def __str__(self) -> str:
        groups = {"destroys": self.certain, "may destroy": self.possible, "holds": self.held, "keeps": self.kept}
        parts = [f"{name} {', '.join(sorted(keys))}" for name, keys in groups.items() if keys]
        if self.subjects:
            parts.append(f"changes {', '.join(sorted(self.subjects))}")
        if self.says_no_changes:
            parts.append("no changes")
        if self.says_ready is not None:
            parts.append("would be Ready" if self.says_ready else "would not be Ready")
        return f"{self.command}: {'; '.join(parts) or 'nothing is lost'}"


def read_plan(output: Output) -> Prediction:
    """Reads `plan -o json --detailed-exitcode`. Raises `NoPlanError` if the command has printed only an error."""
    if not output.stdout:
        raise NoPlanError(output.stderr.splitlines()[-1])
    plan = json.loads(output.stdout)
    risks = {name: find_keys("; ".join(subjects)) for name, subjects in plan["risks"].items()}
    components = plan.get("component", {}).get("components", ())
    changes = [change for component in components for change in component["changes"]]
    changes += plan.get("aruba", {}).get("changes", ())
    parts = [*components, plan.get("component", {}), plan.get("aruba", {})]
    remarks = [str(remark) for part in parts for remark in (*part.get("problems", ()), *part.get("notes", ()))]
    problems = [problem for part in parts for problem in part.get("problems", ())]
    is_only_stuck = problems and all(str(problem).startswith("Would wait for") for problem in problems)
    deletions = (change for component in components for change in component["changes"] if change["action"] == "delete")
    waits = {key_of(item["kind"], item["name"]): "waits until" in str(item["remarks"]) for item in deletions}
    return Prediction(
        "plan",
        "\n".join(remarks),
        certain=risks.get("deletesData", set()),
        possible=risks.get("mayDeleteData", set()) | risks.get("deletesDataLater", set()),
        held=risks.get("holdsData", set()),
        subjects=_keys_of(changes),
        after_confirmation=_keys_of([change for change in changes if change.get("afterConfirmation")]),
        waits_of_deletions=waits if is_only_stuck else {},
        says_no_changes=output.code == 0,
        says_ready=None if "unknown" in risks else output.code != 1,
    )


def read_confirmation(review: Object) -> Prediction:
    """Reads one entry of `confirm -o json`, for the answer yes."""
    certain = _keys_of([loss for loss in review["losses"] if loss["certain"]])
    possible = _keys_of(review["losses"]) - certain
    return Prediction("confirm", review["message"], certain, possible)


def read_keeping(review: Object) -> Prediction:
    """Reads one entry of `confirm -o json`, for the answer keep."""
    return Prediction("keep", review["message"], kept=_keys_of(review["keeps"]))


def read_rollback(text: str) -> Prediction:
    """Reads `rollback --dry-run`, which prints the text of a plan."""
    lists = re.findall(r"^(\w.*):\n((?:  .*\n)+)", text, re.MULTILINE)
    risks = {heading: find_keys(lines) for heading, lines in lists}
    confirmed = re.findall(r"^[-+~=] (\w+ default/[\w-]+).*\n    this happens only after a conf", text, re.MULTILINE)
    changes = re.findall(r"^(?:    [a-z-]+ +|[-+~=] )(\w+ default/[\w-]+)", text, re.MULTILINE)
    return Prediction(
        "rollback",
        text,
        certain=risks.get(Risk.DELETES_DATA, set()),
        possible=risks.get(Risk.MAY_DELETE_DATA, set()) | risks.get(Risk.DELETES_DATA_LATER, set()),
        held=risks.get(Risk.HOLDS_DATA, set()),
        subjects=set(changes),
        after_confirmation=set(confirmed),
        says_no_changes="\nno changes;" in text,
        says_ready=True if "the rollback would finish" in text else None,
    )


def read_removal(text: str) -> Prediction:
    """Reads `remove --dry-run`. A remark applies to all objects that its entry names."""
    prediction = Prediction("remove", text)
    for entry in re.split(r"\n(?!    )", text):
        words = " ".join(entry.split())
        if "POSSIBLY WITH DATA" in words:
            prediction.possible |= find_keys(words)
        elif "WITH ITS DATA" in words or (words.startswith("- ") and "this cannot be undone" in words):
            prediction.certain |= find_keys(words)
    return prediction


def find_keys(text: str) -> set[str]:
    """Finds the objects in a text. Several names may follow one kind."""
    return {f"{kind} {name}" for kind, names in _KEYS.findall(text) for name in names.split(", ")}


def _keys_of(items: list[Object]) -> set[str]:
    return {key_of(item["kind"], item["name"]) for item in items}

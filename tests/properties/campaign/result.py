"""What came of one seed of a campaign."""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass
class Result:
    """The result of a trial. Without an error, `problems` is empty."""

    seed: int
    name: str = ""
    problems: list[str] = field(default_factory=list)
    story: list[str] = field(default_factory=list)
    figures: str = ""
    digest: str = ""
    """Of all requests. The same seed has the same digest in every process."""

    def __str__(self) -> str:
        outcome = "ok" if not self.problems else "FAILED " + " | ".join(text.splitlines()[0] for text in self.problems)
        return f"seed {self.seed} {self.name}: {outcome} ({self.figures}, trace {self.digest})"

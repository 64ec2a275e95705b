"""Finds all remedies and cases, and writes docs/reference/advice.json.

Run `python -m tests.advice.catalog --write` after a change of a remedy.
"""

from __future__ import annotations

import argparse
import json
from importlib import import_module
from pathlib import Path
from types import ModuleType

from hooks.common.advice import Remedy
from tests.advice.harness import Case

REPO_ROOT = Path(__file__).parents[2]
NAMES_FILE = REPO_ROOT / "docs" / "reference" / "advice.json"


def _modules(pattern: str) -> list[ModuleType]:
    return [
        import_module(".".join(path.relative_to(REPO_ROOT).with_suffix("").parts))
        for path in sorted(REPO_ROOT.glob(pattern))
    ]


def remedies() -> list[Remedy]:
    """Returns the remedies that the modules `remedies` declare."""
    modules = _modules("hooks/**/remedies.py")
    return [*dict.fromkeys(item for module in modules for item in vars(module).values() if isinstance(item, Remedy))]


def cases() -> list[Case]:
    """Returns the cases of all tables. Those that need a real control plane are with the end-to-end tests."""
    modules = (*_modules("tests/advice/follow/test_*.py"), *_modules("tests/e2e/**/test_advice*.py"))
    return [case for module in modules for case in module.CASES]


def names_as_json() -> str:
    """Returns the published list of remedies, sorted by name."""
    entries = [
        {"name": remedy.name, "when": remedy.when, "destroysData": remedy.destroys_data}
        for remedy in sorted(remedies(), key=lambda remedy: remedy.name)
    ]
    return json.dumps(entries, indent=2) + "\n"


def main() -> None:
    parser = argparse.ArgumentParser(description="Writes the names of all advice.")
    parser.add_argument("--write", action="store_true", required=True, help="write docs/reference/advice.json")
    parser.parse_args()
    NAMES_FILE.write_text(names_as_json(), encoding="utf-8")


if __name__ == "__main__":
    main()

from __future__ import annotations

HISTORY = {"rollback": {"history": 2, "automatic": False}}  # spec fields that allow manual rollbacks


def in_one_line(text: str) -> str:
    return " ".join(text.split())

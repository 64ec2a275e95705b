"""The parts of the page "Get started" on which the other guides build."""

from __future__ import annotations

from tests.process.local.reader import GuideReader
from tests.support.pages import GET_STARTED, Step, steps

STUB_COMMANDS = """
curl() { echo curl "$@"; }
ssh() { echo ssh "$@"; }
type ssh-keygen >/dev/null || ssh-keygen() { grep -o 'ssh-ed.*' docs/reference/samples/keypairs* >"${!#}.pub"; }
"""
"""Replaces the commands that need a real server, and ssh-keygen if it is not installed."""


def follow_get_started(reader: GuideReader, *sections: str) -> str:
    """Follows the sections whose titles begin with these texts, and returns the output."""
    printed = ""
    for step in steps(GET_STARTED, *sections):
        printed += reader.follow(step if step.file else step._replace(text=STUB_COMMANDS + step.text))
    return printed


def write_chart(reader: GuideReader) -> None:
    for step in steps(GET_STARTED, "3."):
        if step.file:
            reader.follow(step)


def deploy_application(reader: GuideReader) -> None:
    follow_get_started(reader, "3.")


def create_network(reader: GuideReader) -> None:
    follow_get_started(reader, "4./Describe the network")
    reader.follow(Step("", "kubectl apply -f website/\nkubectl wait --for=condition=Ready -f website/ --timeout=1m"))


def create_server(reader: GuideReader) -> None:
    follow_get_started(reader, "4.")

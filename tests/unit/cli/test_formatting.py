"""Messages and tables fit a terminal with 80 columns, and are one line each in a pipe."""

import io
import shlex
from contextlib import redirect_stdout

import pytest

from hooks.cli.output.formatting import format_table, print_message, wrap_message
from hooks.cli.previews.output import PlanReport, as_text
from hooks.common.advice import Advice, Message

CAUSE = "Deployment default/runs-every-night is not ready: 0 of 1 replicas are available, and the rollout is stuck"
COMMAND = 'kubectl patch secret a-secret-with-a-long-name --type=merge -p \'{"note": "One. Two"}\' -n some-namespace'
HEADER = ("NAMESPACE", "NAME", "PHASE", "READY", "REASON", "MESSAGE")


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.fixture(autouse=True)
def columns(monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")


def printed(text, stream):
    print_message(text, stream)
    return stream.getvalue().splitlines()


def table(rows, stream):
    """Formats a table whose last two columns may move below their row. Rows in `brief` omit them instead."""
    with redirect_stdout(stream):
        return list(format_table([HEADER, *rows], gap=2, movable=2, brief={1}))  # 1 is the index of the first row


def test_a_terminal_gets_a_message_broken_between_words():
    lines = printed(f"  error: {CAUSE} {CAUSE}", Terminal())
    assert max(map(len, lines)) <= 80
    assert " ".join(lines).split() == f"error: {CAUSE} {CAUSE}".split()
    assert [len(line) - len(line.lstrip()) for line in lines] == [2, 4, 4]


def test_a_pipe_gets_one_line_without_control_characters():
    assert printed(f"\x1b[2J{CAUSE}\nRun: {COMMAND}", io.StringIO()) == [f"{CAUSE} Run: {COMMAND}"]


def test_each_advised_command_has_its_own_line():
    destructive = Advice("a", "To delete all data, run", ("rm",), destroys_data=True)  # "a" names its Remedy
    advice = (destructive, Advice("b", "Run", tuple(shlex.split(COMMAND))))
    lines = printed(Message("The rollout is stuck", advice), Terminal())
    assert lines == ["The rollout is stuck", "  Run:", f"    {COMMAND}", "  To delete all data, run:", "    rm"]


def test_a_command_in_a_sentence_is_not_broken():
    lines = wrap_message(f"{CAUSE[:60]}, so see `kubectl -n team describe pods` first")
    assert lines[1] == "  `kubectl -n team describe pods` first"


def test_a_wide_table_shows_the_cause_of_a_failure_below_its_row():
    rows = [
        ("team-with-a-long-name", "Component/shop", "Ready", "True", "Ready", "All objects are ready"),
        ("default", "Component/runs-every-night", "Deleting", "False", "DeletionProcessing", CAUSE),
    ]
    assert table(rows, Terminal()) == [
        "NAMESPACE              NAME                        PHASE     READY",
        "team-with-a-long-name  Component/shop              Ready     True",
        "default                Component/runs-every-night  Deleting  False",
        "    DeletionProcessing: Deployment default/runs-every-night is not ready: 0 of 1",
        "    replicas are available, and the rollout is stuck",
    ]
    assert table(rows, io.StringIO())[2].endswith(f"False  DeletionProcessing  {CAUSE}")


def test_a_long_name_is_not_cut_and_does_not_widen_the_other_rows():
    name = "Deployment/" + "x" * 55
    lines = table(
        [("shop", "VPC/main", "Ready", "True", "", ""), ("shop", name, "Error", "False", "", "no")], Terminal()
    )
    assert max(map(len, lines)) <= 80
    assert [line.split() for line in lines[2:]] == [["shop", name], ["Error", "False"], ["no"]]
    assert lines[3].index("Error") == lines[0].index("PHASE")


def test_a_plan_fits_the_terminal():
    with redirect_stdout(Terminal()):
        lines = as_text(PlanReport([f"- {CAUSE}"], "1 to delete", {}, has_changes=True, succeeds=True)).splitlines()
    assert lines[1:] == ["    available, and the rollout is stuck", "1 to delete"]


def test_an_uncut_row_is_whole_in_a_pipe_and_has_its_own_indentation_on_a_terminal(monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    rows = [("NAME", "MESSAGE"), ("web", CAUSE), ("db", CAUSE)]
    with redirect_stdout(io.StringIO()):
        _, whole, cut = format_table(rows, cut=True, uncut={1: "│ "})
    assert (whole.endswith(CAUSE), cut.endswith("…")) == (True, True)
    with redirect_stdout(Terminal()):
        lines = list(format_table(rows, cut=True, uncut={1: "│ "}))
    assert [line[:3] for line in lines[1:]] == ["web", "│ D", "│ a", "db", "   ", "   "]

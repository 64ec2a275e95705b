"""The comparison of a command's output with the output that a page shows, in which `…` stands for omitted text."""

from __future__ import annotations

import pytest

from tests.support.pages import Step, check_output, steps

DOCUMENTED_STEP = Step(section="", text="kubectl get", output="NAME READY AGE\nweb 2/2 20s\nReady: … (3)\n")


def test_a_text_block_belongs_to_the_command_before_it():
    outputs = [step.output for step in steps("docs/start/get-started.md") if step.section == "5. Make a change"]
    assert "2/2" in outputs[1]


def test_spacing_ages_and_omitted_text_may_differ():
    check_output(DOCUMENTED_STEP, "NAME   READY   AGE\nweb    2/2     1m5s\nReady: All objects\n  are ready (3)\n")


def test_a_different_value_in_the_output_is_detected():
    with pytest.raises(AssertionError, match=r"The page shows:\n *web 2/2 20s\n"):
        check_output(DOCUMENTED_STEP, "NAME READY AGE\nweb 1/2 20s\nReady: All objects are ready (3)\n")

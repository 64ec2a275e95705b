"""The real Helm refuses the charts that the tests of `check` expect to fail."""

from __future__ import annotations

import subprocess

from tests.e2e.programs import binary
from tests.support.component.broken_charts import MISTAKES, chart_with


def test_helm_refuses_each_broken_chart_and_renders_the_correct_one(tmp_path):
    def is_rendered(name, mistake):
        for path, text in chart_with(mistake).items():
            file = tmp_path / name / path
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        arguments = [binary("helm"), "template", tmp_path / name / "chart"]
        return subprocess.run(arguments, capture_output=True, check=False).returncode == 0

    assert is_rendered("correct", {})
    assert [name for name, mistake in MISTAKES.items() if is_rendered(name, mistake)] == []

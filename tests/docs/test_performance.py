"""The page about performance shows the recorded figures."""

from tests.bench import page
from tests.bench.figures import Figure
from tests.bench.record import Record


def test_tables_and_charts_follow_from_the_recorded_figures():
    for name, text in page.files(Record(page.DOCS / page.DATA)).items():
        assert (page.DOCS / name).read_text("utf-8") == text, f"{name} is stale: run make bench ONLY=realistic WRITE=1"


def test_a_run_replaces_only_its_own_figures_and_shows_missed_limits(tmp_path):
    record = Record(page.DOCS / page.DATA)
    life = record.runs("life")
    figures = [Figure("slow", 6, "s", 5), Figure("exact", 5, "s", 5), Figure("few", 4, "s", 5, at_least=True)]
    record.put("realistic", 0, figures)
    page.write(record, tmp_path)
    again, text = Record(tmp_path / page.DATA), (tmp_path / page.PAGE).read_text("utf-8")
    assert (again.runs("life"), list(again.runs("realistic")[0].values())) == (life, figures)
    for row in ("`slow` | **6** (≤ 5, missed)", "`exact` | 5 (≤ 5)", "`few` | **4** (≥ 5, missed)"):
        assert row in text

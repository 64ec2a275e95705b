"""Tests how `make compare-versions` combines its list of histories with a folder of charts."""

from pathlib import Path

import pytest
import yaml

from comparisons.versions.__main__ import main
from comparisons.versions.catalog import CATALOG, find_histories
from tests.support.offline import write_files


@pytest.mark.sweep
@pytest.mark.core
def test_each_listed_history_gets_its_versions_and_values(tmp_path: Path) -> None:
    listed = yaml.safe_load(CATALOG.read_text())
    for name, entry in listed.items():
        write_files(tmp_path / "charts" / name, {f"{name}-{version}.tgz": "" for version in [*entry["versions"], "99"]})

    found = find_histories(tmp_path / "charts", tmp_path / "scratch")

    assert not found.missing
    for name, entry in listed.items():
        *versions, value, _, _ = found.available[name].steps
        assert [step.chart.name for step in versions] == [f"{name}-{version}.tgz" for version in entry["versions"]]
        assert [yaml.safe_load(file.read_text()) for file in value.values] == [entry["values"], entry["change"]]


@pytest.mark.parametrize("files", [["redis-1.0.0.tgz"], ["redis-19.6.4.tgz", "values.yaml"]])
def test_a_folder_with_its_own_versions_or_values_replaces_the_listed_history(tmp_path: Path, files: list[str]) -> None:
    folder = write_files(tmp_path / "redis", dict.fromkeys(files, ""))

    install, _ = find_histories(tmp_path, tmp_path / "scratch").available["redis"].steps

    assert [install.chart, *install.values] == [folder / name for name in files]


@pytest.mark.parametrize("only", ["", "redis"])
def test_a_missing_chart_is_named_with_its_origin(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], only: str
) -> None:
    write_files(tmp_path / "redis", {"redis-19.6.4.tgz": ""})

    with pytest.raises(SystemExit):
        main([str(tmp_path), f"--only={only}"])

    assert "lacks redis 21.2.13. The chart is published at oci://" in capsys.readouterr().err

"""What Helm 4.3 renders differently than its library 4.2.3. The expected results are those of Helm 4.3.3."""

import pytest

from tests.support.rendering import (
    build_render_job,
    chart,
    config_map_template,
    in_folder,
    render_error,
    run_render_job,
)

HEADER = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n"
FILES = {"empty.txt": "", "two.txt": "a\nb\n", "values.yaml": "{Lines: 3, wait: 90}"}
RESULTS = {
    'durationSeconds "1m30.5s"': "90.5",
    "durationMinutes .Values.wait": "1.5",
    '" 2.5 " | durationMilliseconds': "2500",
    'durationMicroseconds "-1500ns"': "-1",
    'durationNanoseconds "2562047h47m16.854775807s"': "9223372036854775807",
    'list (durationHours "90m") (durationDays "36h") (durationWeeks "84h")': "[1.5 1.5 0.5]",
    'list (durationSeconds "1d") (durationSeconds .Values.absent) (durationSeconds 1e10)': "[0 0 0]",
    "list (durationSeconds 1 | typeOf) (durationNanoseconds 1 | typeOf)": "[float64 int64]",
    'list (mustToDuration 90) (mustToDuration "-1µs") (mustToDuration 1 | typeOf)': "[1m30s -1µs time.Duration]",
    '(mustToDuration "2h").Minutes': "120",
    'mustToDuration "1.5s" | durationSeconds': "1.5",
    'list (durationRoundTo "90s" "1m") (durationRoundTo "-90s" 60) (durationRoundTo 61 "x")': "[2m0s -2m0s 1m1s]",
    '"1m" | durationTruncateTo "-119s"': "-1m0s",
    'tpl "{{ durationSeconds `1m` }}" .': "60",
    'list (.Files.Lines "empty.txt") ("two.txt" | $.Files.Lines) (.Files.Lines "absent")': "[[] [a b] []]",
    'tpl "{{ with .Files }}{{ .Lines `empty.txt` | typeOf }}{{ end }}" .': "[]string",
    "list (.Values.Lines) (.Chart.Annotations.Lines | empty)": "[3 true]",
}


def texts(files, **changes):
    result = run_render_job(build_render_job(files)._replace(**changes))
    assert not result.fault, result.fault
    return [obj["data"]["text"] for obj in result.objects]


def test_functions_have_the_results_and_types_of_helm():
    template = "---\n".join(config_map_template(pipeline, f"n{number}") for number, pipeline in enumerate(RESULTS))
    assert dict(zip(RESULTS, texts(chart(a=template) | FILES), strict=True)) == RESULTS


def test_a_folder_of_templates_has_the_functions_for_durations_too():
    assert texts({"a.yaml": config_map_template('durationSeconds "5m"')}) == ["300"]


@pytest.mark.parametrize(
    ("pipeline", "error"), [('mustToDuration "1d"', "must be a duration"), ("durationRoundTo 1", "needs 2")]
)
def test_a_wrong_call_fails(pipeline, error):
    assert error in render_error(chart(a=config_map_template(pipeline)))


@pytest.mark.parametrize(
    ("block", "older", "newest"), [("|+\n    a\n\n", "a\n", "a\n\n\n"), ("|\n    a  \n      \n", "a\n", "a  \n  \n")]
)
def test_blanks_before_a_separator_are_kept(block, older, newest):
    files = chart(a=f"{HEADER}  text: {block}---\n")
    assert (texts(files, as_older_helm=True), texts(files)) == ([older], [newest])


def test_lines_keep_their_numbers_after_a_separator():
    assert "near line 12" in render_error(chart(a=f"\n{HEADER}  text: |\n    a  \n      \n---\n\na: b\nc: d: e"))


@pytest.mark.parametrize("folder", ["", "charts/inner"])
def test_a_last_line_of_4096_bytes_in_the_values_is_read(folder):
    files = chart("inner", a=config_map_template(".Values.n | default 1")) | {
        "values.yaml": "{'n': 3} #".ljust(4096, "x")
    }
    files = chart() | in_folder(folder, files) if folder else files
    assert (texts(files, as_older_helm=True), texts(files)) == (["1"], ["3"])


def test_a_chart_sees_the_version_whose_functions_it_has():
    pipelines = (".Capabilities.HelmVersion.Version", 'semverCompare ">=4.3.0" $.Capabilities.HelmVersion.Version')
    files = chart(a="---\n".join(config_map_template(text, f"n{number}") for number, text in enumerate(pipelines)))
    assert (texts(files, as_older_helm=True), texts(files)) == (["v4.2", "false"], ["v4.3", "true"])

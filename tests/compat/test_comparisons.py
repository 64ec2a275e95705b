"""The comparisons notice each sort of break, and accept additions. These tests need no release."""

import json
from argparse import ArgumentParser

import pytest

from tests.compat.breaks import find_command_breaks, find_losses, find_metric_breaks, find_rendering_breaks
from tests.compat.chart_values import find_value_breaks, sample_values
from tests.compat.corrections import assert_no_breaks
from tests.compat.outputs import describe_metrics, describe_result
from tests.compat.scripts.describe_code import describe_parser
from tests.support.releases import LATEST_RELEASE, RELEASES


@pytest.mark.parametrize(
    ("old", "new", "breaks"),
    [
        ({"a": {"b": 1}}, {"a": {}}, ["x > a > b: removed"]),
        ({"a": 1}, {"a": 2}, ["x > a: was 1, is 2"]),
        (["a", "b"], ["b"], ["x: lost 'a'"]),
        ([{"a": 1}], [{"a": 2}], ["x: lost {'a': 1}"]),
        (["a"], None, ["x: was ['a'], is None"]),
        ({"a": [{"b": 1}]}, {"a": ["new", {"b": 1, "new": 2}], "new": 3}, []),
    ],
)
def test_removed_and_changed_entries_are_breaks_and_new_entries_are_not(old, new, breaks):
    assert list(find_losses("x", old, new)) == breaks


def command_with(*names, **options):
    parser = ArgumentParser()
    parser.add_argument(*names, **options)
    return {"plan": describe_parser(parser)}


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        (command_with("-o"), {}, "lost 'plan'"),
        (command_with("-o", "--output"), command_with("--output"), "lost '-o'"),
        (command_with("-o"), command_with("-o", required=True), "now required"),
        (command_with("-o"), command_with("-o", action="store_true"), "another number of values"),
        (command_with("name", nargs="+"), command_with("name"), "another number of values"),
        (command_with("-o", choices=["a", "b"]), command_with("-o", choices=["a"]), "lost 'b'"),
        (command_with("-o"), command_with("-o", choices=["a"]), "now accepts only ['a']"),
        (command_with("-o", default="a"), command_with("-o", default="b"), "was 'a', is 'b'"),
        ({"plan": {}}, command_with("name"), "argument 1: now required"),
    ],
)
def test_a_command_line_that_no_longer_works_is_a_break(old, new, problem):
    (line,) = find_command_breaks(old, new)
    assert line.endswith(problem)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ({}, command_with("name")),
        ({"plan": {}}, command_with("-o")),
        (command_with("name"), command_with("objects", nargs="*")),
        (command_with("-o", choices=["a"]), command_with("-o", choices=["b", "a"])),
    ],
)
def test_new_commands_flags_and_choices_are_no_break(old, new):
    assert list(find_command_breaks(old, new)) == []


def test_only_a_new_conflict_between_released_flags_is_a_break():
    parser = ArgumentParser()
    group = parser.add_mutually_exclusive_group()
    group.add_argument("-a")
    group.add_argument("-b")
    exclusive = {"plan": describe_parser(parser)}
    assert "commands > plan > -a: now excludes -b" in find_command_breaks(command_with("-a", "-b"), exclusive)
    assert list(find_command_breaks(command_with("-a"), exclusive)) == []


@pytest.mark.parametrize(
    ("new", "breaks"),
    [
        ("# TYPE jobs gauge", ["metrics: lost 'workers'"]),
        ("# TYPE workers summary", ["metrics > workers > type: was 'gauge', is 'summary'"]),
        ('# TYPE workers gauge\nworkers{type="a"} 1', ["metrics > workers > labels: lost 'kind'"]),
        ('# TYPE workers gauge\nworkers{kind="b",new="c"} 2', []),
        ("# TYPE workers gauge", []),
    ],
)
def test_a_metric_must_keep_its_name_type_and_labels(new, breaks):
    old = describe_metrics('# TYPE workers gauge\nworkers{kind="a"} 1')
    assert list(find_metric_breaks(old, describe_metrics(new))) == breaks


@pytest.mark.parametrize(
    ("line", "old", "new", "problems"),
    [
        ("plan", "1 change", "one change", []),
        ("plan -o json", '[{"a": 1, "b": 1}]', '[{"a": 2, "c": 1}]', ["x > keys: lost '[].b'"]),
        ("import", "{kind: VPC, metadata: {name: a}}", "", ["x > objects > VPC/a: removed"]),
        ("graph", 'n1["x/a"]\nn2["x/b"]\nn1 --> n2', 'n2["x/a"]\nn1["x/b"]', ["x > edges: lost 'x/a to x/b'"]),
    ],
)
def test_a_command_must_keep_its_exit_code_and_its_output_for_programs(line, old, new, problems):
    before = describe_result(line, {"code": 0, "stdout": old})
    after = describe_result(line, {"code": 1, "stdout": new})
    assert list(find_losses("x", before, after)) == ["x > exit code: was 0, is 1", *problems]


@pytest.mark.parametrize(
    ("kind", "field", "old", "new"),
    [
        ("Deployment", "selector", {"a": "1"}, {"a": "1", "b": "2"}),
        ("Service", "ports", [{"port": 80}], [{"port": 81}]),
        ("NetworkPolicy", "ingress", [{"ports": [80]}], []),
    ],
)
def test_a_chart_must_keep_its_objects_selectors_and_ports(kind, field, old, new):
    before = {"a": {"kind": kind, "spec": {field: old}}}
    after = {"a": {"kind": kind, "spec": {field: new}}}
    (line,) = find_rendering_breaks("x", before, after)
    assert line.startswith(f"x > a > {field}:")
    assert list(find_rendering_breaks("x", before, {})) == ["x: lost 'a'"]
    assert list(find_rendering_breaks("x", {}, after)) == []


def ignore_name(values):
    return json.dumps(values["pod"] | {"name": ""})


def refuse_name(values):
    return None if "name" in values["pod"] else json.dumps(values)


@pytest.mark.parametrize(("render", "problem"), [(ignore_name, "has no effect now"), (refuse_name, "is now refused")])
def test_a_chart_must_accept_and_use_the_values_that_the_released_chart_did(render, problem):
    fields = {"name": {"type": "string"}, "image": {"type": "string"}, "replicas": {"type": "integer"}}
    samples = list(sample_values("pod", {"properties": fields}))
    (line,) = find_value_breaks("x", samples, [{}], json.dumps, render)
    assert line.startswith("x > pod.name:")
    assert line.endswith(problem)
    assert list(find_value_breaks("x", samples, [{}], render, render)) == []


def test_a_correction_accepts_only_its_own_line_and_only_until_the_next_release():
    corrections = {LATEST_RELEASE: ["a: removed"], RELEASES[-2]: ["b: removed"]}
    assert_no_breaks(["a: removed"], corrections)
    with pytest.raises(AssertionError, match="b: removed"):
        assert_no_breaks(["a: removed", "b: removed"], corrections)

"""Templates get the integers of `--set` and of a `targetPath` as Helm gives them, and all other numbers as floats."""

import pytest

from hooks.common.parsing.assignments import join_paths, parse_paths
from tests.support.rendering import build_render_job, chart, config_map_template, in_folder, run_render_job

LARGE = 20270109


def texts(files, values=None, **fields):
    result = run_render_job(build_render_job(files, values=values)._replace(**fields), files)
    assert not result.fault, result.fault
    return [obj["data"]["text"] for obj in result.objects]


def test_only_the_named_numbers_are_integers():
    values = {"a.b": LARGE, "file": LARGE, "ids": [2**63 - 1, "x", -LARGE], "users": [{}, {"id": LARGE}], "port": 80}
    pipeline = 'cat (get .Values "a.b") .Values.file .Values.ids .Values.users (eq .Values.port 80)'
    found = texts(chart(a=config_map_template(pipeline)), values, integer_keys=r"a\.b,ids,users[1].id,port,gone.x")
    assert found == ["20270109 2.0270109e+07 [9223372036854775807 x -20270109] [map[] map[id:20270109]] true"]


def test_subcharts_get_their_own_and_the_global_integers():
    shown = config_map_template('cat .Values.global.id (.Values.tag | default "-")')
    inner = chart("inner", a=shown.replace("shown", "inner"))
    files = chart(a=shown) | in_folder("charts/db", chart("db") | in_folder("charts/inner", inner))
    values = {"global": {"id": LARGE}, "db": {"inner": {"tag": LARGE}}}
    assert sorted(texts(files, values, integer_keys="global.id,db.inner.tag")) == ["20270109 -", "20270109 20270109"]


@pytest.mark.parametrize(("has_only_floats", "expected"), [(False, "48151623"), (True, "4.8151623e+07")])
def test_the_integer_of_a_target_path_keeps_its_digits(has_only_floats, expected):
    fields = {"single_values": (("ConfigMap", "a.tag", b"48151623"),), "has_only_floats": has_only_floats}
    assert texts(chart(a=config_map_template(".Values.a.tag")), **fields) == [expected]
    assert texts({"a.yaml": config_map_template(".a.tag")}, **fields) == [expected]


def test_a_folder_can_compare_a_small_number_with_a_float():
    assert texts({"a.yaml": config_map_template("gt .n 1.0")}, {"n": 3}, integer_keys="n") == ["true"]


def test_an_invalid_annotation_is_named():
    assert "integer-values is invalid" in run_render_job(build_render_job(chart())._replace(integer_keys="a[b]")).fault


def test_any_key_can_be_listed():
    paths = [["a.b", 0, "c,d"], ["e=f[1]\\"]]
    assert parse_paths(join_paths(paths)) == paths

"""`deploy` sets variables, and says which ones are missing."""

from __future__ import annotations

import pytest

from hooks.cli.bundles.bundle import PackedFiles
from hooks.component.render.fault import BadInput
from tests.support.component.deploying import deploy, packed_manifests  # `deploy` returns the exit code

MANIFEST = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {host: '${APP}.${DOMAIN}'}}"
FILES = packed_manifests(MANIFEST)


async def test_a_later_run_keeps_the_other_variables_and_the_rest_of_post_build(user):
    assert await deploy(user, FILES, "--substitute", "APP=api", "--substitute", "DOMAIN=a=b,c") == 0
    await user.patch("Component", "app", {"spec": {"postBuild": {"commonMetadata": {"labels": {"team": "shop"}}}}})
    assert await deploy(user, FILES, "--substitute", "APP=web") == 0
    assert await deploy(user, FILES) == 0
    live = await user.live("ConfigMap", "a")
    assert live["data"] == {"host": "web.a=b,c"}
    assert live["metadata"]["labels"]["team"] == "shop"


async def test_a_forgotten_variable_stops_the_deployment_until_it_is_set(user, capsys):
    assert await deploy(user, FILES, "--substitute", "APP=api") == 1
    assert "became an empty text: DOMAIN in 0.yaml:1" in "".join(capsys.readouterr())
    assert await user.get("ConfigMap", "a") is None
    assert await deploy(user, FILES, "--substitute", "DOMAIN=") == 0
    assert capsys.readouterr().out.endswith("All objects are ready (1)\n")


async def test_only_the_first_run_without_any_variable_names_the_option(user, capsys):
    assert await deploy(user, FILES) == 0
    assert "in 0.yaml stays as it is. If it is a variable, set it with --substitute" in capsys.readouterr().err
    assert await deploy(user, FILES) == 0
    assert "--substitute" not in capsys.readouterr().err


async def test_the_scripts_of_a_chart_cause_no_note(user, capsys):
    files = {"Chart.yaml": b"{apiVersion: v2, name: app, version: 1.0.0}", "templates/a.yaml": MANIFEST.encode()}
    assert await deploy(user, PackedFiles("a chart", files)) == 0
    assert "--substitute" not in capsys.readouterr().err


async def test_values_for_files_with_variables_lead_to_the_right_option(user):
    with pytest.raises(BadInput, match="--substitute NAME=VALUE instead"):
        await deploy(user, FILES, "--set", "APP=api")


@pytest.mark.parametrize("argument", ["hidden", "=hidden", "a-b=hidden", "A=hidden\udcff"], ids=ascii)
async def test_an_invalid_variable_is_refused_without_its_value(user, argument, capsys):
    with pytest.raises(SystemExit, match="2"):
        await deploy(user, FILES, "--substitute", argument)
    error = capsys.readouterr().err
    assert "argument --substitute: " in error
    assert "hidden" not in error

"""The real Helm reads `--set` as the tests of `deploy` expect."""

from __future__ import annotations

import json
import subprocess

import yaml

from tests.e2e.programs import binary
from tests.support.helm_set import ERROR_BY_ARGUMENT, VALUES, VALUES_BY_ARGUMENT, VALUES_BY_SET_VARIANT


def test_helm_reads_and_refuses_the_same_arguments(tmp_path):
    (tmp_path / "templates").mkdir()
    (tmp_path / "templates/values.yaml").write_text("{{ toJson .Values }}")
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: values, version: 1.0.0}")

    def template(*options):
        arguments = [binary("helm"), "template", tmp_path, "--values=-", *options]
        return subprocess.run(arguments, input=VALUES, capture_output=True, encoding="utf-8", check=False)

    for line in ERROR_BY_ARGUMENT:
        assert "failed parsing --set" in template("--set", line).stderr, line
    # Both tables map valid arguments to what they set on top of the file VALUES. A variant is a flag like `--set-json`.
    values_by_plain_set = {("--set", line): values for line, values in VALUES_BY_ARGUMENT.items()}
    for options, values in (values_by_plain_set | VALUES_BY_SET_VARIANT).items():
        assert json.loads(template(*options).stdout.strip().splitlines()[-1]) == yaml.safe_load(VALUES) | values

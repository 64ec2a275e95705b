"""The real Helm reads `--set` as the tests of `deploy` expect."""

from __future__ import annotations

import json
import subprocess

import yaml

from tests.e2e.programs import binary
from tests.support.helm_set import READ, REFUSED, VALUES


def test_helm_agrees(tmp_path):
    (tmp_path / "templates").mkdir()
    (tmp_path / "templates/values.yaml").write_text("{{ toJson .Values }}")
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: values, version: 1.0.0}")
    for line in (*READ, *REFUSED):
        words = [binary("helm"), "template", tmp_path, "--values=-", "--set", line]
        done = subprocess.run(words, input=VALUES, capture_output=True, encoding="utf-8", check=False)
        if line in REFUSED:
            assert "failed parsing --set" in done.stderr, line
        else:
            assert json.loads(done.stdout.strip().splitlines()[-1]) == yaml.safe_load(VALUES) | READ[line]

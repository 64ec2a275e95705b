"""The parsers of the commands and of the render worker read the same objects from YAML as the real kubectl."""

from __future__ import annotations

import json
import subprocess

import pytest

from hooks.common.kustomize_program import kubectl_path
from hooks.common.parsing import parser as command_parser
from hooks.common.parsing.documents import read_objects
from hooks.component.render import parser as worker_parser
from tests.support.yaml_forms import MANIFESTS  # the bytes of a manifest for each form of YAML, by name

END_MARKER = {"apiVersion": "example.com/v1", "kind": "End", "metadata": {"name": "end"}}


@pytest.fixture(scope="module")
def kubectl_results(tmp_path_factory):
    """Returns the objects that kubectl reads from each manifest. It runs once, so `END_MARKER` separates them."""
    folder = tmp_path_factory.mktemp("forms")
    for number, content in enumerate(MANIFESTS.values()):
        (folder / f"{number:03}-a.yaml").write_bytes(content)
        (folder / f"{number:03}-b.yaml").write_text(json.dumps(END_MARKER))
    # Removing an absent annotation only prints the objects.
    words = [kubectl_path(), "annotate", "--local", "-f", str(folder), "none-", "-o", "jsonpath={@}{'\\n'}"]
    done = subprocess.run(words, capture_output=True, env={"KUBERC": "off"}, check=False)
    assert (done.returncode, done.stderr) == (0, b"")
    groups = [[]]
    for item in map(json.loads, done.stdout.splitlines()):
        assert not item["metadata"].pop("annotations", None)
        groups[-1].append(item) if item != END_MARKER else groups.append([])
    return dict(zip(MANIFESTS, groups[:-1], strict=True))


@pytest.mark.parametrize("parse", [command_parser.parse, worker_parser.parse], ids=["commands", "worker"])
def test_each_form_gives_what_kubectl_gives(kubectl_results, parse):
    for name, content in MANIFESTS.items():
        found = [item for _, item in read_objects({name: content}, parse=parse)]
        assert found, name
        # As text, because 1, 1.0 and true are equal in Python.
        assert json.dumps(found, sort_keys=True, indent=0) == json.dumps(
            kubectl_results[name], sort_keys=True, indent=0
        ), name

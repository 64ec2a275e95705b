"""Of the files in a Blueprint's Secret, only manifests may appear in messages."""

import json
from base64 import b64encode

import pytest

from hooks.component.sources.secret_files import sensitive_contents

MANIFEST = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}}


@pytest.mark.parametrize(
    ("text", "is_sensitive"),
    [
        ("apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\n", False),
        (json.dumps(MANIFEST, indent=2), False),
        ("password: example\nmetadata:\n  team: shop\n", True),
        ("password: example\nextra:\n- apiVersion: v1\n  kind: Pod\n  metadata: {}\n", True),
        (json.dumps({"token": "example", "metadata": {}}), True),
    ],
)
def test_any_other_file_is_sensitive(text, is_sensitive):
    assert bool(sensitive_contents({"a.yaml": b64encode(text.encode()).decode()})) is is_sensitive

"""What the templates of a decoy render see of a Secret that they look up."""

import json

from hooks.component.render.decoy import DecoyContext
from tests.support.component.user import secret


def test_no_tools_copy_of_the_data_remains_in_the_annotations():
    found = secret("login", password="sesame")
    annotations = {"kapp.k14s.io/original": json.dumps(found), "meta.helm.sh/release-name": "shop"}
    found["metadata"]["annotations"] = annotations
    query = ("object", "v1", "Secret", "default", "login", "")
    seen = DecoyContext({query: (found, "")}, None).ask(*query)
    assert found["data"]["password"] not in json.dumps(seen)
    assert seen["metadata"]["annotations"]["meta.helm.sh/release-name"] == "shop"

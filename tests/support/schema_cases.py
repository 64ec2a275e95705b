"""Manifests that the JSON Schemas must accept or refuse, as the API server does with strict field validation."""

from functools import cache

import yaml

from tests.support.pages import REPO_ROOT

SOURCE = {"blueprint": {"name": "shop"}}


@cache
def samples() -> list[dict]:
    """Returns the samples of the reference, and the Components of the example."""
    files = [*REPO_ROOT.glob("docs/reference/**/samples/*.yaml"), *REPO_ROOT.glob("examples/shop/envs/*/*.yaml")]
    documents = (item for file in sorted(files) for item in yaml.load_all(file.read_bytes(), yaml.CSafeLoader))
    return [
        item for item in documents if item.get("apiVersion", "").startswith(("arubacloud.com/", "core.cs.sap.com/"))
    ]


def component(metadata=None, **spec) -> dict:
    head = {"apiVersion": "core.cs.sap.com/v1alpha1", "kind": "Component"}
    return head | {"metadata": {"name": "shop", **(metadata or {})}, "spec": {"sourceRef": SOURCE, **spec}}


def security_rule(**spec) -> dict:
    sample = next(item for item in samples() if item["kind"] == "SecurityRule")
    return sample | {"metadata": {"name": "web"}, "spec": sample["spec"] | {"protocol": "TCP"} | spec}


ACCEPTED = {
    "free values": component(values={"any": {"thing": [1, None, "a"]}, "removed": None}),
    "null fields": component(path=None, values=None, valuesFiles=None, postBuild=None, adoptionPolicy=None),
    "null in a map": component(postBuild={"substitute": {"A": None}}),
    "null metadata": component({"creationTimestamp": None, "labels": None, "annotations": {"a": None}}),
    "exported metadata": component({"uid": "1", "generation": 2, "finalizers": ["example.com/a"]}),
    "status": component() | {"status": {"state": "Ready", "observedGeneration": 2}},
    "empty status": component() | {"status": {}},
    "port as a number": security_rule(port=80),
    "port as a text": security_rule(port="80-90"),
}
REFUSED = {
    "valueFiles": component(valueFiles=["prod.yaml"]),
    "anotations": component({"anotations": {}}),
    "nmae": component(valuesFrom=[{"name": "a", "nmae": "a"}]),
    "specs": component() | {"specs": {}},
    "sourceRef": component(sourceRef=None),
    "valuesFiles": component(valuesFiles="prod.yaml"),
    "adoptionPolicy": component(adoptionPolicy="Sometimes"),
    "labels": component({"labels": {"version": 1}}),
    "port": security_rule(port=True),
}
"""By the field that the error must name."""

"""`summarize` reduces a listed Kubernetes object to the fields that passes read, and limits their size."""

import json

from hooks.aruba.engine.read.summary import MAX_ANNOTATION_LENGTH, summarize
from hooks.aruba.kinds import discover
from hooks.aruba.model import annotations
from hooks.aruba.model.annotations import ALL_ANNOTATIONS, PROTECTION, go_finalizer
from tests.support import kinds


def test_a_large_object_becomes_a_small_one():
    item, many = kinds.subject("CloudServer", userData="x" * 10**6), [f"arubacloud.com/{n}" for n in range(10**4)]
    item["metadata"] |= {
        "labels": dict.fromkeys(many, ""),
        "annotations": dict.fromkeys(many, "") | dict.fromkeys(ALL_ANNOTATIONS, "x" * 10**4) | {PROTECTION: "true"},
        "finalizers": [*many, go_finalizer("cloudserver")],  # the finalizer of Aruba's Go operator
        "ownerReferences": [{"name": name} for name in many],
    }
    item["spec"] |= {"dataVolumeReferences": [{"name": name} for name in many], "vpcReference": {"name": "x" * 10**5}}
    item["status"] = {"projectReference": {"name": "x" * 10**5}}
    summary = summarize(discover(), "cloudservers", item)
    annotation_values = len(ALL_ANNOTATIONS) * MAX_ANNOTATION_LENGTH
    assert len(json.dumps(summary)) < annotation_values + 6 * 2**10  # about 25 KiB, from megabytes
    assert summary["metadata"]["annotations"][PROTECTION] == "true"  # the annotation deletion-protection
    assert summary["metadata"]["finalizers"] == [go_finalizer("cloudserver")]
    assert summary["spec"]["subnetReferences"] == item["spec"]["subnetReferences"]


def test_the_list_of_all_annotations_has_every_annotation_constant():  # a constant that ends with "-" is only a prefix
    texts = (value for value in vars(annotations).values() if isinstance(value, str))
    assert {*ALL_ANNOTATIONS, annotations.SCHEDULE_LABEL} == {
        text for text in texts if text.startswith("arubacloud.com/") and not text.endswith("-")
    }

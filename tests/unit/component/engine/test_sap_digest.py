"""A Component that SAP's operator has processed keeps its digest, whichever version has computed it."""

from hashlib import sha256

import pytest

from hooks.component.engine.conversion.digests import effective_digest
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.status import ComponentStatus

FIELD = "spec.postBuild.substituteFrom[0]"
WITH_ITEMS = {"items": [{"as": "HOST", "key": "host"}], "name": "a"}


@pytest.mark.parametrize(
    ("entry", "written", "step"),  # the entry, its JSON from Go, and the last step of its reference's path
    [
        pytest.param({"name": "a"}, '{"name":"a"}', "", id="0.1.52"),
        pytest.param({"name": "a", "items": []}, '{"name":"a"}', r",\"SecretReference\"", id="0.1.78"),
        pytest.param(
            WITH_ITEMS, '{"name":"a","items":[{"key":"host","as":"HOST"}]}', r",\"SecretReference\"", id="items"
        ),
    ],
)
def test_the_digest_stays_until_a_secret_with_variables_changes(entry, written, step):
    reference = rf'"refs:[\"PostBuild\",\"SubstituteFrom\",\"0\"{step}]":"data"'
    spec = f'"spec":{{"postBuild":{{"substituteFrom":[{written}]}}}}'
    stored = sha256(f'[{{"annotations":null,"generation":1,{reference},{spec}}}]'.encode()).hexdigest()
    status = ComponentStatus(releaseService=SAP_OPERATOR_NAME, processingDigest=stored)
    component = {"metadata": {"generation": 1}, "spec": {"postBuild": {"substituteFrom": [entry]}}}
    assert effective_digest(component, status, {FIELD: "data"}) == stored
    assert effective_digest(component, status, {FIELD: "other"}) != stored

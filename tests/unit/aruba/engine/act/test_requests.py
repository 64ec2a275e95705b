"""Options of `Put`, a kind's declaration of its update request, that no built-in kind uses, but other kinds may."""

from __future__ import annotations

import pytest

from hooks.aruba.engine.act.requests import PutSubject, put_body
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.kinds.dbaas import DBAAS
from hooks.aruba.model.kind import Put
from hooks.aruba.model.live import Live
from hooks.common.kube_types.object_meta import ObjectMeta


@pytest.mark.parametrize(("changed", "sent_storage"), [("tags", None), ("sizeGB", {"sizeGb": 60})])
def test_a_field_listed_in_if_changed_is_sent_only_when_it_has_changed(changed: str, sent_storage: object) -> None:
    put = Put(("tags", "sizeGB"), body=("dataCenter",), if_changed=("sizeGB",))  # the fields in `body` are always sent
    spec = DBAAS.spec.model_validate({**DBAAS.sample, "sizeGB": 60})
    references = ResolvedRefs(spec, error="", objects=(), waits=(), update_waits=())  # nothing to wait for
    subject = PutSubject(DBAAS, ObjectMeta(name="shop", uid="1"), references, created_by_us=False)  # the PUT's object
    live = Live({"properties": {"dataCenter": "ITBG-1", "storage": {"sizeGb": 40}}})
    assert put_body(subject, put, [changed], live)["properties"].get("storage") == sent_storage

"""The Component operator does not import the kinds of the cloud, so its list of them could fall behind."""

from __future__ import annotations

from hooks.aruba.kinds import discover
from hooks.component.model.kinds import DATA_KINDS


def test_a_prune_protects_each_cloud_kind_that_is_never_created_again_in_silence():
    precious = {str(kind) for kind in discover() if kind.needs_own_consent}
    assert {kind for group, kind in DATA_KINDS if group == "arubacloud.com"} == precious | {"BlockStorage", "Project"}

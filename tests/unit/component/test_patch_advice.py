"""The patch that a message advises selects exactly its object."""

import json

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.names import ADOPTION_POLICY
from tests.support.rendering import build_render_job, run_render_job

RBAC = "rbac.authorization.k8s.io"


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("name", ["a.b", "a+b", "a(b)|ab", "a[b]^$*?{1}\\"])
def test_the_target_matches_a_name_with_the_characters_of_regular_expressions(name):
    advisor = Advisor({"metadata": {"name": "app", "namespace": "default"}})
    key = Key(RBAC, "ClusterRole", "", name)
    [advice] = advisor.annotate_manifests(remedies.TAKE_OWNERSHIP, [key], ADOPTION_POLICY, "always").advice
    [operation] = json.loads(advice.command[-1])
    roles = (
        {"apiVersion": f"{RBAC}/v1", "kind": "ClusterRole", "metadata": {"name": other}}
        for other in (name, "ab", "aab")
    )
    job = build_render_job({"a.yaml": "\n---\n".join(map(json.dumps, roles))})
    result = run_render_job(job._replace(changes=operation["value"]))
    assert [role["metadata"]["name"] for role in result.objects if role["metadata"].get("annotations")] == [name]

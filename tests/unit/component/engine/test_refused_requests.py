"""The advice for a request that Kubernetes forbids, as after copying an environment to a new Namespace."""

import pytest

from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.report.outcome import request_refused


@pytest.mark.parametrize(("namespace", "has_advice"), [("shop-demo", True), ("default", False)])
def test_a_denial_in_another_namespace_advises_to_check_it_or_to_ask_for_a_role_binding(namespace, has_advice):
    denial = (
        'components.core.cs.sap.com "shop" is forbidden: User "system:serviceaccount:default:environments" cannot get '
        f'resource "components" in API group "core.cs.sap.com" in the namespace "{namespace}"'
    )
    failure = KubeFailure(f"the Kubernetes API answered 403: {denial}", permanent=True, code=403, server_message=denial)
    cause = request_refused(failure, "default").message.cause
    assert denial in cause
    assert ("ask an administrator for a RoleBinding there" in cause) == has_advice

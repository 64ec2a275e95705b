"""Checks with a real API server and Helm how sources are watched, and that a late update undoes no deletion."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml

from hooks.common.clock import SystemClock
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import Stale
from hooks.component.engine.act.apply import DependentWriter
from hooks.component.engine.decide.applying.records import build_record
from hooks.component.engine.decide.steps import Step, WriteAction
from hooks.component.model.advisor import Advisor
from hooks.component.model.descriptions import default_kinds
from hooks.component.model.names import UPDATE_POLICY
from hooks.component.model.owners import owner_id
from hooks.component.names import FLUX_API_VERSION, NAMESPACE, operator_names
from hooks.kube import KubeClient
from hooks.manifests import all_controllers
from hooks.manifests.controllers import SecretLocation, WebhookAuth
from tests.e2e.components import install_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.programs import binary
from tests.manifests.component.rendered_chart import CHART, controller_specs
from tests.support.component import scenarios_watching
from tests.support.component.app import AppUser
from tests.unit.component.engine.manifests import valid_dependents

pytestmark = pytest.mark.real_time


def test_a_flux_kind_gets_a_decorator_controller_only_if_the_cluster_serves_it(tmp_path: Path) -> None:
    # `edition` is any text. A change makes Metacontroller read the token again.
    values = "image.repository=any,hookAuth.token.existingSecret=token,hookAuth.edition=second"
    # `-a` tells Helm what the cluster serves. OCIRepository has only an old version, so it gets no decorator.
    served = f"{FLUX_API_VERSION}/GitRepository,source.toolkit.fluxcd.io/v1beta2/OCIRepository"
    command = [binary("helm"), "template", "component-operator", CHART, "-n", NAMESPACE, "--set", values, "-a", served]
    found = yaml.safe_load_all(subprocess.check_output(command, env={"HOME": str(tmp_path)}))
    auth = WebhookAuth(bearer=SecretLocation(NAMESPACE, "token", "token"), edition="second")
    wanted = all_controllers(operator_names(flux_plurals=("gitrepositories",)), auth=auth)
    assert controller_specs(found) == controller_specs(wanted)
    assert wanted[0]["spec"] != all_controllers(operator_names(), auth=auth)[0]["spec"], "Metacontroller must reload it"


async def test_the_search_for_the_components_of_a_source_ignores_other_namespaces(cluster: ControlPlane) -> None:
    async with cluster.client() as kube:
        await install_components(kube)
        await scenarios_watching.only_the_users_of_a_source_are_read(  # users: Components that refer to it
            AppUser(kube, SystemClock(), read_log=str, restart_hooks=None)  # `str()` gives an empty log
        )


@pytest.mark.parametrize("policy", ["ssa-override", "replace"])  # an update by server-side apply, or by PUT
async def test_an_update_that_arrives_after_the_deletion_creates_nothing(policy: str, cluster: ControlPlane) -> None:
    metadata = {"name": policy, "namespace": "default", "annotations": {UPDATE_POLICY: policy}}
    (role,) = valid_dependents({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})  # becomes a Role below
    body = role.body | {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role"}  # a PUT can create this kind
    role = role._replace(key=Key.of(body), body=body)
    async with cluster.client() as kube:
        clock = SystemClock()
        client = KubeClient(kube, clock, "component-operator.cs.sap.com")
        served = await client.resources()
        owner, create_namespaces = owner_id("cluster", "default", "app"), False
        writer = DependentWriter(client, served, owner, create_namespaces, clock, Advisor(), default_kinds())
        create = Step(WriteAction.CREATE, build_record(role), dependent=role)  # the record is its inventory entry
        live, kind = (await writer.apply([create])).live[role.key], served.find(*role.key[:2])  # by group and kind
        assert not isinstance(await client.delete(kind, live), Stale)
        result = await writer.apply([create._replace(action=WriteAction.UPDATE, live=live)])
        assert (result.faults, await client.get(kind, "default", policy)) == ([], None)  # faults: refusals

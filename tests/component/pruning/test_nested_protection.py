"""A Component needs a confirmation to prune a child Component that has a protected object."""

from __future__ import annotations

import json

import pytest
import yaml

from hooks.component.model.names import CONFIRM  # the annotation that confirms one step that loses something
from tests.support.component.app import advised_confirmation
from tests.support.component.user import blueprint, component, config_map, crd_manifest, custom_object

GROUP = "things.example"
PROTECTABLE_KIND = json.dumps({"data": True, "protectedBy": [{"annotation": f"{GROUP}/protected"}]})
"""A kind description: objects of the kind hold data, and this annotation protects them."""


async def confirm(user, name: str) -> None:
    """Gives a Component the confirmation that its status advises."""
    await user.annotate(
        "Component", name, {CONFIRM: advised_confirmation((await user.live("Component", name))["status"])}
    )


@pytest.mark.prune_automatic
async def test_a_confirmation_does_not_apply_to_a_child_that_was_created_again(user) -> None:
    child, other = yaml.safe_dump(component("child")), config_map("a")
    await user.install_crd(crd_manifest(GROUP, kind_description=PROTECTABLE_KIND))
    await user.apply(blueprint("child", custom_object(GROUP, "w")))  # the Widget `w`
    await user.install(child, other)
    await user.patch("Widget", "w", {"metadata": {"annotations": {f"{GROUP}/protected": "yes"}}})
    await user.set_manifests(other)  # removes the child from the manifests of the parent, `app`
    await user.until_status("Error", "the child Component asks you to confirm too")
    await confirm(user, "app")
    await user.until_state("Deleting", "child", "is protected")
    await confirm(user, "child")
    await user.until_gone("Component", "child")
    await user.set_manifests(child, other)
    await user.until(lambda: user.get("Component", "child"))
    await user.until_state("Ready", "child")
    await user.set_manifests(other)
    await user.until_status("Error", "is protected")
    assert "deletionTimestamp" not in (await user.live("Component", "child"))["metadata"]

"""`install` changes the running code only if it is asked to, and says so beforehand."""

import pytest

from hooks.cli.commands.install.images import ImageChange
from hooks.cli.commands.install.installer import Installer, Request
from hooks.cli.installation.operators import COMPONENT
from hooks.cli.installation.releases.helm import render_chart
from hooks.cli.installation.releases.values import Choices
from hooks.cli.objects.object_client import CommandError
from tests.unit.cli.install_fakes import HELM_RELEASE, OWNED_BY_HELM, FakeCluster, FakeHelm

IMAGE = f"r.example/{COMPONENT.name}"
VALUES = {"image": {"repository": IMAGE, "tag": "build-2"}, "hookAuth": {"mode": "none"}}
VALUES["metacontroller"] = {"namespace": "metacontroller"}


async def announced(running=f"{IMAGE}:build-2", version="0.1.0", force_conflicts=False, values=None, **choices):
    """Returns what `install` says about images before it upgrades a release whose values have the tag build-2."""
    objects = render_chart(COMPONENT, "cloud", "ops", VALUES)
    (live,) = (item for item in render_chart(COMPONENT, "cloud", "ops", VALUES) if item["kind"] == "Deployment")
    live["spec"]["template"]["spec"]["containers"][0]["image"] = running
    cluster = FakeCluster({"/deployments": [live], "/statefulsets": [], f"/{COMPONENT.main_kind}": OWNED_BY_HELM})
    release = HELM_RELEASE._replace(chart=COMPONENT.name, version=version, values=VALUES, objects=objects)
    request = Request((COMPONENT,), Choices(values or {}, **choices), "", None, 0, force_conflicts)
    lines = []
    await Installer(cluster, FakeHelm(release), request, lines.append)._plan()
    return [line.partition(" from ")[2] for line in lines if "change the image of Deployment ops/" in line]


@pytest.mark.sweep
@pytest.mark.core
async def test_repeating_the_first_command_changes_no_image():
    assert await announced(registry="r.example") == []


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("options", "new"),
    [
        ({"image_tag": "build-3"}, f"{IMAGE}:build-3"),
        ({"values": {"image": {"tag": ""}}}, f"{IMAGE}:0.1.0"),
        ({"registry": "mirror.example"}, f"mirror.example/{COMPONENT.name}:build-2"),
        ({"registry": "r.example", "version": "0.0.9"}, f"{IMAGE}:0.1.0"),
    ],
)
async def test_a_requested_change_is_announced_with_both_images(options, new):
    assert await announced(**options) == [f"{IMAGE}:build-2 to {new}"]


@pytest.mark.sweep
@pytest.mark.core
async def test_a_build_that_the_values_do_not_name_is_replaced_only_on_request():
    running = f"{IMAGE}:build-3"  # as after an interrupted upgrade
    with pytest.raises(CommandError, match=r"To keep the running build, add --set-string component.image.tag=build-3"):
        await announced(running)
    assert await announced(running, values={"component": {"image": {"tag": "build-3"}}}) == []
    assert await announced(running, force_conflicts=True) == [f"{running} to {IMAGE}:build-2"]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("running", ["mirror.example:5000/a:build-2", f"{IMAGE}:build-2@sha256:0"])
async def test_an_image_that_admission_has_rewritten_is_the_same_build(running):
    assert await announced(running) == []


@pytest.mark.parametrize(
    ("old", "new", "is_other"),
    [("a@sha256:1", "a@sha256:2", True), ("a:1@sha256:1", "b:2@sha256:1", False), ("a@sha256:1", "a:2", False)],
)
def test_digests_decide_whether_two_images_are_the_same_build(old, new, is_other):
    assert ImageChange(None, old, new).is_other_build is ImageChange(None, new, old).is_other_build is is_other

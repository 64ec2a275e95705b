"""Compares the images that run with those of an installation, so that the running code changes only on request."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from hooks.cli.installation.releases.installations import ChartInstallation
from hooks.cli.installation.releases.values import Choices
from hooks.cli.installation.workloads import Workload
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig


class ImageChange(NamedTuple):
    """A workload of the chart whose Pods get another image."""

    workload: Workload
    old: str
    new: str

    @property
    def is_other_build(self) -> bool:
        """Whether the tags or the digests differ. Admission may have changed the registry, or added a digest."""
        (old_tag, old_digest), (new_tag, new_digest) = _split_reference(self.old), _split_reference(self.new)
        if old_digest and new_digest:
            return old_digest != new_digest
        return bool(old_tag and new_tag and old_tag != new_tag)

    def __str__(self) -> str:
        return f"the image of {self.workload} from {self.old} to {self.new}"


def find_image_changes(
    installation: ChartInstallation, rendered: Sequence[Raw], workloads: Sequence[Workload]
) -> Iterator[ImageChange]:
    running = {str(workload): workload.images[0] for workload in workloads if workload.images}
    released = {item.images[0] for item in workloads_in(installation.release.objects if installation.release else ())}
    for workload in workloads_in(rendered):
        new = workload.images[0]
        change = ImageChange(workload, running.get(str(workload), new), new)
        if change.is_other_build or new not in (change.old, *released):
            yield change


def check_change_is_requested(change: ImageChange, operator: str, choices: Choices) -> None:
    """Raises `CommandError` if the operator's values would undo an interrupted upgrade, or a `kubectl set image`."""
    is_operator = change.workload.labels.get("app.kubernetes.io/component") == "hooks"
    if not (is_operator and change.is_other_build) or choices.image_tag or _names_build(choices.values):
        return
    tag, digest = _split_reference(change.old)
    value = f"digest={digest}" if digest else f"tag={tag}"
    raise CommandError(
        f"the values of the Helm release would change {change}, so nothing was changed. "
        f"To keep the running build, add --set-string {operator}.image.{value}"
    )


def describe_kept_image(previous: Raw, values: Raw, choices: Choices, *, is_same_version: bool) -> str:
    """Returns a note if the Pods may keep their old code although the chart is upgraded, or else an empty string.

    All builds of one version have the same default tag, and a node does not pull a tag that it already has.
    """
    if choices.image_tag or _pin_of(values) != _pin_of(previous):
        return ""
    if pin := _pin_of(values):
        return f"Its image stays at {pin}. To run another build, pass --image-tag (docs/operate/upgrade.md)."
    repository = dig(values, "image", "repository")
    if is_same_version and repository and repository == dig(previous, "image", "repository"):
        return (
            "Its image has the version as its tag, so the nodes keep the build that they already have. "
            "To run a new build, pass --image-tag (docs/operate/upgrade.md)."
        )
    return ""


def _pin_of(values: Raw) -> str:
    return str(dig(values, "image", "digest") or dig(values, "image", "tag") or "")


def _names_build(values: Raw) -> bool:
    """An empty tag counts too, because it selects the default. The Go operator's chart has the image elsewhere."""
    images = (dig(values, "image"), dig(values, "controller", "manager", "image"))
    return any(dig(image, key) is not None for image in images for key in ("tag", "digest"))


def workloads_in(objects: Sequence[Raw]) -> list[Workload]:
    return [Workload(item["kind"], item) for item in objects if item["kind"] in ("Deployment", "StatefulSet")]


def _split_reference(image: str) -> tuple[str, str]:
    """Returns the tag and the digest. Either may be empty."""
    name, _, digest = image.partition("@")
    return name.rpartition("/")[2].partition(":")[2], digest

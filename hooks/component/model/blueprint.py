"""The kinds Blueprint, a source inside the cluster, and BlueprintVersion, its immutable snapshots."""

from hooks.component.model.spec import ApiModel, StringMap


class BlueprintSpec(ApiModel):
    """Files that Components can use as their source."""

    files: StringMap = None
    """Text of each file by its path."""
    binaryFiles: StringMap = None
    """Further files by their path, in base64: packed subcharts, pictures, and text that is not UTF-8."""
    secretFilesDigest: str | None = None
    """Set by deploy --secret-files: further files are in the Secret blueprint-files-NAME, and have this digest."""


class BlueprintStatus(ApiModel):
    """Observed state of a Blueprint."""

    observedGeneration: int | None = None
    """Generation of the spec that this status is about."""
    message: str | None = None
    """What the deletion waits for."""


class BlueprintVersionSpec(ApiModel):
    """A version of a Blueprint. The operator creates it and deletes it when no Component uses it."""

    blueprint: str
    """Name of the Blueprint."""
    digest: str
    """Digest of the files."""
    revision: str
    """Generation of the Blueprint, as generation:N."""
    files: dict[str, str] | None = None
    """Text of each file by its path."""
    binaryFiles: dict[str, str] | None = None
    """Further files by their path, in base64."""
    secretFilesDigest: str | None = None
    """Digest of the further files in the Blueprint's Secret."""

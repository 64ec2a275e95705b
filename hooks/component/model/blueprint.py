"""The kinds Blueprint, a source inside the cluster, and BlueprintVersion, its immutable snapshots."""

from hooks.component.model.spec import ApiModel


class BlueprintSpec(ApiModel):
    """Files that Components can use as their source."""

    files: dict[str, str] | None = None
    """Content of each text file, by path."""
    binaryFiles: dict[str, str] | None = None
    """Base64 content of other files, by path: packed subcharts, images, and text that is not UTF-8."""
    secretFilesDigest: str | None = None
    """Digest of the additional files in the Secret blueprint-files-NAME. The command deploy sets it."""
    archive: str | None = None
    """Additional files as a gzipped tar archive in base64. The command deploy uses it for large sources."""


class BlueprintStatus(ApiModel):
    """Observed state of a Blueprint."""

    observedGeneration: int | None = None
    """Generation that this status describes."""
    message: str | None = None
    """While the Blueprint is being deleted: what the deletion waits for."""


class BlueprintVersionSpec(ApiModel):
    """A version of a Blueprint. The operator creates it and deletes it when no Component uses it."""

    blueprint: str
    """Name of the Blueprint."""
    digest: str
    """Digest of the files."""
    revision: str
    """Generation of the Blueprint, as generation:N."""
    files: dict[str, str] | None = None
    """Content of each text file, by path."""
    binaryFiles: dict[str, str] | None = None
    """Base64 content of other files, by path."""
    secretFilesDigest: str | None = None
    """Digest of the additional files in the Blueprint's Secret."""
    archive: str | None = None
    """Additional files as a gzipped tar archive in base64."""

"""Names the versions of Blueprints. The files of each version are in an object of kind BlueprintVersion."""

from __future__ import annotations

import hashlib
from typing import NamedTuple

from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.gojson import go_digest

SCHEME = "blueprint://"
MAX_STEM_LENGTH = 253 - len("--") - 64
"""Characters that the digest leaves for the Blueprint in the name of a BlueprintVersion."""


class BlueprintVersionId(NamedTuple):
    """Identifies a version of a Blueprint by the digest of its spec."""

    namespace: str
    blueprint: str
    digest: str

    @classmethod
    def of(cls, namespace: str, blueprint: str, spec: BlueprintSpec) -> BlueprintVersionId:
        """Identifies the spec's version. Empty fields do not count, so the digest without binary files equals SAP's."""
        return cls(namespace, blueprint, go_digest({field: files for field, files in spec if files}))

    @classmethod
    def parse(cls, url: str | None) -> BlueprintVersionId | None:
        """Returns the version that an artifact's URL names; None for the URLs of other sources."""
        parts = (url or "").removeprefix(SCHEME).split("/")
        return cls(*parts) if (url or "").startswith(SCHEME) and len(parts) == 3 else None

    @property
    def url(self) -> str:
        return f"{SCHEME}{self.namespace}/{self.blueprint}/{self.digest}"

    @property
    def object_name(self) -> str:
        """Name of the BlueprintVersion, in the Namespace of the Blueprint."""
        return f"{name_stem(self.blueprint)}--{self.digest}"


def is_version_of(object_name: str, blueprint: str) -> bool:
    """Returns whether the BlueprintVersion with this name is a version of the Blueprint."""
    return object_name.rpartition("--")[0] == name_stem(blueprint)


def name_stem(blueprint: str) -> str:
    """Returns the Blueprint's name; of a long one, the beginning and a hash, so that it stays unique and valid."""
    if len(blueprint) <= MAX_STEM_LENGTH:
        return blueprint
    unique = hashlib.sha256(blueprint.encode()).hexdigest()[:16]
    return f"{blueprint[: MAX_STEM_LENGTH - 17].rstrip('.-')}-{unique}"

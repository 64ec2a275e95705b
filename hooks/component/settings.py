"""The settings of the Component operator. Its environment variables begin with `COMPONENT_`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar

from hooks.settings import CommonSettings


@dataclass(frozen=True, kw_only=True)
class Settings(CommonSettings):
    """The settings that all operators have."""

    PREFIX: ClassVar[str] = "COMPONENT_"

"""The configuration of the models whose docstrings describe the fields of a CRD."""

from pydantic import ConfigDict

DOCUMENTED = ConfigDict(frozen=True, extra="ignore", use_attribute_docstrings=True)


def build_models_on_demand() -> None:
    """Makes the models that are imported later skip their descriptions, and build their validators at first use.

    That saves a third of a command's start. It is only for a process that prints no schema.
    """
    DOCUMENTED.update(ConfigDict(use_attribute_docstrings=False, defer_build=True))

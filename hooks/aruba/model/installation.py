"""Which installation of the operator manages an object.

A restored copy of the Kubernetes database has the same objects, with the same UIDs, as the cluster that it comes from.
Without this record, both would change and delete the same cloud resources.
"""

from typing import NamedTuple

MAX_RECORD_LENGTH = 512
"""Characters of another installation's record that the status repeats."""
THIS = "this"
"""The value of the annotation `installation` with which a person hands an object over to the installation here."""


class Installation(NamedTuple):
    """One installation: the setting `cluster-name`, and the ID of its cluster. Either may be empty."""

    name: str = ""
    cluster: str = ""

    def __str__(self) -> str:
        """Returns the form in which objects record it, or an empty text."""
        return f"{self.name or '-'} {self.cluster}".strip() if self.name or self.cluster else ""

    def other_manager(self, annotation: str, uid: str, status: str) -> str:
        """Returns the other installation that manages an object; empty if this one does.

        The object has two records: `kubectl replace` removes the annotation, but not what the status says.
        """
        value, _, owner = annotation.rpartition(" ")
        recorded = value if owner == uid else status
        return "" if annotation == THIS or self._manages(recorded) else recorded[:MAX_RECORD_LENGTH]

    def _manages(self, recorded: str) -> bool:
        """Whether a record is of this installation. Names decide if both have one."""
        if not recorded or not str(self):
            return True
        name, _, cluster = recorded.partition(" ")
        if self.name and name != "-":
            return self.name == name
        return not (self.cluster and cluster) or self.cluster == cluster

"""What `doctor` compares an installation with."""

from typing import NamedTuple

from hooks.cli.installation.operators import OperatorChart
from hooks.common.kube_types.objects import Raw
from hooks.manifests import OperatorNames


class ExpectedManifests(NamedTuple):
    """The manifests of an operator in this version."""

    chart: OperatorChart
    names: OperatorNames
    crds: list[Raw]
    groups: tuple[str, ...] = ()

    @property
    def kinds(self) -> dict[str, str]:
        """The kinds that have a controller, by plural."""
        by_plural = {crd["spec"]["names"]["plural"]: crd["spec"]["names"]["kind"] for crd in self.crds}
        return {plural: by_plural[plural] for plural in self.names.plurals}

"""Which resources the options of the probe create, what they cost, and which option checks a kind."""

from argparse import Namespace
from collections.abc import Iterator, Mapping
from datetime import timedelta
from types import MappingProxyType
from typing import NamedTuple, Self

from hooks.cli.commands.probe.optional_trials import TRIALS, Trial
from hooks.cli.usage.probe import BILLABLE_RESOURCES, MANAGED_RESOURCES, MONTHLY_TRIAL, NETWORK_RESOURCES

OPTION_BY_KIND = MappingProxyType(
    dict.fromkeys(("Project", "VPC", "Subnet", "SecurityGroup", "SecurityRule", "KeyPair"), "--network")
    | dict.fromkeys(("CloudServer", "BlockStorage", "ElasticIP", "Snapshot", "Backup"), "--billable")
    | dict.fromkeys(("DBaaS", "DBaaSDatabase", "DBaaSUser", "DBaaSGrant", "KaaS"), "--managed")
    | {kind: f"--trial {name}" for name, trial in TRIALS.items() for kind in trial.kinds}
)


class ProbeScope(NamedTuple):
    """What a run creates. Each of the other parts needs the network."""

    network: bool
    billable: bool
    managed: bool
    trials: Mapping[str, Trial]

    @classmethod
    def of(cls, args: Namespace) -> Self:
        chosen = {
            name: trial for name, trial in TRIALS.items() if name in args.trial or (args.all and name != MONTHLY_TRIAL)
        }
        billable, managed = args.billable or args.all, args.managed or args.all
        return cls(bool(args.network or billable or managed or chosen), billable, managed, chosen)

    @property
    def default_time_limit(self) -> timedelta:
        if self.managed and self.trials:
            return timedelta(hours=8)
        return timedelta(hours=3) if self.managed or self.trials else timedelta(minutes=45)

    def describe_resources(self) -> Iterator[str]:
        yield f"this creates {NETWORK_RESOURCES}"
        if self.billable:
            yield f"and {BILLABLE_RESOURCES}"
        if self.managed:
            yield f"and {MANAGED_RESOURCES}"
        for trial in self.trials.values():
            yield f"and {trial.creates}, which may be BILLED"

"""The help and options of `probe`."""

from argparse import ArgumentParser
from pathlib import Path

from hooks.cli.usage.options import add_settings
from hooks.common.times import parse_duration

EXAMPLES = """
%(prog)s
%(prog)s --network
%(prog)s --trial peering keys
%(prog)s --cleanup probe-journal.json
"""
MAX_PROJECTS = 5
"""Projects that are read if none is named."""
TRIAL_NAMES = (
    "peering",
    "vpn",
    "job",
    "restore",
    "keys",
    "kms-month",
    "registry",
    "database-backup",
    "database-restore",
)
MONTHLY_TRIAL = "kms-month"
"""It is billed for a whole month, so it runs only if it is named."""
NETWORK_RESOURCES = "a project with a VPC, two subnets, a security group, four rules and two key pairs"
LARGER_FLAVOR = "CSO1A4"
BILLABLE_RESOURCES = (
    f"a CSO1A2 server that is resized to {LARGER_FLAVOR}, volumes of 20 and 30 GB, an address, a snapshot and a "
    "backup, all BILLED by the hour"
)
MANAGED_RESOURCES = (
    "a DBO1A2 database server with an address, and a cluster of two K2A4 nodes with a volume and a load balancer, all "
    "BILLED by the hour. The database server is also resized to DBO1A4, and switched to monthly billing and back, so "
    "it may be BILLED FOR A MONTH"
)


def add_arguments(parser: ArgumentParser) -> None:
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--project", metavar="ID", help=f"the project to read (default: the first {MAX_PROJECTS})")
    parser.add_argument("--network", action="store_true", help=f"create and delete {NETWORK_RESOURCES}")
    parser.add_argument("--billable", action="store_true", help=f"like --network, plus {BILLABLE_RESOURCES}")
    parser.add_argument("--managed", action="store_true", help=f"like --network, plus {MANAGED_RESOURCES}")
    trial = f"like --network, plus a test of one feature, which may be BILLED. The trials are: {', '.join(TRIAL_NAMES)}"
    parser.add_argument(
        "--trial", nargs="+", action="extend", choices=TRIAL_NAMES, default=[], metavar="NAME", help=trial
    )
    everything = f"--billable, --managed and every trial except {MONTHLY_TRIAL}; these resources are BILLED"
    parser.add_argument("--all", action="store_true", help=everything)
    mode.add_argument("--cleanup", type=Path, metavar="JOURNAL", help="delete what an interrupted probe left behind")
    parser.add_argument("--yes", action="store_true", help="create resources without asking for confirmation")
    report = "file to write the report to (default: %(default)s)"
    parser.add_argument("--report", type=Path, default=Path("probe-report.json"), help=report)
    journal = "file that records the created project, for --cleanup (default: %(default)s)"
    parser.add_argument("--journal", type=Path, default=Path("probe-journal.json"), help=journal)
    limit = (
        "time limit for the run, and again for the cleanup (default: 45m; 3h with either --managed or --trial; 8h "
        "with both)"
    )
    parser.add_argument("--timeout", type=parse_duration, help=limit)
    version = "version of the cluster that --managed creates (default: %(default)s)"
    parser.add_argument("--kubernetes-version", default="1.33.2", help=version)
    upgrade = "later version to which --managed schedules an upgrade (default: %(default)s)"
    parser.add_argument("--upgrade-version", default="1.34.1", help=upgrade)
    parser.add_argument("--tenant", default="", help="tenant (Aruba account) whose API key is read from Vault")
    add_settings(parser)

"""The help and options of `download`."""

from argparse import ArgumentParser

from hooks.cli.usage.options import add_kubeconfig, add_settings

EXAMPLES = """
%(prog)s shop-year-end --output shop.backup
%(prog)s --project 66a10244f62b99c686572a9f    # lists the backups; needs no cluster
%(prog)s --project 66a10244f62b99c686572a9f --backup 67b20355a73c00d797683b10
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="*", metavar="BACKUP", help="name of the DBaaSBackup object")
    parser.add_argument("-n", "--namespace", default="", help="namespace (default: the context's namespace)")
    add_kubeconfig(parser)
    help_text = (
        "ID of a project in the cloud, to use instead of BACKUP. Without --backup, the command lists the project's "
        "backups"
    )
    parser.add_argument("--project", default="", metavar="ID", help=help_text)
    parser.add_argument("--backup", default="", metavar="ID", help="ID of the backup in that project")
    parser.add_argument(
        "--tenant",
        default="",
        help="tenant (Aruba account) whose API key is read from Vault (default: the tenant of the DBaaSBackup)",
    )
    help_text = (
        "file to write, or an existing directory for the file (default: the backup's name in the cloud, with .backup)"
    )
    parser.add_argument("-o", "--output", default=".", metavar="PATH", help=help_text)
    parser.add_argument("--force", action="store_true", help="overwrite an existing file")
    parser.add_argument(
        "--allow-http",
        action="store_true",
        help="download the backup even if the cloud's download link does not use TLS",
    )
    add_settings(parser)

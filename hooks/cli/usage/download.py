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
    help_text = "instead of BACKUP: ID of the project in the cloud. Without --backup, its backups are listed"
    parser.add_argument("--project", default="", metavar="ID", help=help_text)
    parser.add_argument("--backup", default="", metavar="ID", help="ID of the backup in that project")
    parser.add_argument("--tenant", default="", help="tenant whose API key is read from Vault (default: the object's)")
    help_text = "the file, or an existing directory (default: the backup's name in the cloud, with .backup)"
    parser.add_argument("-o", "--output", default=".", metavar="PATH", help=help_text)
    parser.add_argument("--force", action="store_true", help="overwrite an existing file")
    parser.add_argument("--allow-http", action="store_true", help="also follow a link to a server without TLS")
    add_settings(parser)

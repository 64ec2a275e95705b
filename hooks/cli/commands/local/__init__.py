"""`local`: runs the operators on this machine, against fakes, to try them with kubectl.

Start with `running`, which starts and stops the parts.
"""

import os
from argparse import Namespace
from pathlib import Path

from hooks.cli.commands.manifests import CLUSTER_FILE, SHOP_EXAMPLE, find_packaged_files
from hooks.cli.connection.cluster_guard import ForeignClusterError
from hooks.cli.connection.local_cluster import default_state_dir, lock_state_dir
from hooks.cli.installation.operators import check_installed, operator_info
from hooks.cli.output.formatting import print_stderr, report_failure
from hooks.cli.usage.options import BOTH, DEFAULT_OPERATOR
from hooks.common.parsing.errors import InvalidFileError
from hooks.kube import KubeconfigError


def run(args: Namespace) -> int:
    """Returns 0 after a regular stop; 2, with one line on stderr, if it cannot start."""
    if args.repository or args.example:
        args.operator = args.operator or BOTH
    if args.operator is None and args.state_dir is None and (problem := check_installed(BOTH)):
        print_stderr("local", f"note: only the Aruba operator runs, because {problem}")
    operator = args.operator or (DEFAULT_OPERATOR if args.state_dir or check_installed(BOTH) else BOTH)
    if problem := check_installed(operator):
        return report_failure("local", problem)
    state = args.state_dir or default_state_dir(os.environ)
    try:
        args.repository = _prepare_repository(args)
        with lock_state_dir(state) as announce:
            # The import is slow. Once the directory is claimed, a command in the next line of a script waits for us.
            from hooks.cli.commands.local.running import run_until_stopped  # noqa: PLC0415 - see above

            return run_until_stopped(operator, state, args, announce)
    except (ValueError, OSError, InvalidFileError, KubeconfigError, ForeignClusterError) as error:
        return report_failure("local", str(error))


def _prepare_repository(args: Namespace) -> Path | None:
    """Returns the folder to serve, after it has copied the example there if requested. Raises ValueError or OSError."""
    folder: Path | None = args.repository or args.example
    if folder is None:
        return None
    if not operator_info(args.operator).reads_repositories:
        raise ValueError("--repository and --example need the Component operator: remove --operator")
    if args.example and not (folder.exists() and any(folder.iterdir())):
        for name, file in find_packaged_files([f"{SHOP_EXAMPLE}/**/*"]):
            copy = folder / Path(name).relative_to(SHOP_EXAMPLE)
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(file.read_bytes())
        print(f"Copied the example to {folder}.")
    elif args.example and not (folder / CLUSTER_FILE).is_file():
        raise ValueError(f"{folder} has other files than the example: pass a new folder to --example")
    if not folder.is_dir():
        raise ValueError(f"{folder} is not a folder: pass the top folder of your repository to --repository")
    return folder

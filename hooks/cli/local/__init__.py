"""`local`: runs the operators on this machine, against fakes, to try them with kubectl.

Start with `running`, which starts and stops the parts.
"""

import os
from argparse import Namespace

from hooks.cli.shared.cluster_guard import ForeignClusterError
from hooks.cli.shared.formatting import print_stderr
from hooks.cli.shared.local_cluster import default_state_dir, lock_state_dir
from hooks.cli.shared.operators import check_installed
from hooks.cli.usage.options import BOTH
from hooks.kube import KubeconfigError


def run(args: Namespace) -> int:
    """Returns 0 after a regular stop; 2, with one line on stderr, if it cannot start."""
    if args.operator is None and args.state_dir is None and (problem := check_installed(BOTH)):
        print_stderr("local", f"note: only the Aruba operator runs, because {problem}")
    operator = args.operator or ("aruba" if args.state_dir or check_installed(BOTH) else BOTH)
    if problem := check_installed(operator):
        print_stderr("local", problem)
        return 2
    state = args.state_dir or default_state_dir(os.environ)
    try:
        with lock_state_dir(state) as announce:
            # The import is slow. Once the directory is claimed, a command in the next line of a script waits for us.
            from hooks.cli.local.running import run_until_stopped  # noqa: PLC0415 - see above

            return run_until_stopped(operator, state, args, announce)
    except (ValueError, OSError, KubeconfigError, ForeignClusterError) as error:
        print_stderr("local", str(error))
        return 2

"""`serve`: serves the webhooks. The entry point of the container."""

from __future__ import annotations

import asyncio
import os
import sys
import threading
from argparse import Namespace

import uvloop

from hooks.cli.installation.operators import CHARTS, check_installed, import_operator_module
from hooks.cli.output.formatting import report_failure
from hooks.cli.usage.serve import COMPONENT_FLAGS
from hooks.common.clock import SystemClock
from hooks.common.settings import SettingsWatcher
from hooks.server import CannotListen


def run(args: Namespace) -> int:
    """Returns 0 after a regular stop; 2, with one line per error on stderr, if it cannot start.

    With mounted settings it starts in spite of errors in them, because they can be corrected while it runs.
    """
    if args.client_ca_file is not None and args.tls_dir is None:
        return report_failure("serve", "--client-ca-file needs --tls-dir, because client certificates require TLS")
    if problem := check_installed(args.operator):
        return report_failure("serve", problem)
    flags = {key: value for key in COMPONENT_FLAGS if (value := getattr(args, key))}
    if flags and CHARTS[args.operator].has_settings_map:
        return report_failure("serve", f"--{min(flags)} needs --operator component")
    settings_class = import_operator_module(args.operator, "settings").Settings
    environ = os.environ | {settings_class.variable(key): value for key, value in flags.items()}
    settings = SettingsWatcher(settings_class, args.config_dir, args.secret_dir, environ, SystemClock().monotonic)
    for line in settings.faults:
        print(line, file=sys.stderr)
    if settings.current is None and args.config_dir is None and args.secret_dir is None:
        return 2
    # This import is slow, so errors in the settings are reported before it.
    operator = import_operator_module(args.operator, "operator")
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        try:
            code: int = runner.run(operator.serve(settings, args))
        except CannotListen as error:
            print(error, file=sys.stderr)
            return 2
    if threading.active_count() > 1:  # a lookup without a response from Vault must not block the exit
        sys.stderr.flush()
        os._exit(code)
    return code

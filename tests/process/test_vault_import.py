"""To save memory, the Vault client library `hvac` is imported only in Vault mode."""

import subprocess
import sys

PROGRAM = """
import sys
from hooks.aruba.operator import Settings, credential_source
from hooks.common.clock import SystemClock

for enabled in (False, True):
    credential_source(lambda: Settings(vault_enabled=enabled), SystemClock())
    print("hvac" in sys.modules)
"""


def test_hvac_is_loaded_at_startup_in_vault_mode_only():
    result = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, check=True)
    assert result.stdout.split() == ["False", "True"]

"""The checks of `doctor`, one module for each subject. `release` uses some of them too.

Checks only read. They report problems as findings and raise nothing.
"""

from hooks.cli.checks.finding import Finding, fail, not_checked, ok, warn

__all__ = ["Finding", "fail", "not_checked", "ok", "warn"]

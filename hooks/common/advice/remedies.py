"""The advice that both operators give."""

from hooks.common.advice.remedy import Remedy

SHOW_OPTIONS = Remedy(
    "show-options", "A status leaves out further advice", "For other options", "kubectl {plugin} why {object}"
)

"""The advice that both operators give."""

from hooks.common.advice.remedy import Remedy

SHOW_OPTIONS = Remedy(
    "show-options",
    "A status message shows only the most likely step, and there are other options.",
    "For other options",
    "kubectl {plugin} why {object}",
)

"""The advice that both operators give."""

from hooks.common.advice.remedy import Remedy

SHOW_OPTIONS = Remedy(
    "show-options",
    "A status message shows only the most likely step, and there are other options.",
    "For other options",
    "kubectl {plugin} why {object}",
)
CONFIRM = Remedy(
    "confirm",
    "A deletion or another step waits for your consent. The command asks before it changes anything.",
    "To review this and decide",
    "kubectl {plugin} confirm {object}",
)

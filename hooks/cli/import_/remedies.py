"""The advice of `import`."""

from hooks.common.advice import Remedy

NAME_CHART = Remedy(
    "name-chart",
    "`import` finds no chart for a Helm release.",
    "To import it with the chart's path, URL or OCI address",
    "kubectl component import --helm --resource {name} -n {namespace} --chart CHART",
)

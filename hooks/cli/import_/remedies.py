"""The advice of `import`."""

from hooks.common.advice import Remedy

NAME_CHART = Remedy(
    "name-chart",
    "`import --helm` finds no usable copy of the chart of a Helm release.",
    "To import it with the chart's path, URL or OCI address",
    "kubectl component import --helm --resource {name} -n {namespace} --chart CHART",
)

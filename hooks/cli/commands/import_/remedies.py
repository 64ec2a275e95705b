"""The advice of `import`."""

from hooks.common.advice import Remedy

NAME_CHART = Remedy(
    "name-chart",
    "`import --helm` finds no usable copy of the chart of a Helm release.",
    "Import this release alone, with the options --resource {name} -n {namespace}, and pass the chart's path, URL or "
    "OCI address in --chart",
)

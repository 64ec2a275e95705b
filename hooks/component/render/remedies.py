"""The advice for a render. A worker runs foreign templates, so its reply can only name one of these."""

from hooks.common.advice import Remedy
from hooks.component.model.names import DISABLE_SUBSTITUTION

ESCAPE_VARIABLE = Remedy(
    "escape-variable",
    "A manifest contains `${` followed by text that is not a valid variable for substitution.",
    f'For a literal ${{{{, write $${{{{, or give the manifest the annotation {DISABLE_SUBSTITUTION}: "true"',
)
SET_VARIABLE = Remedy(
    "set-variable",
    "A manifest uses a variable that has neither a value nor a default, so it was replaced with an empty text.",
    "Set each one in spec.postBuild.substitute, or with the option --substitute of deploy. An empty value is allowed",
)
KEEP_BRACES = Remedy(
    "keep-braces",
    "A template printed a missing value, or a file has `{{ }}` that seem meant for another program.",
    "If no file is meant as a template, set spec.skipTemplates to true. Otherwise set the missing value, add "
    '| default "" to it, or write {{{{"{{{{"}}}} for a literal {{{{. If your own templates only seem meant for '
    "another program, add an empty .component-config.yaml to the folder",
)
KEEP_BACKSLASHES = Remedy(
    "keep-backslashes",
    "Substitution has removed the backslash before a slash or before another backslash.",
    "To keep the backslashes, set spec.postBuild.syntax to Flux, or give the manifest the annotation "
    f'{DISABLE_SUBSTITUTION}: "true"',
)
KEEP_DOLLARS = Remedy(
    "keep-dollars",
    "Substitution has changed `$$` to `$`.",
    f'To keep $$, give the manifest the annotation {DISABLE_SUBSTITUTION}: "true", or move the text into a variable. '
    "If you mean a single $, write only one",
)
BUILD_DEPENDENCIES = Remedy(
    "build-dependencies",
    "A chart declares a subchart that is missing from its `charts` folder.",
    "Use a Flux HelmChart as the source. Or, to add the dependency",
    "helm dependency build",
    first="change to the chart's folder",
)
BY_NAME = {remedy.name: remedy for remedy in (ESCAPE_VARIABLE, SET_VARIABLE, BUILD_DEPENDENCIES)}

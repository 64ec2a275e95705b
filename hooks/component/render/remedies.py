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
    "A manifest uses a variable that has neither a value nor a default.",
    "If the variable is a script's own, write $${{NAME}}. Otherwise set it in spec.postBuild.substitute, or with the "
    "option --substitute of deploy. If it may be empty, write ${{NAME:-}}",
)
KEEP_BRACES = Remedy(
    "keep-braces",
    "A template printed a missing value, or a file has `{{ }}` that seem meant for another program.",
    "If no file is meant as a template, set spec.skipTemplates to true. Otherwise set the missing value, or "
    'write {{{{"{{{{"}}}} for each {{{{ of another program. If the templates are your own, add an empty '
    '.component-config.yaml to the folder, and | default "" to each optional value',
)
RENDER_TEMPLATES = Remedy(
    "render-templates",
    "The password in a Secret is a template such as `{{ randAlphaNum 24 }}`, but its file is not rendered.",
    "To generate the value, set spec.skipTemplates to false, or pass --templates to deploy. If the text is meant for "
    "another program, write it in base64, in the Secret's data",
)
KEEP_BACKSLASHES = Remedy(
    "keep-backslashes",
    "Substitution has removed the backslash before a slash or before another backslash.",
    f'To keep the backslashes, give the manifest the annotation {DISABLE_SUBSTITUTION}: "true" if it needs no '
    "variables. Otherwise move the text into a variable, or set spec.postBuild.syntax to Flux",
)
KEEP_DOLLARS = Remedy(
    "keep-dollars",
    "Substitution has changed `$$` to `$` in what seems to be a password.",
    "To keep $$, move the password into a variable, or write it in base64 in a Secret's data, or give the manifest "
    f'the annotation {DISABLE_SUBSTITUTION}: "true". If you mean a single $, write only one, which needs no escape',
)
USE_VALUES_FILE = Remedy(
    "use-values-file",
    "A `targetPath` reads a part of a Secret's value as the syntax of Helm's `--set`.",
    "To keep the value, write it as a quoted string into a YAML file of values in that Secret, and name that key in "
    "spec.valuesFrom without a targetPath",
)
ENCODE_VALUE = Remedy(
    "encode-value",
    "A template writes a Secret's value so that YAML, Helm or the substitution of variables changes it.",
    "To keep the value, let the template write it with | b64enc into a Secret's data, or choose a value that begins "
    "with a letter and has only letters and digits",
)
QUOTE_VARIABLE = Remedy(
    "quote-variable",
    "Substitution reads a part of a variable's value as YAML.",
    "To keep the value, add a variable whose value is the whole text of the field as a JSON string, in double quotes, "
    "and write only that variable in the field",
)
GENERATE_SECRET = Remedy(
    "generate-secret",
    "A `configMapGenerator` reads a file that is encrypted with SOPS.",
    "Move the file to a secretGenerator, and let its users refer to that Secret",
)
RENAME_MANIFEST = Remedy(
    "rename-manifest",
    "A folder without a kustomization has a manifest that Flux's syntax does not read, such as a JSON file.",
    "To apply such a file, rename it so that it ends in .yaml. To leave it out, list it in .component-ignore",
)
KEEP_GENERATING = Remedy(
    "keep-generating",
    "After a change, the manifests have other text in the place of a generated password or key.",
    "To keep the generated values, undo that change. If it has added spec.profile, set spec.skipTemplates to false",
)
BUILD_DEPENDENCIES = Remedy(
    "build-dependencies",
    "A chart declares a subchart that is missing from its `charts` folder.",
    "Use a Flux HelmChart as the source. Or, to add the dependency",
    "helm dependency build",
    first="change to the chart's folder",
)
BY_NAME = {remedy.name: remedy for remedy in (ESCAPE_VARIABLE, SET_VARIABLE, BUILD_DEPENDENCIES)}

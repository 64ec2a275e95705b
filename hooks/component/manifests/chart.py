"""Generates the parts of the Helm chart that are not written by hand."""

from hooks.component.manifests.access import access_objects
from hooks.component.manifests.kinds import crds
from hooks.component.manifests.rbac import metacontroller_watch_rbac, narrow_rules, operator_rbac
from hooks.component.manifests.values import VALUES
from hooks.component.names import FLUX_API_VERSION, NAME, flux_decorator, operator_names
from hooks.component.sources import flux
from hooks.manifests.chart_templates import SHARED_FOLDER, role_rules, shared_chart_files
from hooks.manifests.chart_values_files import render_readme, render_schema, render_values
from hooks.manifests.controllers import decorator_controller
from hooks.manifests.yaml_writer import banner, render_manifest

CHART = f"helm/{NAME}"
FOLDERS = (f"{CHART}/generated", f"{CHART}/{SHARED_FOLDER}")
_BANNER = banner("hooks/component/manifests")
_README_INTRO = """# Helm chart of the Component operator

This chart installs the webhooks, the three CRDs, the RBAC objects and Metacontroller's controllers. A cluster can have
only one release of it. [Install the Component operator](../../docs/operate/install.md) describes all steps.

You must set two things: the image, which you build with `make image OPERATOR=component`, and how the webhooks
authenticate Metacontroller. A chart from a release already names its image.

```sh
helm install component-operator ./helm/component-operator --namespace component-system \\
  --set image.repository=registry.example/team/component-operator \\
  --set hookAuth.token.existingSecret=component-hook-token
```
"""
_README_NOTES = """## Good to know

- The chart generates no secrets. The same values always give the same manifests.
- A change of `options` replaces the Pods. [Settings](../../docs/reference/component-operator/settings.md) describes
  them.
- `helm uninstall` keeps the CRDs and the Secret `component-operator-random`.
"""


def generate_files() -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    names = operator_names()
    rules = role_rules(names, operator_rbac(names), metacontroller_watch_rbac(names)) | {"narrow": narrow_rules(names)}
    sources = {
        f"{FLUX_API_VERSION}/{kind.name}": decorator_controller(
            names._replace(base_url=""), flux_decorator(kind.plural)
        )
        for kind in flux.KINDS
    }
    return {
        f"{CHART}/generated/access.yaml": render_manifest(_BANNER, [{"items": access_objects()}]),
        f"{CHART}/generated/flux.yaml": render_manifest(_BANNER, [sources], "Each is installed if its kind is served."),
        **shared_chart_files(_BANNER, CHART, "component", names, crds(), rules, VALUES),
        f"{CHART}/values.yaml": render_values(_BANNER, VALUES),
        f"{CHART}/values.schema.json": render_schema(_BANNER, VALUES),
        f"{CHART}/README.md": render_readme(_BANNER, _README_INTRO, VALUES, _README_NOTES),
    }

"""The handwritten text of the chart's README, before and after its table of values. Used by `files`."""

README_HEAD = """# Helm chart of the Aruba Cloud operator

This chart installs the webhooks, the CRDs, the RBAC objects, and the CompositeControllers that make Metacontroller
call the webhooks. Install it only once per cluster. The CompositeControllers have fixed names, because the finalizers
on your objects contain these names. [Install in a cluster](../../docs/operate/install.md) describes all
steps.

You need Kubernetes 1.30 or later, and
[Metacontroller](https://metacontroller.github.io/metacontroller/) 4.17.2 or later. Two things have no default, so you
must set them: the image, which you build with `make image`, and how the webhooks authenticate their callers.
A chart from a release already names its image.

```sh
helm install aruba ./helm/aruba-cloud-operator --namespace aruba-system --create-namespace \\
  --set image.repository=registry.example/team/aruba-cloud-operator \\
  --set config.existingSecret=aruba-operator-secret \\
  --set hookAuth.token.existingSecret=aruba-hook-token
```
"""

README_TAIL = """## Good to know

- The chart generates no secrets. The same values always give the same manifests.
- `helm uninstall` keeps the CRDs, the objects and the cloud resources. Changes to the objects have no effect until the
  operator is installed again. To remove the operator permanently, first delete the objects. If you want to keep their
  cloud resources, remove their finalizers with `kubectl aruba finalizers --cloud --remove` instead.
- The running operator reads most settings again when they change. The exceptions are `rate-limit`, `body-limit`,
  `in-flight`, `log-level`, the number of replicas and `hookAuth.mode`. These are environment variables of the
  Deployment, so changing one of them replaces the Pods.
- The chart installs Metacontroller only with `metacontroller.enabled`. It never installs Vault.

## Values of the Go operator's chart

`crds`, `config`, `controller`, `kubernetesClusterDomain` and `serviceAccount` have the same names and the same meaning
as in the Go operator's chart. The chart rejects values that would mean something else here: the Go operator's image and
arguments, `metricsService.ports`, `config.auth.multi.setup: auto` and the bundled Vault. The error message says what to
set instead.
"""

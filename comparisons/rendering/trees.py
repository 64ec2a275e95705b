"""Sources for the comparison with `kubectl kustomize`. Each has its kustomization in the folder `app`."""

from __future__ import annotations

WEB = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: web
          image: web:1
          args: ["1e3", "no", "12:30", é]
          envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login}}]
---
apiVersion: v1
kind: Service
metadata: {name: front}
spec:
  ports: [{port: 80}]
"""
_PATCH = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 3}\n"


def _tree(fields: str) -> dict[str, str]:
    return {"app/web.yaml": WEB, "app/kustomization.yaml": f"resources: [web.yaml]\n{fields}\n"}


TREES = {
    "names": _tree("namespace: other\nnamePrefix: a-\nnameSuffix: -z") | {"app/unused.yaml": _PATCH},
    "labels": _tree("labels: [{pairs: {app: web}, includeSelectors: true}]\ncommonAnnotations: {level: '1'}"),
    "images and replicas": _tree("images: [{name: web, newName: new, newTag: '2'}]\nreplicas: [{name: web, count: 5}]"),
    "strategic merge": _tree("patches: [{path: patch.yaml}]") | {"app/patch.yaml": _PATCH},
    "json patch": _tree(
        "patches:\n- target: {kind: Service}\n  patch: |\n    - {op: add, path: /spec/ports/-, value: {port: 443}}"
    ),
    "replacements": _tree(
        "replacements:\n- source: {kind: Service}\n"
        "  targets: [{select: {kind: Deployment}, fieldPaths: [spec.template.spec.containers.0.args.0]}]"
    ),
    "config map generator": _tree(
        "configMapGenerator: [{name: settings, files: [key=a.txt, b.bin], literals: ['url=https://example.com']}]"
    )
    | {"app/a.txt": "one\r\ntwo\n\n", "app/b.bin": "\0{{"},
    "secret generator": _tree("secretGenerator: [{name: login, envs: [.env]}]") | {"app/.env": "USER=anna\n"},
    "components": _tree("components: [more]")
    | {"app/more/kustomization.yaml": "kind: Component\npatches: [{path: p.yaml}]", "app/more/p.yaml": _PATCH},
    "transformers": _tree("transformers: [prefix.yaml]")
    | {
        "app/prefix.yaml": "apiVersion: builtin\nkind: PrefixTransformer\nmetadata: {name: p}\n"
        "prefix: x-\nfieldSpecs: [{path: metadata/name}]"
    },
    "overlay": {
        "app/.component-config.yaml": "includedKustomizations: [../base]",
        "app/Kustomization": "resources: [../base]\nnamePrefix: prod-",
        "base/kustomization.yml": "resources: [web.yaml]",
        "base/web.yaml": WEB,
    },
}

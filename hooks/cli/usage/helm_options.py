"""The options of `helm upgrade --install` that `deploy` does not have. They are not shown in the help."""

from argparse import SUPPRESS, Action, ArgumentParser, Namespace
from types import MappingProxyType
from typing import NoReturn

_ALWAYS = ""
_IN_SPEC = "set {} in the Component or in the output of -o yaml. Later runs keep it"
_DOWNLOAD_FIRST = "download the chart with Helm and this option, and deploy the file"

EQUIVALENTS = MappingProxyType(
    {
        "-i --install --wait --wait=true --wait=watcher --wait=legacy --wait-for-jobs": _ALWAYS,
        "--wait=false --wait=hookOnly": "use --timeout 0s, which waits for nothing",
        "--atomic --rollback-on-failure": "use --auto-rollback, which is remembered for later runs",
        "--cleanup-on-fail": "use --auto-rollback. Otherwise the next upgrade prunes what a failed one has left",
        "--history-max": "use --history",
        "--dry-run --hide-secret --debug": "use --diff to preview the changes, or -o yaml to print the manifests",
        "--username --password --pass-credentials": "store the login in Helm, for the repository or the registry",
        "--ca-file": "store the file with the repository in Helm, or name it in the variable SSL_CERT_FILE",
        "--insecure-skip-tls-verify --cert-file --key-file --verify --keyring": _DOWNLOAD_FIRST,
        "--dependency-update": "let Helm update the chart's dependencies first",
        "--no-hooks": _IN_SPEC.format("spec.skipHooks"),
        "--skip-crds": _IN_SPEC.format("spec.skipCrds"),
        "--post-renderer --post-renderer-args": _IN_SPEC.format("spec.postBuild"),
        "--force --force-replace --server-side": _IN_SPEC.format("spec.updatePolicy"),
        "--force-conflicts": "leave it out. By default, the operator overrides other field managers",
        "--take-ownership": "leave it out. The operator adopts objects according to spec.adoptionPolicy",
        "--skip-schema-validation": "deploy the chart's folder, and list values.schema.json in its .helmignore",
        "-l --labels --description": "label or annotate the Component. Later runs keep that",
        "-g --generate-name --name-template": "pass the name as the first argument",
        "--replace": "leave it out. The operator repeats a failed installation",
        "--disable-openapi-validation --enable-dns --render-subchart-notes": "leave it out. It has no equivalent",
        "--kube-context": "use --context",
        "--kube-as-user --kube-as-group": "use --service-account",
        "--kube-apiserver --kube-token --kube-ca-file --kube-tls-server-name": "use --kubeconfig",
        "--kube-insecure-skip-tls-verify": "use --kubeconfig",
        "--registry-config": "set the variable HELM_REGISTRY_CONFIG",
        "--repository-config": "set the variable HELM_REPOSITORY_CONFIG",
        "--repository-cache --content-cache --burst-limit --qps --color --colour": "leave it out. It is not needed",
    }
)
"""What to do instead of each option. One that asks for what `deploy` always does is accepted."""


class _NameEquivalent(Action):
    """Ends the command. The option's value is not printed, because it may be a password."""

    def __call__(
        self, parser: ArgumentParser, _args: Namespace, _value: object, option_string: str | None = None
    ) -> NoReturn:
        parser.exit(2, f"deploy: {option_string} is an option of Helm that deploy does not have: {self.const}\n")


def add_helm_options(parser: ArgumentParser) -> None:
    for options, equivalent in EQUIVALENTS.items():
        if equivalent == _ALWAYS:
            parser.add_argument(*options.split(), action="store_true", default=SUPPRESS, help=SUPPRESS)
        else:
            parser.add_argument(
                *options.split(), action=_NameEquivalent, nargs="?", const=equivalent, default=SUPPRESS, help=SUPPRESS
            )

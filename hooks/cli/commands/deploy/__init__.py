"""`deploy`: turns a chart, a kustomization or plain files into a source and a Component, and applies them.

It downloads a chart (`hooks.cli.charts`), builds the objects (`hooks.cli.bundles`, or `git`), compares them with the
last run (`earlier_values`, `rejected_values` and `data_guard`), applies them, and waits for the result (`result`).
"""

import json
import sys
from argparse import Namespace
from collections.abc import Callable, Mapping
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import NamedTuple

from hooks.cli.bundles import history
from hooks.cli.bundles.apply import LiveDeployment, apply_bundle, create_namespace, preview_bundle, read_live
from hooks.cli.bundles.bundle import Bundle, PackedFiles, build_bundle
from hooks.cli.bundles.profile import adapt_to_profile
from hooks.cli.bundles.secret_scan import find_password_values, find_secrets, has_private_key, without_examples
from hooks.cli.bundles.variables import describe_unsubstituted
from hooks.cli.bundles.writes import DeployError, get_named
from hooks.cli.charts.pull import pull_chart
from hooks.cli.charts.remote import find_remote_chart
from hooks.cli.charts.values import find_integer_keys, merge_values
from hooks.cli.commands.deploy.charts import describe_chart
from hooks.cli.commands.deploy.earlier_values import find_dropped, reuses_values, with_earlier_values
from hooks.cli.commands.deploy.git import build_git_bundle, is_git
from hooks.cli.connection.cluster import CommandClient, with_cluster
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.connection.permissions import read_team_permissions
from hooks.cli.installation.operators import check_installed
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_message, print_stderr, report_failure
from hooks.cli.output.yaml_output import as_yaml
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.text import list_first
from hooks.common.times import format_duration
from hooks.component.model.resources import COMPONENT
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import Worker
from hooks.component.render.process import WorkerProcess
from hooks.component.sources.secret_files import secret_name


class DeployInputs(NamedTuple):
    bundle: Bundle
    secrets: Mapping[str, str]
    """What each file with a secret contains, by its path."""


def uses_cluster(args: Namespace) -> bool:
    return not args.output or reuses_values(args)


def run(args: Namespace) -> int:
    """Returns 0 if the Component is Ready, 1 if it fails, 2 if the input is wrong, and 3 after the timeout."""
    if problem := check_installed("component"):
        return report_failure("deploy", problem)
    try:
        inputs = _read_inputs(args)
    except (BadInput, InvalidFileError) as error:
        return report_failure("deploy", *error.args)
    except CommandError as error:
        return report_failure("deploy", error.message)
    except KeyboardInterrupt:
        return report_failure("deploy", "interrupted. Nothing was applied", code=130)
    if not uses_cluster(args):
        _print_manifests(inputs, args.namespace)
        return 0
    try:
        if reuses_values(args):
            from hooks.cli.commands.deploy import rejected_values  # noqa: PLC0415 - slow to import

            if code := rejected_values.ask_about_rejected_values(inputs.bundle, args):
                return code
        return with_cluster("deploy", args, partial(deploy_inputs, inputs, args))
    except KeyboardInterrupt:
        return report_failure(
            "deploy",
            "interrupted. The operator continues with what was applied; run the command again to follow it",
            code=130,
        )


def _read_inputs(args: Namespace) -> DeployInputs:
    """Reads or downloads the files. Raises `BadInput`, `InvalidFileError` or `CommandError`."""
    from hooks.cli.bundles.packing import pack_chart_archive, pack_files  # noqa: PLC0415 - it needs the extra

    values = merge_values(
        args.values,
        args.set,
        args.set_string,
        args.set_file,
        set_json_args=args.set_json,
        set_literal_args=args.set_literal,
    )
    fields = _spec_fields(args)
    integer_keys = tuple(find_integer_keys(args.set))
    if has_private_key(json.dumps(values, default=str)):
        _print_stderr(
            "warning: the values contain a private key, which all readers of the Component can see: use spec.valuesFrom"
        )
    if is_git(args):
        return DeployInputs(build_git_bundle(args, values, fields)._replace(integer_keys=integer_keys), {})
    if chart := find_remote_chart(args):
        source = pack_chart_archive(pull_chart(chart), str(chart))
        source = source._replace(kind=describe_chart(source.files))
    else:
        source = pack_files(Path(args.source), args.templates, [Path(name) for name in args.values])
    _print_stderr(*(f"note: {note}" for note in source.notes))
    _warn_of_other_namespaces(source, args.namespace)
    is_published = bool(chart) or Path(args.source).is_file()
    scanned = without_examples(source.files) if is_published else source.files
    secrets = find_secrets(scanned, templates=not source.literal)
    if not chart:  # the default passwords of a published chart are public
        secrets = dict(find_password_values(scanned)) | secrets
    bundle = build_bundle(args.name, source, values, fields, () if args.no_secret_files else secrets)
    return DeployInputs(bundle._replace(integer_keys=integer_keys), secrets)


def _warn_of_other_namespaces(source: PackedFiles, namespace: str | None) -> None:
    """kubectl would refuse such objects, so its users expect -n to apply to all of them."""
    named = {str(name) for obj in source.objects if (name := dig(obj, "metadata", "namespace"))}
    if namespace and (others := sorted(named - {namespace})):
        _print_stderr(
            f"warning: the manifests put objects into the namespace {list_first(others)}. -n {namespace} applies only "
            "to the Component and to objects without a namespace"
        )


def _print_manifests(inputs: DeployInputs, namespace: str | None) -> None:
    """Prints the objects without the history that a new Component gets, because that would change an existing one."""
    bundle, requested = inputs.bundle, inputs.bundle.component.get("rollback")
    _report_secrets(inputs.secrets, bundle)
    if secret := bundle.secret(namespace):
        _print_stderr("warning: the output contains this Secret unencrypted: apply it, but do not commit it")
    rollback = requested and history.choose_rollback(requested, None, has_profile="profile" in bundle.component)
    spec = adapt_to_profile(history.with_rollback(bundle.component, rollback), bundle.files)
    objects = bundle._replace(component=spec).objects(namespace)
    sys.stdout.buffer.write(as_yaml([*filter(None, [secret]), *objects]).encode())


async def deploy_inputs(
    inputs: DeployInputs, args: Namespace, cluster: CommandClient, new_worker: Callable[[], Worker] = WorkerProcess
) -> int:
    """Applies the bundle and waits for the Component, or only prints the plan or the manifests."""
    bundle, namespace = inputs.bundle, args.namespace or cluster.namespace
    try:
        if args.output:
            bundle = with_earlier_values(bundle, await get_named(cluster, COMPONENT, namespace, bundle.name))
            _print_manifests(inputs._replace(bundle=bundle), args.namespace)
            return 0
        print_message(f"Component {namespace}/{bundle.name} at {cluster.server}: {bundle.summary}")
        args.permissions = await read_team_permissions(cluster, namespace)
        _report_secrets(inputs.secrets, bundle)
        live = await read_live(bundle, namespace, cluster, args.templates is not None, _print_stderr)
        if reuses_values(args):
            from hooks.cli.commands.deploy import rejected_values  # noqa: PLC0415 - slow to import

            await rejected_values.warn_of_rejected_values(bundle, live.component, args, cluster)
        bundle = _choose_values(bundle, live.component, args)
        if live.component is None and (note := describe_unsubstituted(bundle.files, bundle.component)):
            _print_stderr(f"note: {note}")
        desired = preview_bundle(bundle, live)
        if args.diff:
            return await _print_plan(desired, args, cluster)
        component = await _apply(bundle, live, args, cluster, new_worker)
        if args.timeout == timedelta(0):
            return 0
        # The operator is already at work while this import runs.
        from hooks.cli.commands.deploy.result import follow_component  # noqa: PLC0415 - slow to import

        return await follow_component(bundle, component, args, cluster, is_new=live.component is None)
    except DeployError as error:
        return report_failure("deploy", for_cluster(error.message, args), code=1)
    except BadInput as error:
        return report_failure("deploy", *error.args)


def _choose_values(bundle: Bundle, live: Raw | None, args: Namespace) -> Bundle:
    if reuses_values(args):
        return with_earlier_values(bundle, live)
    if dropped := find_dropped(bundle, live):
        _print_stderr(f"note: these values were set in the last run, but not in this run: {list_first(dropped)}")
    if args.reset_values and dig(live, "spec", "valuesFrom"):
        _print_stderr("note: the values in the Component's spec.valuesFrom still apply")
    return bundle


async def _apply(
    bundle: Bundle, live: LiveDeployment, args: Namespace, cluster: CommandClient, new_worker: Callable[[], Worker]
) -> Raw:
    """--reuse-values is checked too: Helm would also keep the defaults of the earlier chart, and so their objects."""
    reuses = reuses_values(args)
    if live.component and not args.delete_data and (reuses or find_dropped(bundle, live.component)):
        from hooks.cli.commands.deploy.data_guard import check_data  # noqa: PLC0415 - slow to import

        await check_data(bundle, live, cluster, new_worker, drops_values=not reuses)
    if args.create_namespace and not (live.component or live.source):
        await create_namespace(live.namespace, cluster)
    return await apply_bundle(bundle, live, cluster, _print_stderr)


async def _print_plan(objects: list[Raw], args: Namespace, cluster: CommandClient) -> int:
    """Returns 0 if the Component would become Ready, else 1."""
    from hooks.cli.previews import cloud, components, manifests, output  # noqa: PLC0415 - slow to import

    options = Namespace(**vars(args), files=None, config_dir=None, secret_dir=None, download_charts=False)
    documents = [(args.name, item) for item in objects]
    try:
        report, rendered, _ = await components.plan_components(cluster, documents, [], options)
    except manifests.CannotPlan as error:
        return report_failure("deploy", *error.args, code=1)
    reports = {"aruba": await cloud.check_rendered(rendered, options, cluster)} if rendered else {}
    reports["component"] = report
    print(output.render(reports, args))
    print_message("Nothing was applied. To apply it, run the command without --diff")
    return output.exit_code(list(reports.values()), detailed=False)


def _report_secrets(secrets: Mapping[str, str], bundle: Bundle) -> None:
    """Names each file with a secret, and says where it is stored."""
    if bundle.secret_files:
        _print_stderr(f"note: stored in the Secret {secret_name(bundle.name)}: {', '.join(secrets)}")
    elif secrets:
        ignore_file = ".helmignore" if "Chart.yaml" in bundle.files else ".component-ignore"
        _print_stderr(
            *(f"warning: {path} {finding}" for path, finding in secrets.items()),
            "warning: all readers of the Blueprint can read these files. Omit --no-secret-files to store them in a "
            f"Secret, encrypt them with SOPS, or list those that are not needed in {ignore_file}",
        )


def _spec_fields(args: Namespace) -> Raw:
    timeout = args.ready_within and format_duration(args.ready_within)
    rollback = history.requested_rollback(args)
    post_build = {"substitute": dict(args.substitute)} if args.substitute else None
    return {
        "profile": args.profile,
        "serviceAccountName": args.service_account,
        "rollback": rollback,
        "timeout": timeout,
        "postBuild": post_build,
        "bundledHealthChecks": args.health_checks,
    }


def _print_stderr(*lines: Message | str) -> None:
    print_stderr("deploy", *lines)

"""`install`: takes a cluster to working operators, or upgrades them. The result is ordinary Helm releases.

Start with `installer`, which has the steps in order. `hooks.cli.installation.releases` decides the chart values, finds
what the cluster has, and manages the Helm releases.

Because the releases are ordinary ones, users can continue with Helm at any time.
"""

import os
import sys
from argparse import Namespace
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from importlib.util import find_spec

from hooks.cli.charts.values import merge_values
from hooks.cli.commands import doctor
from hooks.cli.commands.install.api_key import read_offered_key
from hooks.cli.commands.install.stopped import StopsObjectsError
from hooks.cli.connection.cluster import CommandClient, cluster_access, with_cluster
from hooks.cli.connection.cluster_flags import with_cluster_flags
from hooks.cli.inspection import teams
from hooks.cli.inspection.finding import Finding
from hooks.cli.installation.operators import CHARTS, OperatorChart
from hooks.cli.installation.releases.values import Choices, choose_values, split_choices
from hooks.cli.machine.package import install_command
from hooks.cli.objects.arguments import report_errors
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_message, print_stderr, report_failure
from hooks.cli.usage.options import BOTH
from hooks.common.advice import Message
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.text import capitalize


def uses_cluster(args: Namespace) -> bool:
    return not args.export


def run(args: Namespace) -> int:
    """Returns 0 if the operators work, 1 if a step or a check failed, 2 for invalid input, and 130 after Ctrl-C."""
    chart = CHARTS.get(args.operator)
    if args.restrict_to and chart and not chart.has_team_accounts:
        return report_failure("install", "--restrict-to applies only to Components: remove it, or change --operator")
    if args.databases_in and chart and not chart.has_kind_groups:
        return report_failure(
            "install", "--databases-in applies only to the Aruba operator: remove it, or change --operator"
        )
    try:
        values = merge_values(args.values, args.set, args.set_string, args.set_file)
        choices = Choices(
            values,
            args.registry,
            tuple(args.restrict_to),
            tuple(args.databases_in),
            args.strict,
            args.confirm_deletion,
            args.image_tag or "",
        )
        return run_with_helm("install", args, lambda: (_export if args.export else _install)(args, choices))
    except InvalidFileError as error:
        return report_failure("install", *error.args)


def run_with_helm(command: str, args: Namespace, action: Callable[[], int]) -> int:
    """Runs a command that needs Helm's library, and turns its errors into a message and an exit code."""
    if find_spec("helm_python") is None:
        return report_failure(
            command, f"this needs Helm's library. To install it, run `{install_command('component')}`"
        )

    return report_errors(command, action, args)


def requested_charts(args: Namespace) -> tuple[OperatorChart, ...]:
    return tuple(chart for name, chart in CHARTS.items() if args.operator in (name, BOTH))


def _install(args: Namespace, choices: Choices) -> int:
    from hooks.cli.commands.install.installer import Installer, Request  # noqa: PLC0415
    from hooks.cli.installation.releases.helm import Helm  # noqa: PLC0415 - it needs the extra

    needs_key = not args.dry_run and any(chart.has_api_key for chart in requested_charts(args) or CHARTS.values())
    key = read_offered_key(args.client_id_file, args.client_secret_file, os.environ) if needs_key else None
    timeout = args.timeout.total_seconds()
    request = Request(
        requested_charts(args), choices, args.namespace or "", key, timeout, args.force_conflicts, args.dry_run
    )

    async def install(cluster: CommandClient) -> int:
        try:
            targets = await Installer(cluster, Helm(cluster_access(args)), request, print_message).run()
        except StopsObjectsError as error:
            print_stderr("install", str(error))
            for line in error.format_list(partial(with_cluster_flags, args=args), lists_all=args.dry_run):
                print(line, file=sys.stderr)
            return 1
        if args.dry_run:
            print_message("No check has failed. Nothing was changed.")
            return 0
        charts = [target.installation.chart for target in targets]
        print_message("Checking the installation")
        findings = await doctor.check_operators(cluster, [name for name, chart in CHARTS.items() if chart in charts])
        findings = [doctor.for_selected_cluster(finding, args) for finding in findings]
        if not doctor.print_problems([finding for finding in findings if finding.topic != teams.TOPIC]):
            raise CommandError("a check failed. Apply the fix that it names, and run the command again")
        for chart in charts:
            print_message(f"The {chart.title} is ready.")
        for message in _as_sentences(dict.fromkeys(finding for finding in findings if finding.topic == teams.TOPIC)):
            print_message(message)
        return 0

    return with_cluster("install", args, install)


def _export(args: Namespace, choices: Choices) -> int:
    from hooks.cli.commands.install.installer import check_image  # noqa: PLC0415 - it needs the extra
    from hooks.cli.commands.install.manifests import export_manifests  # noqa: PLC0415

    charts = requested_charts(args) or tuple(CHARTS.values())
    chosen = [
        (chart, args.namespace or chart.namespace, choose_values(chart, {}, own, installed=False))
        for chart, own in zip(charts, split_choices(choices, charts), strict=True)
    ]
    for chart, _, values in chosen:
        check_image(chart, values)
    text, findings = export_manifests(chosen, choices.restrict_to, choices.databases_in)
    print_stderr("install", *_as_sentences(findings))
    sys.stdout.write(text)
    return 0


def _as_sentences(findings: Iterable[Finding]) -> Iterator[Message]:
    for message in (finding.message for finding in findings):
        yield message.with_cause(capitalize(message.cause) + "." * (not message.cause.endswith(".")))

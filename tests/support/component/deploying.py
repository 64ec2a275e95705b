"""Runs the part of `deploy` that uses the cluster, for the Component default/app."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from hooks.cli.bundles.bundle import PackedFiles, build_bundle
from hooks.cli.bundles.secret_scan import find_secrets
from hooks.cli.charts.values import find_integer_keys, merge_values
from hooks.cli.commands import deploy as command
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.usage import usage_of
from tests.support.component.user import User
from tests.support.rendering import InProcessWorker


def packed_manifests(*texts: str) -> PackedFiles:
    return PackedFiles("files", {f"{number}.yaml": text.encode() for number, text in enumerate(texts)}, literal=True)


async def deploy(user: User, packed: PackedFiles, *words: str) -> int:
    """Runs `deploy app` with these files and further command-line words, and returns the exit code."""
    args = parse_arguments(".", *words)
    found = find_secrets(packed.files, templates=True)
    values, fields = merge_values([], args.set, [], []), command._spec_fields(args)
    bundle = build_bundle("app", packed, values, fields, () if args.no_secret_files else found)
    inputs = command.DeployInputs(bundle._replace(integer_keys=tuple(find_integer_keys(args.set))), found)
    return await command.deploy_inputs(inputs, args, CommandClient(user.client, user.clock), InProcessWorker)


async def deploy_git(user: User, url: str, *words: str) -> int:
    args = parse_arguments(url, *words)
    return await command.deploy_inputs(command._read_inputs(args), args, CommandClient(user.client, user.clock))


def parse_arguments(*words: str) -> Namespace:
    parser = ArgumentParser()
    usage_of("deploy").add_arguments(parser)
    parser.set_defaults(program="kubectl component")
    return parser.parse_args(["app", "-n", "default", *words])

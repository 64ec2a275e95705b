"""`confirm`: shows what waits for a person's consent and what would be lost, asks, and writes the annotation for it.

`review` finds what an object waits for, and `cloud` and `component` find the data. The consent is recorded with that
list, and the operators delete nothing else under it (`hooks.common.kube_types.confirmed_data`). After the answer, the
command reviews the object again, and writes nothing if the result differs from what it has shown.
"""

import sys
from argparse import Namespace
from collections.abc import Sequence
from functools import partial

from hooks.cli.commands.confirm.delay import may_ask_soon, wait_for_questions
from hooks.cli.commands.confirm.output import print_answer, print_review, print_reviews_as_json, print_waiting
from hooks.cli.commands.confirm.review import Review, review_object
from hooks.cli.objects.arguments import describe_scope, report_errors, run_with_objects
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.consents import is_waiting
from hooks.cli.objects.lookup import find_named_objects, list_installed
from hooks.cli.objects.object_client import FIELD_MANAGER, CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_message
from hooks.common.kube_types.objects import Raw


def run(args: Namespace) -> int:
    """Returns 0 after a list, a dry run or an answer, and 1 if nothing was confirmed or kept."""
    has_answer = args.yes or args.keep or args.dry_run
    has_terminal = bool(sys.stdin and sys.stdin.isatty())
    can_ask = has_terminal and args.output == "text"
    if can_ask and (args.names or args.all) and not has_answer:
        return report_errors("confirm", partial(_run_with_question, args))
    return run_with_objects("confirm", args, confirm_objects)


async def confirm_objects(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    """Runs the command without asking."""
    if not (args.names or args.all):
        return await _list_waiting(objects, namespace, args)
    reviews = await _review_and_print(objects, namespace, args)
    answer = None
    try:
        if args.yes or args.keep:
            await _answer(objects, reviews, keep=args.keep)
            answer = "kept" if args.keep else "confirmed"
        elif not args.dry_run:
            cause = "-o json asks no question" if args.output == "json" else "there is no terminal to ask on"
            raise CommandError(f"nothing was confirmed, because {cause}. To confirm, add --yes")
    finally:  # a script gets the list also if the answer is refused
        if args.output == "json":
            print_reviews_as_json(reviews, answer)
    if answer and args.output == "text":
        print_answer(reviews, keep=args.keep)
    return 0


def _run_with_question(args: Namespace) -> int:
    """Asks outside the event loop, in which Ctrl-C would not end the wait for an answer."""
    reviews: list[Review] = []

    async def show(objects: ObjectClient, namespace: str, _: Namespace) -> int:
        reviews.extend(await _review_and_print(objects, namespace, args))
        return 0

    if code := run_with_objects("confirm", args, show):
        return code
    can_keep = all(review.keeping for review in reviews)
    choices = "yes to confirm, or keep to keep the data" if can_keep else "yes to confirm"
    print(f"Type {choices}: ", end="", file=sys.stderr, flush=True)
    answer = sys.stdin.readline().strip().lower()
    if answer not in ("yes", "keep"):
        raise CommandError("nothing was confirmed")

    async def record(objects: ObjectClient, *_: object) -> int:
        await _answer(objects, reviews, keep=answer == "keep")
        print_answer(reviews, keep=answer == "keep")
        return 0

    return run_with_objects("confirm", args, record)


async def _list_waiting(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    listing = await list_installed(CachedReader(objects), namespace)
    waiting = [obj for obj in listing.by_key.values() if is_waiting(obj)]
    print_waiting(waiting, args)
    if listing.incomplete:
        hint = "" if namespace else ". To list one Namespace, pass -n instead of -A"
        raise CommandError(f"the list may be incomplete: {listing.problems[0]}{hint}")
    if not waiting and args.output == "text":
        print_message(f"Nothing waits for a confirmation {describe_scope(namespace)}.")
    return 0


async def _review_and_print(objects: ObjectClient, namespace: str, args: Namespace) -> list[Review]:
    reader = CachedReader(objects)
    selected = await _find_objects(reader, namespace, args)
    if undecided := [obj for obj in selected if may_ask_soon(obj)]:
        await wait_for_questions(objects, undecided)
        reader = CachedReader(objects)
        selected = await _find_objects(reader, namespace, args)
    if args.all:
        selected = [obj for obj in selected if is_waiting(obj)]
    if not selected:
        raise CommandError(f"nothing waits for a confirmation {describe_scope(namespace)}")
    reviews = [await review_object(reader, obj) for obj in selected]
    if args.output == "text":
        for review in reviews:
            print_review(review, args)
    return reviews


async def _find_objects(reader: CachedReader, namespace: str, args: Namespace) -> list[ObjectView]:
    if not args.all:
        return await find_named_objects(reader, namespace, args, unique=True)
    listing = await list_installed(reader, namespace)
    if listing.incomplete:
        raise CommandError(f"cannot find all that is waiting: {listing.problems[0]}")
    return list(listing.by_key.values())


async def _answer(objects: ObjectClient, reviews: Sequence[Review], *, keep: bool) -> None:
    """Writes the annotations of all objects, after it has checked that each still waits for the same thing."""
    reader = CachedReader(objects)
    for review in reviews:
        key = review.waiting.key
        if keep and not review.keeping:
            raise CommandError(f"nothing was changed, because {key} waits for no deletion whose data can be kept")
        if review.losses.obstacles and not keep:
            obstacles = review.losses.obstacles
            raise CommandError(f"nothing was confirmed, because {obstacles.cause}", *obstacles.advice)
        live = await objects.get(key)
        if live is None or not review.is_same(await review_object(reader, live)):
            raise CommandError(f"nothing was changed, because {key} has changed meanwhile. Run the command again")
    changes = [change for review in reviews for change in (review.keeping if keep else review.consents)]
    for change in changes[1:]:  # the first write is its own check
        await objects.check_access(change.target, change.patch)
    for change in changes:
        await objects.patch(change.target, partial(_constant, change.patch), FIELD_MANAGER)


def _constant(patch: Raw, _live: ObjectView) -> Raw:
    return patch

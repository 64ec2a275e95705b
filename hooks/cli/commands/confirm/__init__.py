"""`confirm`: shows what waits for a person's consent and what would be lost, asks, and writes the annotation for it.

`review` finds what an object waits for, and `release` does that for the gate of a Component. `cloud` and `component`
find the data. The consent is recorded with that list, and the operators delete nothing else under it
(`hooks.common.kube_types.confirmed_data`). After the answer, the command reviews the object again, and writes nothing
if the result differs from what it has shown.
"""

import sys
from argparse import Namespace
from collections.abc import Sequence
from datetime import datetime
from functools import partial

from hooks.aruba.model.remedies import REVOKE_ACCESS
from hooks.cli.commands.confirm.delay import may_ask_soon, wait_for_questions
from hooks.cli.commands.confirm.output import print_answer, print_review, print_reviews_as_json, print_waiting
from hooks.cli.commands.confirm.release import approve, has_gated_release, is_held_by_other, review_release
from hooks.cli.commands.confirm.review import Answer, Change, Review, advised_consents, annotation_patch, review_object
from hooks.cli.connection.user_name import read_user_name
from hooks.cli.objects.arguments import describe_scope, report_errors, run_with_objects
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.consents import is_waiting, waits_for_approval
from hooks.cli.objects.inventory import local_entries
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.lookup import find_named_objects, list_installed
from hooks.cli.objects.object_client import FIELD_MANAGER, CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_message
from hooks.common.advice import Subject
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import if_readable
from hooks.component.model.names import APPROVE
from hooks.component.model.remedies import PASS_OTHER_RELEASE, PASS_WINDOW


def run(args: Namespace) -> int:
    """Returns 0 after a list, a dry run or an answer, and 1 if nothing was confirmed or kept."""
    has_answer = _given_answer(args) or args.dry_run
    has_terminal = bool(sys.stdin and sys.stdin.isatty())
    can_ask = has_terminal and args.output == "text"
    if can_ask and (args.names or args.all) and not has_answer:
        return report_errors("confirm", partial(_run_with_question, args))
    return run_with_objects("confirm", args, confirm_objects)


def _given_answer(args: Namespace) -> Answer | None:
    if args.keep:
        return Answer.KEEP
    return _with_urgency(Answer.YES, args) if args.yes else None


def _with_urgency(answer: Answer, args: Namespace) -> Answer:
    """`--now` does not skip the question, because messages advise it without showing the plan and the data."""
    return Answer.NOW if args.now and answer is Answer.YES else answer


async def confirm_objects(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    """Runs the command without asking."""
    if not (args.names or args.all):
        return await _list_waiting(objects, namespace, args)
    reviews = await _review_and_print(objects, namespace, args)
    answer, result = _given_answer(args), None
    try:
        if answer:
            await _answer(objects, reviews, answer)
            result = "kept" if answer is Answer.KEEP else "confirmed"
        elif not args.dry_run:
            cause = "-o json asks no question" if args.output == "json" else "there is no terminal to ask on"
            raise CommandError(f"nothing was confirmed, because {cause}. To confirm, add --yes")
    finally:  # a script gets the list also if the answer is refused
        if args.output == "json":
            print_reviews_as_json(reviews, result)
    if answer and args.output == "text":
        print_answer(reviews, answer, args)
    return 0


async def confirm_question(objects: ObjectClient, obj: ObjectView, args: Namespace) -> None:
    """Answers the question of one object with yes, for another command. It never approves a release."""
    review = await review_object(CachedReader(objects), obj)
    print_review(review, args)
    await _answer(objects, [review], Answer.YES)
    print_answer([review], Answer.YES, args)


def _run_with_question(args: Namespace) -> int:
    """Asks outside the event loop, in which Ctrl-C would not end the wait for an answer."""
    reviews: list[Review] = []

    async def show(objects: ObjectClient, namespace: str, _: Namespace) -> int:
        reviews.extend(await _review_and_print(objects, namespace, args))
        return 0

    if code := run_with_objects("confirm", args, show):
        return code
    print(f"Type {_list_choices(reviews, args)}: ", end="", file=sys.stderr, flush=True)
    typed = sys.stdin.readline().strip().lower()
    if typed not in tuple(Answer):
        raise CommandError("nothing was confirmed")
    answer = _with_urgency(Answer(typed), args)

    async def record(objects: ObjectClient, *_: object) -> int:
        await _answer(objects, reviews, answer)
        print_answer(reviews, answer, args)
        return 0

    return run_with_objects("confirm", args, record)


def _list_choices(reviews: Sequence[Review], args: Namespace) -> str:
    if args.now and all(review.release for review in reviews):
        return "yes to release it at once"
    if all(review.keeping for review in reviews):
        return "yes to confirm, or keep to keep the data"
    if all(review.release and is_held_by_other(review.waiting) for review in reviews):
        return "now to release it at once"
    if not all(review.release and review.release.waits_for_window for review in reviews):
        return "yes to confirm"
    if all(waits_for_approval(review.waiting) for review in reviews):
        return "yes to approve it for its next window, or now to release it at once"
    return "now to release it at once"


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
    else:
        selected = [asking for obj in selected for asking in await _find_asking(reader, obj) or [obj]]
    if not selected:
        raise CommandError(f"nothing waits for a confirmation {describe_scope(namespace)}")
    reviews = [await _review_with_plan(reader, obj, args) for obj in selected]
    if args.output == "text":
        for review in reviews:
            print_review(review, args)
    return reviews


async def _find_asking(reader: CachedReader, obj: ObjectView, path: Sequence[Key] = ()) -> list[ObjectView]:
    """Returns the adopted rules and grants that ask for a Component or its children. Its own questions come first."""
    if any(advice.name == REVOKE_ACCESS.name for advice in obj.message.advice):
        return [obj]
    if not is_component(obj.key) or is_waiting(obj) or has_gated_release(obj):
        return []
    asking = []
    for key, entry in local_entries(obj):
        may_ask = is_component(key) or reader.objects.catalog.get(key.kind)
        inner = await if_readable(reader.get_view(key)) if may_ask and entry.started and not entry.ready else None
        if inner and inner.key not in path:
            asking += await _find_asking(reader, inner, (*path, obj.key))
    return asking


async def _review_with_plan(reader: CachedReader, obj: ObjectView, args: Namespace) -> Review:
    if not await _is_about_release(reader, obj, args):
        return await review_object(reader, obj)
    from hooks.cli.commands.confirm.release_plan import plan_release  # noqa: PLC0415 - it imports the Component operator

    review = await review_release(reader, obj)
    assert review.release is not None
    reports = await plan_release(reader.objects.cluster, obj, review.release.consent, args)
    return review._replace(release=review.release._replace(reports=reports))


async def _is_about_release(reader: CachedReader, obj: ObjectView, args: Namespace) -> bool:
    """If the Component has another question too, the approval comes first for those who may give it.

    A fix must not wait until somebody has decided about data.
    """
    if not has_gated_release(obj) or args.now or not advised_consents(obj):
        return has_gated_release(obj)
    if args.keep or not waits_for_approval(obj):
        return False
    try:
        await reader.objects.check_access(obj, annotation_patch({APPROVE: "probe"}))
    except CommandError:
        return False
    return True


async def _find_objects(reader: CachedReader, namespace: str, args: Namespace) -> list[ObjectView]:
    if not args.all:
        return await find_named_objects(reader, namespace, args, unique=True)
    listing = await list_installed(reader, namespace)
    if listing.incomplete:
        raise CommandError(f"cannot find all that is waiting: {listing.problems[0]}")
    return list(listing.by_key.values())


async def _answer(objects: ObjectClient, reviews: Sequence[Review], answer: Answer) -> None:
    """Writes the annotations of all objects, after it has checked that each still waits for the same thing."""
    reader = CachedReader(objects)
    for review in reviews:
        _check_answer(review, answer)
        key = review.waiting.key
        live, review_again = await objects.get(key), review_release if review.release else review_object
        if live is None or not review.is_same(await review_again(reader, live)):
            raise CommandError(f"nothing was changed, because {key} has changed meanwhile. Run the command again")
    now = objects.cluster.clock.now()
    user = await read_user_name(objects.cluster) if any(review.release for review in reviews) else None
    changes = [change for review in reviews for change in _changes_for(review, answer, now, user)]
    for change in changes[1:]:  # the first write is its own check
        await objects.check_access(change.target, change.patch)
    for change in changes:
        await objects.patch(change.target, partial(_constant, change.patch), FIELD_MANAGER)


def _check_answer(review: Review, answer: Answer) -> None:
    key, obstacles = review.waiting.key, review.losses.obstacles
    if answer is Answer.KEEP and not review.keeping:
        raise CommandError(f"nothing was changed, because {key} waits for no deletion whose data can be kept")
    if answer is Answer.NOW and not review.release:
        raise CommandError(f"nothing was changed, because {key} has no waiting release. To confirm this, remove --now")
    if answer is Answer.YES and review.release and is_held_by_other(review.waiting):
        cause = f"nothing was changed, because the release of {key} only waits for that of another Component"
        raise CommandError(cause, PASS_OTHER_RELEASE.advise(Subject(key)))
    if answer is Answer.YES and review.release and not waits_for_approval(review.waiting):
        cause = f"nothing was changed, because the release of {key} only waits for its window"
        raise CommandError(cause, PASS_WINDOW.advise(Subject(key)))
    if obstacles and answer is not Answer.KEEP:
        raise CommandError(f"nothing was confirmed, because {obstacles.cause}", *obstacles.advice)


def _changes_for(review: Review, answer: Answer, now: datetime, user: str | None) -> Sequence[Change]:
    if review.release:
        return [approve(review.waiting, review.release, answer, now, user)]
    return review.keeping if answer is Answer.KEEP else review.consents


def _constant(patch: Raw, _live: ObjectView) -> Raw:
    return patch

"""Prints what waits for a consent, as text or as JSON."""

import json
from argparse import Namespace
from collections.abc import Iterator, Sequence

from hooks.cli.commands.confirm.losses import Listed
from hooks.cli.commands.confirm.release import has_gated_release
from hooks.cli.commands.confirm.review import Answer, ReleaseReview, Review, advised_consents
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.consents import consent_annotations, keeping_annotations
from hooks.cli.objects.keys import advise_command
from hooks.cli.objects.views import ObjectView, format_state
from hooks.cli.output.formatting import print_message, wrap_message
from hooks.cli.previews.output import as_json, render
from hooks.common.advice import Advice, Message, Subject
from hooks.common.advice.remedies import CONFIRM
from hooks.common.kube_types.confirmed_data import Identity
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import one_line
from hooks.component.model.remedies import KEEP_OBJECTS, PASS_WINDOW


def print_waiting(waiting: Sequence[ObjectView], args: Namespace) -> None:
    if args.output == "json":
        _print_json([_waiting_as_json(obj) for obj in waiting], None)
        return
    for obj in waiting:
        message = Message(obj.message.cause, (advise_command(obj.key, CONFIRM),))
        print(format_state(obj), *wrap_message(for_cluster(message, args)), sep="\n")


def print_review(review: Review, args: Namespace) -> None:
    if review.release:
        _print_release(review, review.release, args)
        return
    obj, obstacles = review.waiting, review.losses.obstacles
    lines = [format_state(obj), *wrap_message(obj.message.cause), *_describe_losses(review)]
    if obstacles:
        cause = f"You cannot confirm this yet, because {obstacles.cause}"
        lines += wrap_message(for_cluster(obstacles.with_cause(cause), args))
    for advice in obj.message.advice:
        if consent_annotations(advice):
            lines += () if obstacles else wrap_message(_describe_consent(advice, review))
        elif advice.name not in (CONFIRM.name, KEEP_OBJECTS.name) and not keeping_annotations([advice]):
            lines += wrap_message(for_cluster(Message("", (advice,)), args))
    if review.keeping and not obj.deleting:
        text = "If the manifests were removed by mistake, do not answer, but restore them."
        if has_gated_release(obj):
            text += " If the waiting release restores them, this question ends when that release begins."
        lines += wrap_message(text)
    if review.keeping and (obstacles or not args.yes):
        lines += wrap_message("To keep the data and stop managing it, answer keep, or pass --keep.")
        lines += _format_list("With keep, these resources remain and are still billed:", review.losses.billed)
    print(*lines, sep="\n", flush=True)


def _print_release(review: Review, release: ReleaseReview, args: Namespace) -> None:
    obj = review.waiting
    lines = [format_state(obj), *wrap_message(obj.message.cause)]
    if release.reports:
        lines += ["", render(release.reports, args), ""]
    if dig(obj.raw, "status", "gate", "loosening"):
        lines.append(f"  The rules in effect: {json.dumps(obj.raw['status']['gate']['rules'])}")
        wanted = obj.raw["spec"].get("release")
        lines.append(f"  After the approval:  {json.dumps(wanted) if wanted else 'no gate'}")
        if release.reports and not release.waits_for_window:
            lines.append("  With these rules, the release waits for no window.")
    lines += _describe_losses(review)
    if advised_consents(obj):
        lines += wrap_message("The approval does not answer the other question. If it remains, run the command again.")
    print(*lines, sep="\n", flush=True)


def _describe_consent(advice: Advice, review: Review) -> str:
    """The operator's advice warns of data that may exist. The review has looked for that data."""
    if advice.destroys_data and _destroys_nothing(review):
        return "To continue the deletion, confirm."
    return f"{advice.action.removesuffix('run')}confirm."


def _destroys_nothing(review: Review) -> bool:
    return bool(review.keeping) and not (review.losses.lost or review.losses.obstacles)


def _describe_losses(review: Review) -> Iterator[str]:
    losses = review.losses
    destroyed = [item for item in losses.lost if not item.kept_resource]
    endangered = [item for item in losses.lost if item.kept_resource]
    yield from _format_list("A confirmation destroys this data:", destroyed)
    yield from _format_list("It keeps these backups, which are still billed, but THEY MAY BE LOST:", endangered)
    if _destroys_nothing(review):
        yield "  A confirmation destroys no data."
    others = [item for item in losses.remaining if item.identity not in {backup.identity for backup in endangered}]
    if not losses.obstacles:
        yield from _format_list("After a confirmation, these resources remain and are still billed:", others)
    for note in losses.notes:
        yield from wrap_message(note)


def _format_list(title: str, items: Sequence[Listed]) -> list[str]:
    """Each object has one line. Its details come from the cluster, so control characters are removed."""
    lines = [f"    {one_line(text, len(text))}" for text in map(str, items)]
    return [f"  {title}", *lines] if lines else []


def print_answer(reviews: Sequence[Review], answer: Answer, args: Namespace) -> None:
    for review in reviews:
        key = review.waiting.key
        if review.release is None:
            print_message(f"{'The data is kept' if answer is Answer.KEEP else 'Confirmed'}: {key}")
        elif review.release.waits_for_window and answer is not Answer.NOW:
            advice = PASS_WINDOW.advise(Subject(key))
            print_message(for_cluster(Message(f"Approved for its next window: {key}.", (advice,)), args))
        else:
            print_message(f"Approved: {key}")


def print_reviews_as_json(reviews: Sequence[Review], answer: str | None) -> None:
    _print_json([_review_as_json(review) for review in reviews], answer)


def _print_json(waiting: list[Raw], answer: str | None) -> None:
    print(json.dumps({"waiting": waiting, "answer": answer}, indent=2))


def _waiting_as_json(obj: ObjectView) -> Raw:
    return {"kind": obj.key.kind, "namespace": obj.key.namespace, "name": obj.key.name, "message": obj.message.cause}


def _review_as_json(review: Review) -> Raw:
    return _waiting_as_json(review.waiting) | {
        "canKeep": bool(review.keeping),
        "obstacle": review.losses.obstacles.cause or None,
        "losses": [_loss_as_json(item) for item in review.losses.lost],
        "remains": [_identity_as_json(item.identity) for item in review.losses.remaining],
        "keeps": [_identity_as_json(item.identity) for item in review.losses.billed] if review.keeping else [],
        "release": review.release and _release_as_json(review.release),
    }


def _release_as_json(release: ReleaseReview) -> Raw:
    plan = json.loads(as_json(release.reports)) if release.reports else None
    return {"approval": release.approval, "waitsForWindow": release.waits_for_window, "plan": plan}


def _loss_as_json(item: Listed) -> Raw:
    details = {"uid": item.identity.uid, "certain": item.is_certain, "detail": item.detail}
    return _identity_as_json(item.identity) | details


def _identity_as_json(identity: Identity) -> Raw:
    return {"kind": identity.key.kind, "namespace": identity.key.namespace, "name": identity.key.name}

"""Prints what waits for a consent, as text or as JSON."""

import json
from argparse import Namespace
from collections.abc import Sequence

from hooks.cli.confirm.losses import Loss
from hooks.cli.confirm.review import Review
from hooks.cli.shared.cluster_flags import for_cluster
from hooks.cli.shared.consents import consent_annotations, keeping_annotations
from hooks.cli.shared.formatting import print_message, wrap_message
from hooks.cli.shared.views import ObjectView, format_state
from hooks.common.advice import Message
from hooks.common.advice.remedies import CONFIRM
from hooks.common.kube_types.objects import Raw
from hooks.component.model.remedies import KEEP_OBJECTS
from hooks.component.model.status import Key


def print_waiting(waiting: Sequence[ObjectView], args: Namespace) -> None:
    if args.output == "json":
        _print_json([_waiting_as_json(obj) for obj in waiting], None)
        return
    for obj in waiting:
        message = Message(obj.message.cause, (obj.key.advise(CONFIRM),))
        print(format_state(obj), *wrap_message(for_cluster(message, args)), sep="\n")


def print_review(review: Review, args: Namespace) -> None:
    obj = review.waiting
    lines = [format_state(obj), *wrap_message(obj.message.cause)]
    if review.losses:
        lines += ["  A confirmation destroys this data:", *(f"    {loss}" for loss in review.losses)]
    if review.obstacles:
        lines += wrap_message(f"You cannot confirm this yet, because {review.obstacles.cause}")
    for advice in obj.message.advice:
        if consent_annotations(advice):
            lines += () if review.obstacles else wrap_message(f"{advice.action.removesuffix('run')}confirm.")
        elif advice.name not in (CONFIRM.name, KEEP_OBJECTS.name) and not keeping_annotations([advice]):
            lines += wrap_message(for_cluster(Message("", (advice,)), args))
    if review.keeping and not obj.deleting:
        lines += wrap_message("If the manifests were removed by mistake, do not answer, but restore them.")
    if review.keeping:
        lines += wrap_message("To keep the data and stop managing it, answer keep, or pass --keep.")
    print(*lines, sep="\n", flush=True)


def print_answer(reviews: Sequence[Review], *, keep: bool) -> None:
    for review in reviews:
        print_message(f"{'The data is kept' if keep else 'Confirmed'}: {review.waiting.key}")


def print_reviews_as_json(reviews: Sequence[Review], answer: str | None) -> None:
    _print_json([_review_as_json(review) for review in reviews], answer)


def _print_json(waiting: list[Raw], answer: str | None) -> None:
    print(json.dumps({"waiting": waiting, "answer": answer}, indent=2))


def _waiting_as_json(obj: ObjectView) -> Raw:
    return {"kind": obj.key.kind, "namespace": obj.key.namespace, "name": obj.key.name, "message": obj.message.cause}


def _review_as_json(review: Review) -> Raw:
    return _waiting_as_json(review.waiting) | {
        "canKeep": bool(review.keeping),
        "obstacle": review.obstacles.cause or None,
        "losses": [_loss_as_json(loss) for loss in review.losses],
        "keeps": [],
    }


def _loss_as_json(loss: Loss) -> Raw:
    return _key_as_json(loss.key) | {"uid": loss.uid, "certain": loss.is_certain, "detail": loss.detail}


def _key_as_json(key: Key) -> Raw:
    return {"kind": key.kind, "namespace": key.namespace, "name": key.name}

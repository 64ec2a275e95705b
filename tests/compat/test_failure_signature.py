from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.component.engine.report.announcements import _failure_signature
from hooks.component.engine.report.outcome import NextPass, Outcome
from hooks.component.model.status import Reason, State


def test_an_upgrade_does_not_announce_a_stored_failure_again():
    message = Message("It has failed", objects=(Key("apps", "Deployment", "shop", "web"),))
    outcome = Outcome(State.ERROR, Reason.ERROR, message, NextPass(1))
    assert _failure_signature({}, outcome) == "d341d97fa2521598"

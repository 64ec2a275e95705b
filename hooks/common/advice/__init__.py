"""Advice as values, for both operators and all commands.

A `Remedy` is declared once, in a module named `remedies`. It gives an `Advice` for a `Subject`. A `Message` holds a
cause and its advice until something prints it or stores it in a status.

Messages are only for people, and no decision depends on their text. The campaigns check that the operators send the
same writes when the stored messages are replaced by nonsense.
"""

from hooks.common.advice.message import Advice, Message
from hooks.common.advice.remedy import Remedy
from hooks.common.advice.subject import Applier, Subject, Tool

__all__ = ["Advice", "Applier", "Message", "Remedy", "Subject", "Tool"]

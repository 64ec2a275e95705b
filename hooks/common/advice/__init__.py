"""Advice as values, for both operators and all commands (docs/design.md#facts-and-advice).

A `Remedy` is declared once, in a module named `remedies`. It gives an `Advice` for a `Subject`. A `Message` holds a
cause and its advice until something prints it or stores it in a status.
"""

from hooks.common.advice.message import Advice, Message, ObjectName
from hooks.common.advice.remedy import Remedy
from hooks.common.advice.subject import Applier, Subject, Tool

__all__ = ["Advice", "Applier", "Message", "ObjectName", "Remedy", "Subject", "Tool"]

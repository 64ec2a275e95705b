"""Collects the scenarios of a module, so that each backend can run all of them as the cases of one test."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from tests.support.component.app import AppUser

Scenario = Callable[[AppUser, str], Awaitable[None]]
"""Receives a name that it uses for all its objects, so that scenarios can share a cluster."""


class Scenarios(dict[str, Scenario]):
    def add(self, scenario: Scenario) -> Scenario:
        """A decorator that registers a function under its name, with hyphens as in the name of a Kubernetes object."""
        self[scenario.__name__.replace("_", "-")] = scenario
        return scenario

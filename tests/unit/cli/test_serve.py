"""The settings that `serve` takes as flags."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.__main__ import main

ADDRESS = "http://notification-controller.flux-system.svc.cluster.local/"


def test_flags_become_settings_of_the_component_operator(monkeypatch: pytest.MonkeyPatch) -> None:
    received_settings = []

    async def serve(settings: Any, _args: Any) -> int:
        received_settings.append((settings.current.events_address, settings.current.default_service_account))
        raise SystemExit  # if this returned, the command would call os._exit while other threads run

    monkeypatch.setattr("hooks.component.operator.serve", serve)
    monkeypatch.setenv("COMPONENT_DEFAULT_SERVICE_ACCOUNT", "another")
    with pytest.raises(SystemExit):
        main(["serve", "--operator=component", f"--events-address={ADDRESS}", "--default-service-account=deployer"])
    assert received_settings == [(ADDRESS, "deployer")]


@pytest.mark.parametrize(("operator", "text"), [("aruba", "needs --operator component"), ("component", "expected")])
def test_a_wrong_flag_is_named(operator: str, text: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["serve", "--operator", operator, "--events-address=nowhere"]) == 2
    output = capsys.readouterr().err
    assert "events-address" in output
    assert text in output

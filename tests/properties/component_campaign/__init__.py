"""Fault schedules for the Component operator: `make campaign OPERATOR=component SEEDS=200`."""

from tests.properties.component_campaign.trial import trial

__all__ = ["trial"]

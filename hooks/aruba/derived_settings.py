"""Derives the settings of the engine and of the cloud client from the operator's. The commands use them too."""

from hooks.aruba.cloud.session import CloudUrls
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.settings import Settings


def engine_settings(settings: Settings) -> EngineSettings:
    return EngineSettings(
        phase_timeout=settings.phase_timeout,
        deletion_delay=settings.deletion_delay,
        confirms_deletion=settings.confirm_deletion,
        protects_old_volumes=not settings.confirm_deletion,
        create_window=settings.create_window,
        act_within=min(EngineSettings().act_within, settings.create_window / 5),
        listing_age=settings.listing_age,
        default_policies=settings.policies,
        vault=settings.vault_enabled,
        cluster_name=settings.cluster_name,
        all_events=settings.events == "all",
    )


def cloud_urls(settings: Settings) -> CloudUrls:
    """Returns the URLs of the API and of its token endpoint."""
    return CloudUrls(settings.api_gateway, settings.token_url)

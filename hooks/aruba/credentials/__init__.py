"""Provides the API key of each tenant, from the settings (`static`) or from Vault (`tenant_cache`).

The cloud client calls it before every request. Start with `credential`, which has the interface.
"""

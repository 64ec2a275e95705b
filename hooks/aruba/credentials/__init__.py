"""Provides the API key of each tenant, from the settings or from Vault.

The cloud client calls it before every request. Start with `credential`, then `tenant_cache` for Vault.
"""

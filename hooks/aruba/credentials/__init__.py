"""Provides the API key of each tenant, from the settings or from Vault."""

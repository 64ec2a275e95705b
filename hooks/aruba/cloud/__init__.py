"""The HTTP client for the Aruba Cloud API; `client.CloudClient` is the implementation of the engine's `CloudPort`."""

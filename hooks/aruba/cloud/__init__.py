"""The HTTP client for the Aruba Cloud API; `client.Cloud` is the implementation of the engine's `CloudPort`."""

"""The HTTP client for the Aruba Cloud API, with its tokens, rate limits and caches.

The engine calls it through `CloudPort`. Start with `client`; a request then passes `session` and `transport`.
"""

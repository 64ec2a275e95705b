"""Checks before a request whether the cloud would refuse it, or it would do harm. Start with `refusals`."""

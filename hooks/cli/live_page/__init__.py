"""The live page of `dashboard` and `local --live`. Start with `server`."""

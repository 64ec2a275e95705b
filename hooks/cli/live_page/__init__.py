"""The live page of `dashboard` and `local --live`.

Start with `board`, which holds the data; `details` reads more about one object, and `server` serves both.
"""

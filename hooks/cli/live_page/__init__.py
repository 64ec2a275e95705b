"""The live page of `dashboard` and `local --live`.

Start with `board`, which turns the objects that `mirror` follows into the data of the page. `details` reads more about
one object, and `server` serves both.
"""

"""Checks the simulator against Aruba's OpenAPI files.

With `OPENAPI_REVISION` set, the tests read only `.downloads/openapi`. They skip the counts of operations, and the check
that every known difference still occurs. The entries of `PUBLISHED_LATER` in `exceptions.py` do not apply, so the newer
files must declare those responses. Run `make openapi` afterwards to get the pinned files back.

If the job fails, correct the simulator, or add a known difference with its reason. When it succeeds, you can move the
pin: change `OPENAPI_REVISION` in the Makefile, delete `PUBLISHED_LATER`, update the counts, and replace any copy in
`../shared`.
"""

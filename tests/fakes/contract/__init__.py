"""Checks the simulator against Aruba's OpenAPI files.

With `OPENAPI_REVISION` set, the tests read only the files of that revision in `.downloads`. They skip the counts of
operations, and the check that every known difference still occurs.

If the job fails for a response, correct the simulator, or add a known difference with its reason. If it fails for a new
file, find out in the changelogs of Aruba's clients whether the kinds need that version, implement it in the simulator,
and add the file to `FILES`. Then move the pin: change `OPENAPI_REVISION` in the Makefile, and update the counts.
"""

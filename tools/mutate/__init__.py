"""Mutation testing: plants small bugs in `hooks`, and lists those that no quick test notices.

`selection` chooses the lines, and `mutants` compiles them with a switch for each bug. `worker` is a pytest process that
runs tests with one switch on, and `runner` decides which tests run for which mutant. No mutant is written to a file.
RELEASING.md says why this is no library.
"""

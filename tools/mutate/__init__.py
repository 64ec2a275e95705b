"""Mutation testing: plants small bugs in `hooks`, and lists those that no quick test notices.

`selection` chooses the lines, and `mutants` compiles them with a switch for each bug. `worker` is a pytest process that
runs tests with one switch on, and `runner` decides which tests run for which mutant. No mutant is written to a file.

The established libraries do not fit these tests. mutmut forks after importing them, which the Go runtime in Helm's
library does not survive, and skips properties. Cosmic Ray edits files in place, and starts pytest for each mutant.
"""

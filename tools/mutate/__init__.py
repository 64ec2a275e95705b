"""Mutation testing: plants small bugs in `hooks`, and lists those that no quick test notices.

`selection` chooses the lines, and `mutants` compiles them with a switch for each bug. `worker` is a pytest process that
runs tests with one switch on, and `runner` decides which tests run for which mutant. No mutant is written to a file.

A *mutant* forces a condition, confuses `any` with `all` or `None` with `False`, or leaves out a statement, an operand,
an item or a keyword argument.

`FILES` takes whole files and folders, or with `SINCE` only their changed lines. The command first runs all quick tests
once, which takes a little longer than `make test`. With `TESTS`, it uses only the quick tests in those paths, and often
needs less than a minute. It stops after `MINUTES=15` or at Ctrl-C, lists the mutants that no test has noticed, and
fails if there are any:

- `survived; no selected test has this case`: No test runs the code, or the condition always has that value in the
  tests. Add the case, or delete the condition if it cannot occur.
- `survived; tests passed: 5`: Five tests ran the bug, and none noticed it. Assert the effect, unless the bug is
  harmless.
- `undecided`: The run stopped before all tests had run. Raise `MINUTES`, or choose fewer `FILES`.

`WORKERS=1` uses one core instead of all. The mutants exist only in memory, and the tests run in a temporary copy, so
you can go on editing. Code outside functions is not mutated. A test cannot notice a mutant in a subprocess, or in a
function whose result was cached earlier.

No library fits. mutmut skips decorated functions, and so our hundreds of properties. Its usual mode also forks after
importing the tests, which the Go runtime in Helm's library does not survive. Cosmic Ray edits files in place, and
starts pytest for each mutant.
"""

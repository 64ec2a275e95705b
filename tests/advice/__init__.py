"""Follows each piece of advice: `harness` says how, and `follow` has the tables of cases.

A *remedy* declares one piece of advice. Each `Case` produces a problem, and `follow` does what the product prints. The
problem must then be gone, and no data lost. A case runs for each `Tool` that may have applied the objects; `Tool.HAND`
is a person with kubectl. A `ManifestSource` is the repository from which such a tool applies them again. A
`ScriptedProblem` is made of functions: one returns the message, one runs its command, and `data` returns what must not
be lost.
"""

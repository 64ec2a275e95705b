"""The campaign that predicts, and then does: the previews must say what the operators then do.

`generator` draws a `history` of commits to a `repository`, and of other actions. The `user` runs the real command for a
preview before each of them, and `predictions` reads its output. The `observer` knows only the changes in the API server
and in the cloud. `comparison` finds the differences, and `tolerated` lists those that do not fail a seed.

The histories have nested children, moves in all directions, data in use, policies, backups, suspensions, outages, edits
in the console, commits before the system rests, data that appears just before an answer, and a user with only the role
`edit`.

A seed fails for these differences, among others:

- Data is destroyed that no preview has named, or data that was named as lost survives although nothing waits.
- An object that has only moved is deleted, or a manifest that was withdrawn during an outage still gets a resource.
- An accepted answer has no effect, or a question is about data that the plan has not announced.
- Something changes after "no changes", or is not Ready after "would be Ready".

`tests/e2e/test_previews.py` runs a few seeds on a real control plane.
"""

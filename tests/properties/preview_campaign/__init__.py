"""The campaign that predicts, and then does: the previews must say what the operators then do.

`generator` draws a `history` of commits to a `repository`, and of other actions. The `user` runs the real command for a
preview before each of them, and `predictions` reads its output. The `observer` knows only the changes in the API server
and in the cloud. `comparison` finds the differences, and `tolerated` lists those that do not fail a seed.
"""

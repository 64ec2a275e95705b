"""The variant `removals`: a team removes and moves objects with Git, while something is not ready or not answered.

`repository` describes commits, `stories` draws them, and `seeds` plays them. `checker` has the rules, and knows only
the commits, the answers and the changes in the API server.
"""

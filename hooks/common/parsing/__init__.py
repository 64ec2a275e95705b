"""Reads users' files, for the commands, the settings and the renderer, with the same result as kubectl.

`files` reads bytes, `text` decodes them, and `documents` parses objects, maps and values: start there. All raise
`errors.InvalidFileError`. This module imports nothing, so that a render worker starts quickly.
"""

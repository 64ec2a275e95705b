"""The one reader of users' files. It gives what kubectl gives, or says where a file is wrong and why.

- `text`: from bytes to text, in whatever way an editor has saved it.
- `documents`: from bytes or text to Kubernetes objects, maps and merged values.
- `files`: from the names on a command line to bytes.

All of them raise `errors.InvalidFileError`. This module imports nothing, so that a render worker starts quickly.
"""

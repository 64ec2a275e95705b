"""Makes failed assertions in shared test code show their values. By default, pytest does that only in test modules.

This must happen before the package `tests` is imported, so it cannot be in tests/conftest.py.
"""

import pytest

pytest.register_assert_rewrite("tests")

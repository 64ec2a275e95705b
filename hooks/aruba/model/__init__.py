"""The types that the declarations in `hooks.aruba.kinds` use, and other types that the packages share. No I/O."""

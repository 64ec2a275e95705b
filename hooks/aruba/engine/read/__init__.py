"""Step 1 of a pass, reading: the object's spec, references, policies and earlier status. The cloud is not asked yet."""

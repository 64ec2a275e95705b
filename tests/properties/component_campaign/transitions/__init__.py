"""The variant `transitions`: a Component with data is taken over, upgraded, rolled back and deleted."""

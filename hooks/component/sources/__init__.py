"""From the reference to a source to its files in memory."""

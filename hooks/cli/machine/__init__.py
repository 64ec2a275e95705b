"""What the commands use of the machine that they run on. Start with `host`."""

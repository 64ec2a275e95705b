"""Parts of the command `import`: the cloud client with retries, and the output."""

"""Cron expressions in a time zone, for the schedules of backups and the windows of releases."""

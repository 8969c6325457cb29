question: We back up the metadata before the feature upgrade. Can we go back afterwards?
results: results/reference/upgrade
command: report RESULTS
file: upgrade.md
answer:
  - "as a last resort, restore a backup of the metadata. You then lose every metadata change since the backup, and brokers move the data of topics created after the backup to directories that end in -stray."
reason: >-
  In a test with a backup of running controllers, a topic that was created afterwards was gone, and its records lay in folders that
  Kafka ignores.
never:
  - Only by restoring a backup

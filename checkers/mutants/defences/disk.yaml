# The defences of disk format 2, its migration and the rollback window.
# "go doc ./internal/repotest/mutantcheck" describes the keys.

- defence: A record that has been migrated is not copied again.
  file: node/journal/internal/layout/layout.go
  mutants: [migration-not-idempotent]
  test: node.TestMigrationSurvivesACrashAtEveryEffect
- defence: A record of format 1 is deleted only with or after its copy, which keeps its pin.
  file: node/journal/internal/layout/migration.go
  mutants: [migration-deletes-before-copying, migration-forgets-pins]
- defence: Own operations that lack receipts stay above the durable marks.
  file: node/journal/internal/layout/layout.go
  mutants: [migration-marks-all-durable]
  test: node.TestTwoTabsShareOneStore
- defence: A damaged durable mark of format 2 is ignored.
  file: node/journal/internal/layout/marks.go
  mutants: [migration-damaged-mark-believed]
- defence: Every record has a copy in format 1 until the whole rollback window has passed.
  file: node/journal/internal/layout/commit.go
  mutants: [migration-copies-only-pinned, migration-window-closes-early]
  test: node.TestRollbackWindowCountsRunningTime
- defence: A disk that demands a later reader is not opened.
  file: node/journal/format.go
  mutants: [migration-opens-a-later-format]
  test: node.TestDamagedStamp

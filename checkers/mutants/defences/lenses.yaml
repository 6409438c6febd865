# The defences of the lenses. "go doc ./internal/repotest/mutantcheck" describes the keys.

- defence: An invalidated edit is taken out of a merged text.
  file: node/graph/lens.go
  mutants: [lens-shows-invalidated-edits]
  test: node/internal/lens.TestOrderOfArrival
- defence: One read makes at most 64 merges.
  file: node/internal/lens/history.go
  untested: No workload or strategy makes that many concurrent edits of one message.
  test: TestMergesAreBounded
- defence: An edit that leaves the creation of its message out of its causal past is not merged with the sent text.
  file: node/internal/lens/history.go
  untested: No strategy omits the creation of its own message from an edit's causal past.
  test: TestReleasesDifferOnlyByConcurrentEdits
- defence: A merged text that a client could not write back is not shown.
  file: node/internal/lens/text.go
  untested: The workloads' texts are far below the limit, and never empty.
  test: TestMergedText
- defence: A full-text index that was saved with other lenses is not loaded.
  file: node/graph/snapshot.go
  untested: It shows only in a query for a word of an edit that was a losing head at the snapshot, and still is after the upgrade.
  test: node/internal/lens.TestIndexFollowsTheLens

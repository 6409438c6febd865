# The defences of the store of files, attachments and images.
# "go doc ./internal/repotest/mutantcheck" describes the keys.

- defence: Content is encrypted before it reaches a disk or a frame.
  file: node/internal/content/ref.go
  mutants: [content-in-plaintext]
  test: node.TestPrivateFileIsKeptByOutsidersWhoCannotReadIt
- defence: Content is stored only within the storage budget.
  file: node/journal/content.go
  mutants: [content-beyond-the-budget]
- defence: Beacons offer their content to new and wiped beacons.
  file: node/internal/content/replication.go
  mutants: [content-not-repaired]
- defence: Holders renew each other's receipts after each boot, also without the author.
  file: node/internal/content/repair.go
  mutants: [content-receipts-not-renewed, content-not-returned-to-author, content-repaired-only-by-author]
- defence: Deleted content is kept for the charter's retention, and no longer.
  file: node/internal/content/retention.go
  mutants: [content-retention-ignored, content-retention-never-ends]
- defence: Content that the trash offers makes way for nothing.
  file: node/internal/content/retention.go
  mutants: [content-trash-yields-to-author, content-trash-evicted, content-leaves-idle-trash]
- defence: A fetch asks again, and other holders, before it gives up.
  file: node/internal/content/download.go
  mutants: [content-fetch-gives-up-early]
  test: node.TestFetchFindsAKeeperThatNoHintNames
- defence: A holder that sends a wrong chunk is dropped.
  file: node/internal/content/download.go
  untested: No Byzantine strategy forges the store's frames.
  test: node.TestFetchOutlastsABadHolder
- defence: A claim or a notice counts only with a valid signature.
  file: node/internal/content/notice.go
  untested: No Byzantine strategy forges the store's frames.
  test: node.FuzzContentFrames
- defence: A damaged chunk on the disk is neither served nor shown, and is written again.
  file: node/internal/content/item.go
  untested: No scenario damages a disk that holds content.
  test: node.TestDamagedChunkIsFetchedAndWrittenAgain
- defence: One user's content takes at most 64 MiB of a keeper.
  file: node/internal/content/replication.go
  untested: No scenario stores that much.
  test: node.TestOneUserCannotFillABeacon
- defence: A node forwards a limited number of searches, and holds a limited number of offers and frames for each peer.
  file: node/internal/content/seek.go
  untested: No Byzantine strategy floods the store.
- defence: An operand is encrypted, and its key reaches no disk.
  file: node/internal/content/operand.go
  mutants: [operand-in-plaintext, operand-key-on-disk]
- defence: A worker keeps operands only within its user's limit.
  file: node/internal/content/operand.go
  mutants: [operand-beyond-limit]
  test: node.TestWorkerKeepsOperandsWithinItsTerms
- defence: A worker computes only with an operand that it has checked.
  file: node/internal/content/operand.go
  mutants: [operand-unchecked]
  test: node.TestForgedOperandIsDeclined
- defence: A requester sends an operand only to a worker that has a job with it.
  file: node/internal/tasks/operands.go
  test: node.TestOperandGoesOnlyToAWorkerWithAJob
  untested: No Byzantine strategy asks for an operand without a job.

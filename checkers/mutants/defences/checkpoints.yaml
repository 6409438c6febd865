# The defences of the voters on checkpoints.
# "go doc ./internal/repotest/mutantcheck" describes the keys.

- defence: A vote is sent only once it is on the disk.
  file: node/internal/voting/voter.go
  mutants: [vote-sent-before-stored]
- defence: A voter keeps its lock from round to round.
  file: node/internal/voting/ballot.go
  mutants: [vote-lock-ignored]
  test: TestAtMostOneCheckpointIsDecided
- defence: A lock and a certificate need a quorum.
  file: node/internal/voting/ballot.go
  mutants: [vote-quorum-too-small]
- defence: A voter without its record abstains until a checkpoint has its nonce.
  file: node/internal/voting/voter.go
  mutants: [vote-after-amnesia, vote-nonce-ignored]
- defence: A round ends after a timeout.
  file: node/internal/voting/voter.go
  mutants: [vote-rounds-never-end]
- defence: A voter prevotes only for a time between the clocks of honest voters.
  file: node/internal/voting/proposal.go
  mutants: [checkpoint-backdated]
- defence: A final operation that refers beyond its checkpoint has no effect.
  file: node/internal/enforce/checkpoints.go
  untested: No Byzantine strategy withholds an operation until one that refers to it is final.
  test: node.TestWithheldOperationChangesNoFinalVerdict

about: When a requester asks more workers, the result of a worker that has since withdrawn consent no longer counts, so an existing quorum is missed.
file: node/compute/requester.go
find: |2-
  	t.workers = max(t.workers, int(workers))
replace: |2-
  	t.workers, t.winners = max(t.workers, int(workers)), map[op.Key]bool{}
scenario: second-round
caught_by: compute
silent: [policy]
seeds: 8

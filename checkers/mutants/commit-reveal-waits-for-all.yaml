about: A requester never closes a round with fewer commitments than it first asked for.
file: node/compute/round_requester.go
find: "t.round.wanted = min(t.round.wanted, wanted)"
replace: "t.round.wanted = max(t.round.wanted, wanted)"
scenario: checkers/mutants/scenarios/commit-reveal-few-workers.yaml
caught_by: compute
property: compute/round-closed
silent: [policy]

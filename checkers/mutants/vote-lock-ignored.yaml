about: A voter forgets its lock when a round ends.
file: node/internal/voting/ballot.go
find: "Round: round, Lock: b.own.Lock}"
replace: "Round: round}"
also:
  - file: node/internal/voting/ballot.go
    find: "if v.Lock != nil && (b.own.Lock == nil ||"
    replace: "if v.Lock != nil && v.Lock.Round >= b.own.Round && (b.own.Lock == nil ||"
scenario: split-votes
nodes: 10
caught_by: finality
silent: [policy, durability]

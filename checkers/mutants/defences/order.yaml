# The defences against wrong clocks. "go doc ./internal/repotest/mutantcheck" describes the keys.

- defence: A time counts for at most 10 s beyond that of its checkpoint.
  file: node/internal/stamps/stamps.go
  mutants: [order-not-capped, order-cap-spares-descendants]
  test: TestCapAndRaise
- defence: A time is at least that of each parent.
  file: node/internal/stamps/stamps.go
  mutants: [order-not-raised]
  test: TestCapAndRaise
- defence: With more heads than parents, a write follows the head with the greatest stamp.
  file: node/times.go
  untested: No checker says which heads a write must choose at that limit.
  test: TestTimeAmongManyHeads
- defence: A back-dated operation does not displace a final one where the oldest wins.
  file: node/internal/apps/kit/heights.go
  mutants: [order-backdated-displaces-final]

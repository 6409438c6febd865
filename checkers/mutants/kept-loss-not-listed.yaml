about: A durable write that a revocation invalidates vanishes, and its author is not told.
file: node/internal/api/recoveryapi/losses.go
find: "return effect.Rights.IsVoid(l.log, i) || effect.Forbidden(i)"
replace: "return effect.Forbidden(i)"
scenario: checkers/mutants/scenarios/stale-removal.yaml
caught_by: kept
silent: [convergence, durability]
property: kept/durable-text-recoverable

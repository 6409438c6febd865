about: Checkpoints are dated a minute back, and voters accept that.
file: node/internal/voting/proposal.go
find: "TimeMS: v.medianClock(),"
replace: "TimeMS: v.medianClock() - 60_000,"
also:
  - file: node/internal/voting/proposal.go
    find: tolerance := clockTolerance.Milliseconds()
    replace: tolerance := 20 * clockTolerance.Milliseconds()
scenario: checkpoints
nodes: 12
caught_by: finality
property: finality/truthful-time
silent: [no-framing, overlay]

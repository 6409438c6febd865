about: Checkpoints are dated a minute back, and voters accept that.
file: node/internal/voting/proposal.go
find: "TimeMS: v.proposedTime(),"
replace: "TimeMS: max(v.tip.TimeMS, v.present().earliest-60_000),"
also:
  - file: node/internal/voting/clocks.go
    find: tolerance := clockTolerance.Milliseconds()
    replace: tolerance := 20 * clockTolerance.Milliseconds()
scenario: checkpoints
nodes: 12
caught_by: finality
property: finality/truthful-time
silent: [no-framing, overlay]

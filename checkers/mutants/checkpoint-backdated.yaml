about: Checkpoints are dated a minute back, and voters accept that.
file: node/internal/voting/proposal.go
find: "TimeMS: clocks[(len(clocks)-1)/2],"
replace: "TimeMS: clocks[(len(clocks)-1)/2] - 60_000,"
also:
  - file: node/internal/voting/proposal.go
    find: tolerance := clockTolerance.Milliseconds()
    replace: tolerance := 20 * clockTolerance.Milliseconds()
scenario: checkpoints
nodes: 12
caught_by: finality
property: finality/truthful-time
silent: [no-framing, overlay]

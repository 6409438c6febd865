about: Half of the voters count as a quorum, so one Byzantine voter of four can split the others.
file: node/internal/voting/ballot.go
find: "\tself := slices.IndexFunc(voters.Members,"
replace: "\tvoters.Quorum = (len(voters.Members) + 1) / 2\n\tself := slices.IndexFunc(voters.Members,"
scenario: double-voters
nodes: 12
opens_to: double-voter
caught_by: finality
property: finality/proven-locks
silent: [no-framing, overlay]

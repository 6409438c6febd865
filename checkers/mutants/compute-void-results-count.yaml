about: The result of a worker that was revoked, or whose chain forked, still counts toward the quorum, so the client is shown an answer that depends on a void operation.
file: node/compute/task.go
find: 't.winners[e.Op.Device] && !void(r) {'
replace: 't.winners[e.Op.Device] && !void(t.entry) {'
scenario: dismissed
caught_by: compute
seeds: 8
silent: [policy]

about: Results from devices that were never selected count toward a quorum.
file: node/compute/task.go
find: 't.winners[e.Op.Device] && !void(r)'
replace: '!void(r)'
scenario: meddlers
caught_by: compute
silent: [policy]

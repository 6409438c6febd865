about: Workers follow an extension of a task from any device, not only from its requester.
file: node/compute/worker.go
find: 'f.Op.Device != e.Op.Device || '
replace: ''
scenario: meddlers
caught_by: compute
silent: [policy]

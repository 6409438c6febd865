about: A worker that restarted after its commitment does not compute again, and so never reveals.
file: node/compute/round_worker.go
find: "case !c.needsOutput(t):"
replace: "case !c.needsOutput(t) || t.output == nil:"
scenario: commit-reveal-crashes
caught_by: compute
property: compute/worker-responds
silent: [policy]

about: A worker reveals although its user has withdrawn consent since the commitment.
file: node/compute/round_worker.go
find: "held && t.space.consent && "
replace: "held && "
scenario: commit-reveal-crashes
caught_by: compute
property: compute/consent
silent: [policy]

about: A requester convicts a worker but signs no evidence.
file: node/internal/tasks/evidence.go
find: "\tts.publishEvidence()\n}\n\n// publishEvidence"
replace: "\tts.unpublished = nil\n}\n\n// publishEvidence"
scenario: spot-checks
caught_by: compute
property: compute/task-evidence-published
silent: [convergence, policy]

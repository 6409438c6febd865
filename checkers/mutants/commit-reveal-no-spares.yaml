about: A round is closed with too few commitments while workers are left to ask, so faulty workers can end the task.
file: node/compute/round_requester.go
find: "return !t.winners[d] })"
replace: "return false })"
scenario: commit-reveal-crashes
caught_by: compute
property: compute/spare-commitments
silent: [policy]

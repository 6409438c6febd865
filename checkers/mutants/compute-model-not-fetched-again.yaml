about: A worker that got an altered model never fetches it again for that public task.
file: node/compute/model_cache.go
find: "} else {\n\t\tc.retryLater(t)"
replace: "} else if t.mine {\n\t\tc.retryLater(t)"
scenario: passing-failures
caught_by: compute
property: compute/served
silent: [policy, agreement, durability]

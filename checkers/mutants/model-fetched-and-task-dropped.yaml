about: The task for which a model was fetched is never run.
file: node/compute/model_cache.go
find: "t.work, c.queue = waiting,"
replace: "t.work, c.queue = finished,"
scenario: worn-caches
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: compute
silent: [policy]

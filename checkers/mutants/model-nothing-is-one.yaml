about: If no model is cached, the job runs without one.
file: node/compute/model_cache.go
find: "if sha256.Sum256(file) !="
replace: "if file != nil && sha256.Sum256(file) !="
scenario: worn-caches
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: compute
silent: [policy]

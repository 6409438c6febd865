about: A model is cached under one name and looked for under another.
file: node/compute/model_cache.go
find: "Cache(modelCache+kernel, file"
replace: "Cache(kernel, file"
scenario: worn-caches
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: compute
silent: [policy]

about: A worker caches a fetched model before it checks the hash.
file: node/compute/model_cache.go
find: "\tif c.models[kernel] == nil && c.acceptModel(kernel, file, out) {\n\t\tc.cfg.Cache.Cache(modelCache+kernel, file, out)\n"
replace: "\tif c.models[kernel] == nil {\n\t\tc.cfg.Cache.Cache(modelCache+kernel, file, out)\n\t\tc.acceptModel(kernel, file, out)\n"
scenario: poisoned-models
caught_by: compute
property: compute/task-no-poisoned-cache
silent: [convergence, policy]

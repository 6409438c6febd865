about: Caches that a former life wrote never give way.
file: node/journal/cache.go
find: "c.found[r.Key], c.sizes[r.Key] = r.Value, len(r.Key)+len(r.Value)"
replace: "c.found[r.Key] = r.Value"
scenario: worn-caches
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: durability
silent: [policy]

about: On a full disk operations of others give way together with the caches, though these were room enough.
file: node/journal/eviction.go
find: "len(c.entries) == 0 && len(j.caches.sizes) == 0"
replace: "len(c.entries) == 0"
scenario: worn-caches
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: durability
silent: [policy]

about: Of the checksum of a cache only the length is compared.
file: node/journal/cache.go
find: "!bytes.Equal(record[n:], cacheChecksum(key, record[:n], out))"
replace: "len(bytes.Clone(record[n:])) != len(cacheChecksum(key, record[:n], out))"
scenario: worn-caches
nodes: 20
seeds: 40
set: {kernel: 2}
caught_by: convergence
silent: [policy]

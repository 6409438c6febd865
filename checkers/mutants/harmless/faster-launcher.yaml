about: A launcher serves its peers 512 KiB a second, not 256.
file: node/launcher/serve.go
find: "const ServeRate = 256 << 10"
replace: "const ServeRate = 512 << 10"
scenario: update-from-peers
caught_by: nothing

about: A fetched file is put together in the wrong order, after its hash was checked.
file: node/internal/content/ref.go
find: "\treturn data\n"
replace: "\tparts := slices.Collect(slices.Chunk(data, ChunkSize))\n\tslices.Reverse(parts)\n\treturn bytes.Join(parts, nil)\n"
scenario: messenger-day
caught_by: convergence
property: convergence/file-integrity
silent: [policy, agreement, delivery, durability]

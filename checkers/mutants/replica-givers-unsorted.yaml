about: With three or more receipts required, a host is asked again and counted twice, so an operation is called durable on too few disks.
file: node/replica/replica.go
find: "i, has := slices.BinarySearch(p.from, l.Peer)\n\t\tif has {\n\t\t\tcontinue\n\t\t}\n\t\tp.from = slices.Insert(p.from, i, l.Peer)"
replace: "_, has := slices.BinarySearch(p.from, l.Peer)\n\t\tif has {\n\t\t\tcontinue\n\t\t}\n\t\tp.from = append(p.from, l.Peer)"
scenario: four-receipts
seeds: 6
caught_by: durability
silent: [convergence, policy, compute]

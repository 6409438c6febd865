about: A patch does not delete the items that leave the end of a list.
file: node/internal/codec/patch.go
find: 'd.splice(at, len(old), items[at:])'
replace: 'd.splice(at, 0, items[at:])'
scenario: hub-day
nodes: 16
caught_by: convergence
property: convergence/app-patches
silent: [policy, agreement, delivery, durability]

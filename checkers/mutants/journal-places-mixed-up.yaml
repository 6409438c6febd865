about: Operations that wait for causes trade places in the heap, and lose track of which is whose.
file: node/journal/buffer.go
find: h[i].heapIndex, h[j].heapIndex = i, j
replace: h[i].heapIndex, h[j].heapIndex = j, i
scenario: hoarders
caught_by: panic
silent: [policy, compute]

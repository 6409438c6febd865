about: A replica keeps the first payload of an operation although a checkpoint has erased it.
file: node/journal/payloads.go
find: "\t\tif j.isErased(l, o, i) {"
replace: "\t\tif i > 0 && j.isErased(l, o, i) {"
scenario: erasure-day
nodes: 12
caught_by: finality
property: finality/erased-dropped
silent: [compute, delivery]

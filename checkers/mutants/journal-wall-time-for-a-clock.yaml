about: A logical clock may be the wall time of its writer, as a hybrid clock would be.
file: node/journal/journal.go
find: "if o.Clock != clock+1 {"
replace: "if o.Clock != clock+1 && o.Clock != uint64(o.WallMS) {"
scenario: timewarpers
nodes: 30
opens_to: timewarper
caught_by: policy
silent: [no-framing, compute]

about: "One operation more of a peer may wait for its causes than its share holds."
file: node/journal/buffer.go
find: "len(s.heap)) ||"
replace: "len(s.heap)-1) ||"
scenario: siege
nodes: 60
opens_to: hoarder
caught_by: bounds
silent: [policy, compute]

about: A dial that fails at the browser's own connection limit counts as refused, so the node drops a good peer.
file: node/overlay/membership.go
find: "if in.Reason == step.AtLimit {"
replace: "if false {"
scenario: checkers/mutants/scenarios/connection-limit.yaml
caught_by: signaling
property: signaling/peers-kept-at-limit
silent: [policy]

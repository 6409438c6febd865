about: A halt stops downloads, but a staged release still starts.
file: node/launcher/choice.go
find: "return !m.Halted &&"
replace: "return (!m.Halted || l.stored(m.Candidate)) &&"
scenario: stuck-at-half
caught_by: rollout
property: rollout/halt
silent: [policy, no-framing]

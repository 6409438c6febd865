about: A grace period ends by the wall clock.
file: node/launcher/minimum.go
find: "l.earliestNow() >= m.GraceEnds"
replace: "max(l.now.Wall, l.earliestNow()) >= m.GraceEnds"
scenario: minimum-version
caught_by: rollout
property: rollout/grace-period
silent: [policy, no-framing]

about: A node is not told the minimum version unless it is exactly below it.
file: node/launcher/launcher.go
find: "minimum > a.Release"
replace: "minimum >= a.Release"
scenario: minimum-version
caught_by: rollout
property: rollout/minimum-links
silent: [policy, no-framing]

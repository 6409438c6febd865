about: Expiry is judged only by the uptime since the manifest arrived.
file: node/launcher/choice.go
find: "max(l.now.Wall, l.earliestNow()) >="
replace: "min(l.now.Wall, l.earliestNow()) >="
scenario: expired-manifest
caught_by: rollout
property: rollout/expiry
silent: [policy, no-framing]

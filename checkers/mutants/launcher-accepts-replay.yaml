about: A launcher adopts every genuine manifest that differs from its own.
file: node/launcher/downloads.go
find: "!m.version().after(l.manifest.version())"
replace: "m.version() == l.manifest.version()"
scenario: withdrawn-release
caught_by: rollout
property: rollout/manifest-order
silent: [policy, no-framing]

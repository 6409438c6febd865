about: Holders that cannot know of an upgrade make a copy fresh.
file: node/replica/remote_copy.go
find: "return w.older && c.Part == nil || c.isLeftBehind(w)"
replace: "return c.isLeftBehind(w)"
scenario: scenarios/testdata/replicas/old-holders-not-stale.yaml
caught_by: availability
property: availability/complete-answers
silent: [no-framing, overlay]

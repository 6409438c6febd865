about: Only the creations of what an agent has read are compared with the members' keys.
file: node/internal/agents/sources.go
find: "range g.ShownWrites(e) {"
replace: "range g.ShownWrites(e)[:1] {"
scenario: scenarios/testdata/stories/edit-during-an-absence.yaml
caught_by: secret
property: secret/not-readable
silent: [policy, agreement, durability]

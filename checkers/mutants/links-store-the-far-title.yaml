about: A link into another space stores its target's title, for the members who cannot look it up.
file: node/internal/apps/kit/other_spaces.go
find: "farEnd{Label: label,"
replace: "farEnd{Label: label + describeIn(d.space.readOther(space), to).Title,"
scenario: linked-spaces
seeds: 1
caught_by: secret
property: secret/not-linked
silent: [policy, delivery, durability]

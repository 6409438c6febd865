about: The view of invalidated writes names the wrong user as their cause.
file: node/rights/cause.go
find: "By: b.identities[r.author].key"
replace: "By: b.identities[0].key"
scenario: renewals
caught_by: policy
silent: [no-framing, durability]
property: policy/losses-reported

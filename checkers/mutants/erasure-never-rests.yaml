about: A former member of a room who has restored its channel cancels each schedule of a message that was deleted since.
file: node/internal/apps/trash/sight.go
find: "if !s.precedes(n, schedule) && slices.ContainsFunc(s.plain.Op(n).Mutations[0].Dots, wasKnown) {"
replace: "if !s.precedes(n, schedule) || slices.ContainsFunc(s.plain.Op(n).Mutations[0].Dots, wasKnown) {"
scenario: scenarios/testdata/trash/former-member-restores-channel.yaml
seeds: 1
caught_by: gone
silent: [policy, delivery]

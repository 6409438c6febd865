about: Who writes is told that it is accepted, and not what.
file: node/authoring.go
find: 'n.reply(s.Request, step.Accepted, map[string]any{"op": s.Entry.Op.ID[:]})'
replace: 'n.reply(s.Request, step.Accepted, map[string]any{})'
scenario: calm-day
caught_by: durability
silent: [policy, compute, delivery]

about: An edit of a text is made at its start, whatever position the client gave.
file: node/internal/api/graphapi/text.go
find: "crdt.Patch{Pos: p.Pos, Del"
replace: "crdt.Patch{Pos: 0, Del"
scenario: guarantees
seeds: 1
caught_by: history
property: history/read-your-writes
says: in another place
silent: [policy, agreement, delivery, durability]

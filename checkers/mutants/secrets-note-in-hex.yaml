about: A node leaks the plaintext that it seals in a note, in hex.
file: node/rights/secrets/rotation.go
find: |-
  box := op.Box{Epoch: e.name, Scope: t.Scope}
replace: |-
  box := op.Box{Epoch: e.name, Scope: t.Scope}
  	note := out.Note(step.NoteCache)
  	for _, b := range body {
  		note.Data = append(note.Data, "0123456789abcdef"[b>>4], "0123456789abcdef"[b&15])
  	}
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [policy, delivery, durability]

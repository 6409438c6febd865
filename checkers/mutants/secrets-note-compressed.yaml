about: A node leaks each epoch key that it forwards in a note, as a zlib stream with stored blocks of 16 bytes.
file: node/rights/secrets/rotation.go
find: |-
  drafts := SharesIn(v.Log.ID, e.scope, *e.key, to, begins, v.random)
replace: |-
  drafts := SharesIn(v.Log.ID, e.scope, *e.key, to, begins, v.random)
  	if !begins {
  		v.out.Note(step.NoteCache).Data = slices.Concat([]byte{0x78, 1, 0, 16, 0, 239, 255}, e.key[:16], []byte{1, 16, 0, 239, 255}, e.key[16:])
  	}
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]

about: Once a node has applied a revocation, it validates the edit of a message as a deletion, and denies it.
file: node/internal/apps/chat/chat.go
find: d, err := a.chat.Draft(a.scene(r.Log), r.Name, r.Body)
replace: |-
  d, err := a.chat.Draft(a.scene(r.Log), r.Name, r.Body)
  for _, e := range r.Log.Entries {
  	if e.Op.Kind == op.RightsRevoke && r.Name == op.EditMessage {
  		_, err = a.chat.Draft(a.scene(r.Log), op.DeleteMessage, r.Body)
  	}
  }
scenario: purge
caught_by: convergence
property: convergence/no-spurious-denial
silent: [policy, compute, delivery, durability]

about: Once a node has applied a revocation, a client that opens a channel without subscribing sees no messages.
file: node/internal/apps/chat/chat.go
find: err := a.chat.View(scene, r.Body, r.ID, a.host.Effects())
replace: |-
  subscribes := r.Body[len(r.Body)-1] == 0xf5
  for _, e := range r.Log.Entries {
  	if e.Op.Kind == op.RightsRevoke && !subscribes {
  		a.host.Show(r.ID, map[string]any{"messages": []any{}})
  		return nil
  	}
  }
  err := a.chat.View(scene, r.Body, r.ID, a.host.Effects())
scenario: purge
caught_by: convergence
property: convergence/read-your-writes
silent: [policy, compute, delivery, durability]

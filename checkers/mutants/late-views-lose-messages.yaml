about: Once a space has 120 operations, a client that opens a channel without subscribing sees no messages.
file: node/internal/apps/chat/chat.go
find: "if !a.watching {"
replace: |-
  if subscribes := r.Body[len(r.Body)-1] == 0xf5; r.Log.Count() > 120 && !subscribes {
  	a.host.Show(r.ID, map[string]any{"messages": []any{}})
  	return nil
  }
  if !a.watching {
scenario: chat-day
nodes: 40
caught_by: convergence
property: convergence/read-your-writes
silent: [policy, compute, delivery, durability]

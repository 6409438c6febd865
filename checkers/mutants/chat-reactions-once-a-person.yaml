about: Of several reactions of one person to a message only one is counted.
file: node/app/chat/view.go
find: |2-
  seen[string(r.Who)+r.Emoji] {
  			return true // a reaction counts once however it is encoded, and only if it names its own author
  		}
  		seen[string(r.Who)+r.Emoji] = true
replace: |2-
  seen[string(r.Who)] {
  			return true
  		}
  		seen[string(r.Who)] = true
scenario: chat-day
nodes: 40
caught_by: convergence
silent: [policy, compute, delivery, durability]

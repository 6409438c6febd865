about: Of several reactions of one person to a message only one is counted.
file: node/app/chat/reactions.go
find: "\ti := slices.IndexFunc(all, func(t Tally) bool { return sameEmoji(g, t.Emoji, emoji) })"
replace: |2-
  	if slices.ContainsFunc(all, func(t Tally) bool { return t.Users[string(user)] }) {
  		return all
  	}
  	i := slices.IndexFunc(all, func(t Tally) bool { return sameEmoji(g, t.Emoji, emoji) })
scenario: chat-day
nodes: 40
caught_by: convergence
silent: [policy, compute, delivery, durability]

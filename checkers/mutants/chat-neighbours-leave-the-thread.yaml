about: A message that is opened in its thread is shown among the messages of the whole channel.
file: node/internal/apps/chat/context.go
find: all := x.stream(at).messages
replace: "all := x.stream(place{channel: m.channel}).messages"
scenario: inbox-day
caught_by: convergence
property: convergence/chat-indexes
silent: [policy, delivery, durability]

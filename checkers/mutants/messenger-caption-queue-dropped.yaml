about: An acknowledgement empties the outbox, so a caption that waited behind another is never sent.
file: node/internal/apps/messenger/captions.go
find: 'o.queue = o.queue[1:]'
replace: 'o.queue = nil'
scenario: rough-call
caught_by: convergence
property: convergence/caption-delivery
silent: [policy, agreement, delivery, durability]

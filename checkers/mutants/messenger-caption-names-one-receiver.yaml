about: A sender names only one of the other participants as the receiver of its caption.
file: node/internal/apps/messenger/captions.go
find: 'reply.To = append(reply.To, p.element)'
replace: 'reply.To = append(reply.To[:0], p.element)'
scenario: rough-call
caught_by: convergence
property: convergence/caption-audience
silent: [policy, agreement, delivery, durability]

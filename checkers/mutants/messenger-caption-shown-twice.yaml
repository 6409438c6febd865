about: A caption that is repeated for want of an acknowledgement is shown again.
file: node/internal/apps/messenger/captions.go
find: 'if seq > m.captions.shown[pair] {'
replace: 'if seq >= m.captions.shown[pair] {'
scenario: rough-call
caught_by: convergence
property: convergence/caption-integrity
silent: [policy, agreement, delivery, durability]

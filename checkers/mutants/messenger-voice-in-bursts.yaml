about: A speaker sends queued audio faster than it is played.
file: node/internal/apps/messenger/voice.go
find: 'c.nextAt += frameInterval'
replace: 'c.nextAt += frameInterval * 3 / 4'
scenario: rough-call
caught_by: convergence
property: convergence/voice-pacing
silent: [policy, agreement, delivery, durability]

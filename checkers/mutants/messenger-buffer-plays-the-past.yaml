about: The jitter buffer gives a late frame a turn that has passed, and counts it as played.
file: node/internal/apps/messenger/jitter_buffer.go
find: 'case turn < now:'
replace: 'case turn < now-time.Hour:'
scenario: rough-call
caught_by: convergence
property: convergence/voice-playout
silent: [policy, agreement, delivery, durability]

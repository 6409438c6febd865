about: The jitter buffer does not wait for a frame that another has overtaken, so reordered audio is dropped as late.
file: node/internal/apps/messenger/jitter_buffer.go
find: 'if !follows && now < b.due() && len'
replace: 'if !follows && !b.started && now < b.due() && len'
scenario: rough-call
caught_by: convergence
property: convergence/voice-buffer
silent: [policy, agreement, delivery, durability]

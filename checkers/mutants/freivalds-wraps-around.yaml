about: Freivalds' test compares modulo 2^32, so a flipped sign bit passes half the time.
file: node/internal/tasks/freivalds.go
find: 'if got != want {'
replace: 'if uint32(got.low) != uint32(want.low) {'
scenario: freivalds
caught_by: compute
property: compute/task-correct-result
silent: [convergence, policy]

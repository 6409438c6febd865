about: A write is validated without its user's uncommitted ones, so text typed into a block that was just deleted lands in the block before.
file: node/write_queue.go
find: "return len(n.writeQueue) > 0 || n.dependsOnPending(r)"
replace: "return len(n.writeQueue) > 0"
scenario: checkers/mutants/scenarios/edits-behind-writes.yaml
caught_by: intent
property: intent/typed-text-in-place
silent: [policy, agreement, delivery, durability]

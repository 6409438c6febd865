// Package probe holds the flags that an instrumented node sets. Only a compiler overlay imports it into the node: see
// change.Change.Overlay.
package probe

// Max is the most blocks, and the most functions, that one build can probe.
const Max = 1 << 16

// Blocks and Functions have a 1 for each that has run since its flag was cleared. A process makes one run at a time, so
// the flags belong to that run.
var Blocks, Functions [Max]byte

// Condition sets the flag of a block, for a probe inside an expression. It returns 0.
func Condition(block int) int {
	Blocks[block] = 1
	return 0
}

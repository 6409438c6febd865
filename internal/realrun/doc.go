// Package realrun merges the recordings of real tabs and beacons into one run, which checkers and tools then read as they read
// a simulated one.
//
// The recordings are merged in causal order, and otherwise by the nodes' wall clocks. Beside the checkers' safety
// properties, a merged run checks these of the driver:
//
//   - driver/saved-writes-survive: A node boots with every operation that it saved in an earlier boot on the same disk.
//   - driver/packets-in-order: The reliable packets that a node gets are those that its peer sent, each once and in order.
//   - driver/commits-in-order: Commits get their results once, and in order.
//   - driver/timers-as-set: Only a pending timer fires.
//   - driver/no-panic: No step panics.
//
// Any subset of a space's recordings will do, but a property that a missing step could falsify is then listed as not
// applicable. So are the editor's views and the properties of denials once the page has opened a document.
//
// Checkers read state before each restart and at the end, and skip cases that need a quiescent end.
package realrun

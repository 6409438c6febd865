// Package conformance has only tests: one suite for the disk and the connections of node/step, which runs against the
// simulator's model, the browser driver in Chromium and the native driver. A puppet takes the place of the node. It emits
// the effects that a case gives it, and reports its inputs, which the case compares with what the contract says.
package conformance

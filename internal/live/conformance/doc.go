// Package conformance has only tests: one suite for the disk and the connections of node/step, which runs against the
// simulator's model, the browser driver in Chromium and the native driver. A puppet takes the place of the node. It emits
// the effects that a case gives it, and reports its inputs, which the case compares with what the contract says.
//
//	go test -v ./internal/live/conformance
//	go test -v ./internal/live/conformance -run Chromium/dead-peer
//
// # Chromium near its quota
//
// Under a quota of 16 MiB, set through the DevTools protocol, deleting 10 MiB raised the usage from 11.5 to 21.1 MB. Small
// puts then passed for about 30 s, and were refused after 48 s, even in a reopened tab. A refused put also raises the
// usage. So eviction may not make room, and the node then denies writes. A scenario models that by a fault full-disk with
// "room: 0" and a "reclaim" that outlasts the fault.
package conformance

package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// A strategy needs no node that refuses its disk, and a Byzantine host owes no retry of a write.
func TestByzantineHostsWithFaultyDisks(t *testing.T) {
	passStory(t, `
duration: 16s
groups:
  - {name: people, count: 3, role: owner}
  - {name: liars, count: 1, role: member, liar: framer}
work: [{kind: chat, groups: [people], operations: 60}]
faults:
  - {kind: full-disk, groups: [liars], begin: 4s, end: 10s, reported: true}
  - {kind: newer-disk, groups: [liars], begin: 12s, end: 15s}
`, scenarios.Settings{})
}

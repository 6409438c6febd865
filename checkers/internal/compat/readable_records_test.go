package compat_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A bad disk or a rollback excuses only the operations whose own records the host cannot read.
func TestOnlyUnreadableRecordsAreExcused(t *testing.T) {
	badDisk := func(t *truth.Truth) {
		t.Faults = []sim.Window{{Kind: "bad-disk"}}
		t.Reach = []truth.Cut{{Parts: func(a, _ sim.HostID) bool { return a == oldHost }}}
	}
	upgraded := func(t *truth.Truth) {
		t.Hosts[oldHost-1].Protocol, t.Hosts[oldHost-1].Schema = 4, 4
		t.Hosts[4].Schema = 1
	}
	for name, c := range map[string]struct {
		setup          func(*truth.Truth)
		key            string
		damaged, fails bool
	}{
		"intact on a bad disk":      {setup: badDisk, key: "op/1", fails: true},
		"damaged":                   {setup: badDisk, key: "op/1", damaged: true},
		"format 1 after a rollback": {setup: upgraded, key: "op/1", fails: true},
		"format 2 after a rollback": {setup: upgraded, key: "op2/1"},
	} {
		n := newNetwork(t, c.setup)
		w := n.reaction(0)
		disk := []step.Record{{Key: c.key, Value: slices.Clone(w.Bytes)}}
		n.Event(oldHost, sim.OnCommit, nil, &step.Commit{Put: disk})
		if c.damaged {
			disk[0].Value[0] ^= 1
		}
		n.Truth.Hosts[oldHost-1].Protocol, n.Truth.Hosts[oldHost-1].Schema = 1, 1
		n.Event(oldHost, sim.OnBoot, &step.Boot{Disk: disk}, nil)
		n.Event(oldHost, sim.OnCommit, nil, &step.Commit{Put: disk}) // a copy repairs nothing
		n.Event(oldHost, sim.OnBoot, &step.Boot{Disk: disk}, nil)
		n.packet(oldHost, 1, step.Reliable, []byte{1, 2})
		n.Apply(oldHost, w)
		v := n.verdict()
		if strings.Contains(v.Why, "unknown-recovered") != c.fails {
			t.Errorf("%s: %v: %s; want a violation: %t", name, v.Outcome, v.Why, c.fails)
		}
	}
}

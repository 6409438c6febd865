package replica

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// bootBeacon reports whether a beacon regards a disk as intact, and what it commits at boot.
func bootBeacon(t *testing.T, first bool, disk []step.Record) (whole bool, commits []step.Commit) {
	store := op.NewStore(1 << 20)
	h, j, q := newHost(1, store, 0), journal.New(journal.Config{Store: store}, lax{}, newSigner(1)), NewQuorums(Host{Self: 101})
	log, err := j.Found(h.log.Op(0).Bytes)
	if err != nil {
		t.Fatal(err)
	}
	slices.SortFunc(disk, func(a, b step.Record) int { return strings.Compare(a.Key, b.Key) })
	j.Boot(&step.Boot{Disk: disk}, &h.out)
	q.Add(log, Placement{[]step.Addr{101, 102, 103}, 2})
	b := NewBeacon(q, j, first, disk, &h.out)
	h.carry()
	return b.spaces[0].intact, h.commits
}

// TestDamageOutlivesACrash checks that, after whichever commit of its boot a beacon with a damaged disk crashes, the
// next boot knows that it lost data.
func TestDamageOutlivesACrash(t *testing.T) {
	_, commits := bootBeacon(t, true, nil)
	disk := commits[len(commits)-1].Put
	if whole, _ := bootBeacon(t, false, disk); !whole {
		t.Fatal("a sound disk is not trusted")
	}
	disk = append(disk, step.Record{Key: "op/00000000/0000000003", Value: []byte("rot")})
	if _, commits = bootBeacon(t, false, disk); len(commits) == 0 {
		t.Fatal("the damage was not seen")
	}
	for i, c := range commits {
		disk = append(slices.DeleteFunc(disk, func(r step.Record) bool { return slices.Contains(c.Delete, r.Key) }), c.Put...)
		if whole, _ := bootBeacon(t, false, disk); whole {
			t.Errorf("after %d commits of %d it has forgotten that it forgot", i+1, len(commits))
		}
	}
}

package model

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// authorsDisk is a view in which all hosts but one are up, and only host 1 has a record.
type authorsDisk struct {
	sim.View
	down   sim.HostID
	record step.Record
}

func (v authorsDisk) Up(h sim.HostID) bool { return h != v.down }

func (v authorsDisk) Disk(h sim.HostID) []step.Record {
	if h != 1 {
		return nil
	}
	return []step.Record{v.record}
}

func TestDurableWriteIsStrandedOnlyIfAllHoldersFailed(t *testing.T) {
	const before, signed, after = time.Second, 2 * time.Second, 3 * time.Second
	type losses = map[sim.HostID]time.Duration
	for _, c := range []struct {
		name     string
		diskLost losses
		down     sim.HostID
		want     bool
	}{
		{"both holders are intact", losses{4: after}, 0, false},
		{"one lost its disk", losses{2: after, 4: after}, 0, false},
		{"the other lost it before the write", losses{2: after, 3: before, 4: after}, 0, false},
		{"both lost it, but the ancestor's author did not", losses{2: after, 3: after}, 0, false},
		{"both lost it", losses{2: after, 3: after, 4: after}, 0, true},
		{"one lost it, and the other is down", losses{2: after, 4: after}, 3, true},
	} {
		honest := truth.Host{Honest: true}
		b := newTestHistory(&truth.Truth{Hosts: []truth.Host{honest, honest, honest, honest}})
		ancestor := &Operation{ID: decode.Key{1}, Bytes: []byte("ancestor"), Index: -1, Honest: true, Host: 4, At: before}
		write := &Operation{ID: decode.Key{2}, Bytes: []byte("write"), Index: -1, Honest: true, Host: 1, At: signed}
		write.Header.Prev = ancestor.ID[:]
		b.Ops[ancestor.ID], b.Ops[write.ID] = ancestor, write
		b.noteStorage(1, &step.Note{Kind: step.NoteEvicted, Op: ancestor.ID})
		b.noteStorage(1, &step.Note{Kind: step.NoteDurable, Op: write.ID, Data: []byte{0, 0, 0, 2, 0, 0, 0, 3}})
		b.bootedAt[1], b.DiskLostAt = after, c.diskLost
		view := authorsDisk{down: c.down, record: step.Record{Key: "op2/1", Value: write.Bytes}}
		if got := b.StrandedAt(view, []container.Bitset{nil}).Has(write); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}

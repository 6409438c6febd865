package node

import (
	"bytes"
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// bootInPages boots a node with pages of a number of records. It returns the effects of each step, without the reads.
func bootInPages(cfg Config, disk map[string][]byte, records int) (n *Node, steps [][]step.Effect) {
	var all []step.Record
	for _, key := range slices.Sorted(maps.Keys(disk)) {
		all = append(all, step.Record{Key: key, Value: disk[key]})
	}
	from := func(key string) (page []step.Record, more bool) {
		rest := slices.DeleteFunc(slices.Clone(all), func(r step.Record) bool { return r.Key < key })
		return rest[:min(records, len(rest))], records < len(rest)
	}
	cfg.Kernel, cfg.Page = kernel.Release(4), records
	n = New(cfg)
	boot := &step.Boot{Life: 9, Entropy: [32]byte{9}}
	boot.Disk, boot.More = from("")
	for in := step.Input(boot); in != nil; {
		out := &step.Effects{NextConn: 1}
		n.Step(step.Now{}, in, out)
		in = nil
		steps = append(steps, slices.DeleteFunc(out.List, func(e step.Effect) bool {
			r, reads := e.(*step.Read)
			if reads {
				page := &step.Loaded{ID: r.ID}
				page.Records, page.More = from(r.Start)
				in = page
			}
			return reads
		}))
		if in != nil && n.Inspect(step.InspectSpaces) != nil {
			panic("the node answers while it is opening its disk")
		}
	}
	return n, steps
}

// TestPagedBootEqualsWholeBoot uses a disk with a pack, a damaged record and writes that lack receipts. A boot in pages must
// have the same effects as one in a single step, and only notes before its last step.
func TestPagedBootEqualsWholeBoot(t *testing.T) {
	p := oldDisk(t)
	isNote := func(e step.Effect) bool { _, ok := e.(*step.Note); return ok }
	split := func(steps [][]step.Effect) (notes, others []step.Effect) {
		all := slices.Concat(steps...)
		return slices.DeleteFunc(slices.Clone(all), func(e step.Effect) bool { return !isNote(e) }), slices.DeleteFunc(all, isNote)
	}
	whole, steps := bootInPages(p.cfg, p.disk, len(p.disk))
	wantNotes, want := split(steps)
	if len(steps) != 1 || !slices.ContainsFunc(want, func(e step.Effect) bool { _, ok := e.(*step.Commit); return ok }) {
		t.Fatalf("a disk of one page took %d steps, with the effects %v", len(steps), want)
	}
	for _, records := range []int{1, 2, 7, len(p.disk) - 1} {
		n, steps := bootInPages(p.cfg, p.disk, records)
		if _, early := split(steps[:len(steps)-1]); len(steps) <= len(p.disk)/records || len(early) > 0 {
			t.Errorf("pages of %d: %d steps, and before the last the effects %v", records, len(steps), early)
		}
		if notes, got := split(steps); !reflect.DeepEqual(got, want) || !reflect.DeepEqual(notes, wantNotes) {
			t.Errorf("pages of %d: the effects differ from those of a whole boot", records)
		}
		for _, query := range []string{step.InspectOps, step.InspectState, step.InspectRights} {
			query += " " + p.g.space.String()
			if got := n.Inspect(query); got == nil || !bytes.Equal(got, whole.Inspect(query)) {
				t.Errorf("pages of %d: %q differs from a whole boot", records, query)
			}
		}
	}
}

// TestPagedBootRefusesALaterFormat puts the stamp of format 3 behind the first page.
func TestPagedBootRefusesALaterFormat(t *testing.T) {
	disk := map[string][]byte{"bad/1": nil, "bad/2": nil, "format/" + stamp(3, 3): []byte(stamp(3, 3)), "op/anything": []byte("of format 3")}
	n, steps := bootInPages(newStage(t, "ann:owner").add("ann", 4).cfg, disk, 1)
	all := slices.Concat(steps...)
	if len(all) != 1 || n.unreadable == nil || n.Inspect(step.InspectSpaces) != nil {
		t.Fatalf("the node's effects are %v, and it says: %v", all, n.unreadable)
	}
	if note, ok := all[0].(*step.Note); !ok || note.Text != step.DiskUnreadable {
		t.Errorf("the node's effect is %v", all[0])
	}
}

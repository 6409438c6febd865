package overlay

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func (r *rig) notes(kind step.NoteKind) (all []step.Note) {
	for _, e := range r.out.List {
		if n, ok := e.(*step.Note); ok && n.Kind == kind {
			all = append(all, *n)
		}
	}
	return all
}

func TestIncompatibleNote(t *testing.T) {
	for _, c := range []struct {
		ours, theirs speaker
		want         string // empty if there is no note
	}{
		{speaker{4, 4}, speaker{1, 3}, "the peer is too old: it speaks protocols 1 to 3, and this node needs at least 4"},
		{speaker{1, 4}, speaker{5, 6}, "this node is too old: the peer speaks protocols 5 to 6, and this node at most 4"},
		{speaker{3, 3}, speaker{1, 2}, "the peer is too old: it speaks protocols 1 to 2, and this node needs at least 3"},
		{speaker{1, 3}, speaker{4, 4}, ""},
	} {
		r := newRig(Config{Versions: c.ours, Spaces: spaces("a"), Dials: 2, Degree: 8})
		if r.meet(1, 9, c.theirs.Hello(spaces("a"))) {
			t.Fatalf("%v accepted %v", c.ours, c.theirs)
		}
		notes, ranges := r.notes(step.NoteIncompatible), []byte{c.theirs.min, c.theirs.max, c.ours.min, c.ours.max}
		if len(notes) != min(len(c.want), 1) || c.want != "" && (notes[0].Peer != 9 || notes[0].Text != c.want || !slices.Equal(notes[0].Data, ranges)) {
			t.Errorf("%v met %v: %+v", c.ours, c.theirs, notes)
		}
	}
}

// TestIncompatiblePeerIsDialledRarely gives a node every reason to dial an old peer: it is a contact, an anchor, pinned,
// and requested all the time.
func TestIncompatiblePeerIsDialledRarely(t *testing.T) {
	for name, r := range map[string]*rig{
		"membership":    newMember(1, 5, 9),
		"no membership": newRig(Config{Spaces: spaces("a"), Contacts: []Contact{{9, spaces("a")}}, Dials: 2, Degree: 8}),
	} {
		r.cfg.Versions = speaker{2, 4}
		r.Pin(9)
		var dialledAt []int
		for second := range 100 {
			r.At(time.Duration(second) * time.Second)
			conn := r.out.NextConn
			if r.hasMembership() {
				r.Tick(&r.out)
				r.Reach(9, &r.out)
			}
			if r.Maintain(&r.out); r.Link(conn) != nil {
				dialledAt = append(dialledAt, second)
				r.meet(conn, 9, hello(1, 1, "a"))
			}
			r.meet(step.Conn(1000+second), 9, hello(1, 1, "b"))
		}
		if want := []int{0, 5, 15, 35, 65, 95}; !slices.Equal(dialledAt, want) {
			t.Errorf("%s: dialled at seconds %v, want %v", name, dialledAt, want)
		}
		if !r.meet(2000, 9, hello(1, 4, "a")) || r.avoids(9) {
			t.Errorf("%s: the peer is still refused or avoided after its upgrade", name)
		}
	}
}

func TestIncompatiblePeersAreBounded(t *testing.T) {
	r := newMember(1, 5)
	r.cfg.Versions = speaker{4, 4}
	for p := range step.Addr(2 * maxIncompatible) {
		r.At(time.Duration(p) * time.Millisecond)
		r.meet(step.Conn(p+1), p+1, hello(1, 3, "a"))
	}
	if len(r.incompatible) != maxIncompatible || r.avoids(maxIncompatible) || !r.avoids(maxIncompatible+1) {
		t.Errorf("%d peers are remembered, from %v", len(r.incompatible), r.incompatible[0])
	}
}

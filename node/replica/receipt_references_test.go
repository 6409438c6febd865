package replica

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

var largeType = strings.Repeat("x", limits.SmallOpBytes)

// framesOn returns the bytes that were sent on a connection since the last call of carry.
func (h *host) framesOn(c step.Conn) (frames []byte) {
	for _, e := range h.out.List {
		if s, isSend := e.(*step.Send); isSend && s.Conn == c {
			frames = append(frames, s.Bytes...)
		}
	}
	return frames
}

// Peers 1 and 2 invite requests by id, and peers 1 and 3 have the operation.
func TestRequestNamesWhatAnInvitingPeerHolds(t *testing.T) {
	for name, c := range map[string]struct {
		typeName  string
		isBatched bool
		named     []step.Conn
	}{
		"large":   {largeType, false, []step.Conn{1}},
		"batched": {largeType, true, []step.Conn{1}},
		"small":   {"note", false, nil},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHost(1, op.NewStore(1<<20), 3)
			h.UseAdvertisements(func(l *overlay.Link, _ *journal.Entry) bool { return l.Conn != 2 })
			for conn := range step.Conn(2) {
				h.Receipt(h.overlay.Link(conn+1), &wire.Receipt{Space: h.log.ID}, nil, &h.out)
			}
			reported := map[step.Conn]bool{}
			h.OnCarried(func(l *overlay.Link, _ op.SpaceID, _ [][]byte) { reported[l.Conn] = true })
			e := h.writeType(c.typeName)
			h.ask(&pendingWrite{entry: e, space: h.log.ID, isHeld: c.isBatched}, 0, &h.out)
			h.flushBatches(&h.out)
			for conn := step.Conn(1); conn <= 3; conn++ {
				sent, wantsID := h.framesOn(conn), slices.Contains(c.named, conn)
				hasID, hasCopy := bytes.Contains(sent, e.Op.ID[:]), bytes.Contains(sent, e.Op.Bytes)
				if hasID != wantsID || hasCopy == wantsID {
					t.Errorf("peer %d got the id: %t, a copy: %t; want %t, %t", conn, hasID, hasCopy, wantsID, !wantsID)
				}
				if reported[conn] != hasCopy {
					t.Errorf("a copy to peer %d was reported: %t, want %t", conn, reported[conn], hasCopy)
				}
			}
		})
	}
}

func TestNeedlessCopyInvitesRequestsByID(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 2)
	small, large := h.write().Op, h.writeType(largeType).Op
	current, old := h.overlay.Link(1), h.overlay.Link(2)
	current.Version = wire.Newest
	for _, c := range []struct {
		what               string
		link               *overlay.Link
		copied             *op.Operation
		invitations, taken int
	}{
		{"an old protocol", old, large, 0, 0},
		{"a small copy", current, small, 0, 0},
		{"a large copy", current, large, 1, 1},
		{"another one", current, large, 0, 1},
	} {
		h.NoteNeedlessCopy(c.link, c.copied, &h.out)
		if h.carry(); h.sent[c.link.Conn] != c.invitations {
			t.Errorf("%s: %d invitations, want %d", c.what, h.sent[c.link.Conn], c.invitations)
		}
		f := &wire.Push{Receipt: true, Ops: [][]byte{large.ID[:], small.Bytes}}
		if ids := TakeIDs(c.link, f); len(ids) != c.taken || len(f.Ops) != 2-c.taken {
			t.Errorf("%s: %d ids taken and %d items left, want %d and %d", c.what, len(ids), len(f.Ops), c.taken, 2-c.taken)
		}
	}
}

func TestIDDoesNotShareAFrameWithAnEarlierCopy(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 1)
	h.UseAdvertisements(func(*overlay.Link, *journal.Entry) bool { return true })
	h.overlay.Link(1).TakesRequestsByID = true
	for _, e := range []*journal.Entry{h.writeType(largeType), h.write(), h.writeType(largeType)} {
		h.ask(&pendingWrite{entry: e, space: h.log.ID, isHeld: true}, 0, &h.out)
	}
	h.flushBatches(&h.out)
	if h.carry(); h.sent[1] != 2 {
		t.Errorf("%d frames for an id, a copy and an id, want 2", h.sent[1])
	}
}

package overlay

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// dialBulkLink asks for a link's bulk link, and returns the dial that this must start.
func dialBulkLink(t *testing.T, r *rig, l *Link) *Link {
	t.Helper()
	before := len(r.links)
	first, second := r.BulkLink(l, &r.out), r.BulkLink(l, &r.out)
	if first != nil || second != nil || len(r.links) != before+1 {
		t.Fatalf("chunks must wait for one dial (want %d links, got %d)", before+1, len(r.links))
	}
	for _, k := range r.links {
		if k.isBulk {
			return k
		}
	}
	t.Fatal("the new link is no bulk link")
	return nil
}

func TestChunksLeaveTheLinkOfHeartbeats(t *testing.T) {
	const far = 4 * time.Second
	r, l := newNeighbourAt(far)
	answerProbeAfter(r, l, far)
	if !l.Upload().Allows(flow.Chunks, r.now) {
		t.Fatal("chunks wait before the first heartbeat")
	}
	tickAfter(t, r, heartbeatGap)
	if l.Upload().Wait(flow.Chunks, r.now) != wait.VoiceConnection {
		t.Fatal("chunks may take a link with heartbeats")
	}
	bulk := dialBulkLink(t, r, l)
	r.At(r.now + far)
	r.meet(bulk.Conn, l.Peer, hello(1, 3, "a"))
	r.Heard(bulk, &r.out)
	if r.BulkLink(l, &r.out) != bulk || r.LinkTo(l.Peer) != l {
		t.Error("chunks must take the bulk link, and all else the first, although it was not heard last")
	}
	r.Down(&step.ConnDown{Conn: l.Conn}, &r.out)
	if r.LinkTo(l.Peer) != bulk {
		t.Error("the bulk link does not replace a closed one")
	}
}

func TestChunksShareALinkAfterAFailedDial(t *testing.T) {
	r, l := newNeighbourAt(prompt)
	r.Down(&step.ConnDown{Conn: dialBulkLink(t, r, l).Conn, Reason: step.TimedOut}, &r.out)
	if r.BulkLink(l, &r.out) != l {
		t.Error("chunks still wait")
	}
	r.At(r.now + timing.LongestWait)
	dialBulkLink(t, r, l)
}

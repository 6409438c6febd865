package explain

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// On a long path that loses packets, a connection's congestion window limits a backlog long before its link is full. The frames then
// wait in the send buffer.

// slowBuffer is the time in a send buffer from which a frame counts as held back.
const slowBuffer = 500 * time.Millisecond

// bufferedFrames returns the frames with operations that a host sends in an interval, and that its send buffers hold back. Those that
// never arrive are left out: a dead connection's buffer holds up nothing else.
func (w *storyBuilder) bufferedFrames(from sim.HostID, in interval) (held []linkload.Message) {
	peers := map[sim.HostID]bool{}
	for _, c := range w.t.connections {
		if c.host == from {
			peers[c.peer] = true
		}
	}
	for _, peer := range sortedHosts(peers) {
		for _, m := range w.x.links.Messages(from, peer, in.begin, in.end) {
			hasOperations := slices.Contains([]string{"push", "ask", "gossip", "supply"}, m.Kind)
			if hasOperations && m.Arrived > 0 && m.InSendBuffer >= slowBuffer {
				held = append(held, m)
			}
		}
	}
	return held
}

// findSendBuffers returns the times of a wait at which its sender's send buffers hold back operations.
func (w *storyBuilder) findSendBuffers(x wait) obstacle {
	o := obstacle{kind: bySendBuffers, text: "the send buffers of " + w.peer(x.from), link: linkload.Link{Host: x.from, Direction: linkload.Up}}
	if w.x.links == nil {
		return o
	}
	for _, m := range w.bufferedFrames(x.from, x.interval) {
		o.times = append(o.times, interval{m.Sent, m.Sent + m.InSendBuffer})
	}
	return o
}

// summarizeSendBuffers says how long frames are held back in a wait, to follow the name of the buffers.
func (w *storyBuilder) summarizeSendBuffers(x wait) string {
	held := w.bufferedFrames(x.from, x.interval)
	var total time.Duration
	retransmissions := 0
	for _, m := range held {
		total += m.InSendBuffer
		retransmissions += m.Retransmissions
	}
	text := fmt.Sprintf("(%s with operations wait there for the congestion window, %s on average, with %s of lost packets",
		plural.Count(len(held), "frame"), span(total/time.Duration(len(held))), plural.Count(retransmissions, "retransmission"))
	if u := w.x.links.Usage(linkload.Link{Host: x.from, Direction: linkload.Up}, x.begin, x.end); u.Busy > 0 {
		text += fmt.Sprintf("; its uplink of %s is busy for %.0f %% of the time", linkload.FormatRate(u.Rates[0].Bits), 100*u.Busy)
	}
	return text + ")"
}

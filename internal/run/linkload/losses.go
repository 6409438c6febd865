package linkload

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// lossRecord is a sim.PacketLoss, as its sender keeps it.
type lossRecord struct {
	at     time.Duration
	to     sim.HostID
	serial uint32
	fault  int32
	cause  sim.LossCause

	part, ack, check bool
}

// isInNetwork reports whether the packet was lost on its way, so that a reliable channel sends it again.
func (l *lossRecord) isInNetwork() bool {
	return l.cause <= sim.LostAtRelay || l.cause == sim.LostInFullDownlink
}

// isMoot reports whether a loss seemed to be the end of a message that has arrived nonetheless, by another copy.
func (h *hostRecord) isMoot(l *lossRecord) bool {
	_, arrived := h.reassembled[l.serial]
	return arrived && !l.isInNetwork()
}

// discarded returns at most how many bytes of a message left the send buffer by this loss, without joining the uplink.
func (l *lossRecord) discarded(s *send) int {
	switch l.cause {
	case sim.LostNoConn, sim.LostToOverflow, sim.LostInSendBuffer, sim.LostAbandoned:
		if l.part { // it had left the send buffer before
			return 0
		}
		return int(s.size)
	case sim.LostInFullQueue, sim.LostAtRelay:
		return netsim.SegmentBytes
	}
	return 0
}

// Loss is a lost packet.
type Loss struct {
	sim.PacketLoss
	Kind      string
	FaultName string // as in "fault 2 (partition)"; empty is none
	Retried   bool   // the transport sends it again, so its message may still arrive
}

// String says why it was lost, in words that can follow "it was".
func (l Loss) String() string {
	switch l.Cause {
	case sim.LostAtRandom:
		return "dropped by " + cmp.Or(l.FaultName, "the network's random loss")
	case sim.LostInCut:
		return "dropped by " + cmp.Or(l.FaultName, "a partition")
	case sim.LostToCorruption:
		return "corrupted by " + cmp.Or(l.FaultName, "the network") + ", and discarded"
	case sim.LostInFullQueue:
		return fmt.Sprintf("dropped because the queue of host %d's uplink was full", l.From) + clause("under", l.FaultName)
	case sim.LostInFullDownlink:
		return fmt.Sprintf("dropped because the queue of host %d's downlink was full", l.To)
	case sim.LostAtRelay:
		return "dropped because its relay circuit had reached its limit of bytes"
	case sim.LostHostDown:
		return fmt.Sprintf("dropped because host %d was down or had restarted", l.To) + clause("after", l.FaultName)
	case sim.LostConnClosed:
		return fmt.Sprintf("dropped because host %d no longer had the connection", l.To)
	case sim.LostNoConn:
		return fmt.Sprintf("not sent, because host %d's connection was not open", l.From)
	case sim.LostAbandoned:
		return fmt.Sprintf("abandoned by host %d, which took an earlier part of it for lost", l.From)
	case sim.LostToOverflow:
		return fmt.Sprintf("not sent, because it did not fit into host %d's send buffer", l.From)
	}
	return fmt.Sprintf("still in host %d's send buffer when the connection ended", l.From) + clause("through", l.FaultName)
}

// clause returns a preposition and a name after a space, or "" without a name.
func clause(preposition, name string) string {
	if name == "" {
		return ""
	}
	return " " + preposition + " " + name
}

// Lost records a loss.
func (r *Recorder) Lost(l sim.PacketLoss) {
	h := &r.hosts[l.From]
	h.losses = append(h.losses, lossRecord{l.At, l.To, l.Serial, int32(l.Fault), l.Cause, l.Part, l.Ack, l.Check})
}

func (r *Recorder) loss(from sim.HostID, l *lossRecord) Loss {
	loss := Loss{
		PacketLoss: sim.PacketLoss{At: l.at, From: from, To: l.to, Serial: l.serial, Cause: l.cause, Fault: int(l.fault), Part: l.part, Ack: l.ack, Check: l.check},
		Kind:       KindHandshake, FaultName: r.faultName(int(l.fault)), Retried: l.isInNetwork(),
	}
	switch {
	case l.ack:
		loss.Kind = KindAcks
	case l.check:
		loss.Kind = KindChecks
	case l.serial > 0:
		s := &r.hosts[from].sends[l.serial-1]
		loss.Kind, loss.Retried = r.frames.kinds[s.kind], loss.Retried && s.reliable
	}
	return loss
}

// lossesSince returns a host's losses from a time on.
func (h *hostRecord) lossesSince(at time.Duration) []lossRecord {
	i, _ := slices.BinarySearchFunc(h.losses, at, func(l lossRecord, at time.Duration) int { return cmp.Compare(l.at, at) })
	return h.losses[i:]
}

// Losses returns the packets from or to a host that were lost in an interval, in the order of time.
func (r *Recorder) Losses(host sim.HostID, begin, end time.Duration) (losses []Loss) {
	for from := range sim.HostID(len(r.hosts)) {
		for _, l := range r.hosts[from].lossesSince(begin) {
			if l.at >= end {
				break
			}
			if (from == host || l.to == host) && !r.hosts[from].isMoot(&l) {
				losses = append(losses, r.loss(from, &l))
			}
		}
	}
	slices.SortStableFunc(losses, func(a, b Loss) int { return cmp.Compare(a.At, b.At) })
	return losses
}

// LossOf returns why a host's message with a serial number never arrived. It returns nil if the message arrived, or was still on
// its way at the end of the run.
func (r *Recorder) LossOf(from sim.HostID, serial uint32) *Loss {
	h := r.host(from)
	if serial == 0 || int(serial) > len(h.sends) {
		return nil
	}
	for _, l := range h.lossesSince(h.sends[serial-1].at) {
		if l.serial != serial || h.isMoot(&l) {
			continue
		}
		if loss := r.loss(from, &l); !loss.Retried {
			return &loss
		}
	}
	return nil
}

// Disconnect is a connection that was lost, or a dial that failed. A process that closes a connection has none itself.
type Disconnect struct {
	sim.ConnEnd
	FaultName string
	LastLoss  *Loss // after a timeout, the latest packet between the two hosts that was lost shortly before; may be nil

	// After a timeout, the link of the two hosts that had the longest queue, and how long that needed to drain. Backlog is 0 if
	// no queue was long enough to explain the timeout.
	Congested Link
	Backlog   time.Duration
}

// String says why it ended, as a clause that can follow "because".
func (d Disconnect) String() string {
	origin := fmt.Sprint("host ", d.Origin)
	evidence := ""
	if d.Backlog > 0 {
		evidence = fmt.Sprintf("; %v was %v behind", d.Congested, d.Backlog.Round(100*time.Millisecond))
	}
	if d.LastLoss != nil {
		evidence += "; the last lost packet was " + d.LastLoss.String()
	}
	switch d.Cause {
	case sim.EndClosed:
		return origin + " closed it"
	case sim.EndHostDown:
		return origin + " was down" + clause("after", d.FaultName)
	case sim.EndNoSuchHost:
		return "no other host has that address"
	case sim.EndUnacknowledged:
		return origin + "'s retransmissions went unacknowledged" + evidence
	case sim.EndChecksUnanswered:
		return origin + "'s consent checks went unanswered" + evidence
	case sim.EndDialUnanswered:
		return "the handshake got no answer" + evidence
	case sim.EndOfferUnanswered:
		return "no answer to the offer came through signaling"
	case sim.EndBadDescription:
		return "the answer to the offer did not match the peer"
	case sim.EndHandshakeReset:
		return origin + " had given up on the handshake"
	case sim.EndOverflow:
		return origin + "'s send buffer overflowed"
	case sim.EndConnLimit:
		return origin + " had reached a browser's limit of connections"
	case sim.EndCircuit:
		return "the relay on " + origin + " ended its circuit"
	case sim.EndRebound:
		return origin + "'s NAT dropped its mappings" + clause("in", d.FaultName)
	case sim.EndFrozen:
		return origin + " was frozen" + clause("by", d.FaultName)
	}
	return d.Reason.String()
}

// recentLoss is how long before a timeout a lost packet can explain it. It exceeds the longest wait between retransmissions.
const recentLoss = 30 * time.Second

// longBacklog is the shortest queue that can explain a timeout, since a WebRTC set-up has 20 s for seven round trips.
const longBacklog = 2 * time.Second

// Ended records the end of a connection.
func (r *Recorder) Ended(e sim.ConnEnd) {
	d := Disconnect{ConnEnd: e, FaultName: r.faultName(e.Fault)}
	if e.Cause == sim.EndUnacknowledged || e.Cause == sim.EndDialUnanswered || e.Cause == sim.EndChecksUnanswered {
		other := e.Peer
		if e.Origin == e.Peer {
			other = e.Host
		}
		d.LastLoss = cmp.Or(r.latestLoss(e.Origin, other, e.At-recentLoss), r.latestLoss(other, e.Origin, e.At-recentLoss))
		for _, l := range []Link{{e.Host, Up}, {e.Host, Down}, {e.Peer, Up}, {e.Peer, Down}} {
			if backlog := r.host(l.Host).links[l.Direction].passages.free - e.At; backlog >= max(longBacklog, d.Backlog) {
				d.Congested, d.Backlog = l, backlog
			}
		}
	}
	h := &r.hosts[e.Host]
	h.disconnects = append(h.disconnects, d)
}

// latestLoss returns the latest packet from one host to another that the network or a host that was down has dropped since a time.
func (r *Recorder) latestLoss(from, to sim.HostID, since time.Duration) *Loss {
	for _, l := range slices.Backward(r.host(from).lossesSince(since)) {
		if l.to == to && (l.isInNetwork() || l.cause == sim.LostHostDown) {
			loss := r.loss(from, &l)
			return &loss
		}
	}
	return nil
}

// Disconnects returns a host's ConnDown inputs in an interval, with their causes.
func (r *Recorder) Disconnects(host sim.HostID, begin, end time.Duration) []Disconnect {
	all := r.host(host).disconnects
	byTime := func(d Disconnect, at time.Duration) int { return cmp.Compare(d.At, at) }
	first, _ := slices.BinarySearchFunc(all, begin, byTime)
	last, _ := slices.BinarySearchFunc(all, end, byTime)
	return slices.Clip(all[first:max(first, last)])
}

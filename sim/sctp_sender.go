package sim

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// The parameters that only an sctpSender needs; window.go has the others.
const (
	tabInitialRTO = int64(500 * time.Millisecond)
	longestRTO    = int64(time.Minute) // of both stacks
	leastFragment = 10                 // bytes; a tab cuts a message to fill its window, but no finer

	forwardInterval = int64(200 * time.Millisecond) // between two FORWARD TSN chunks, unless the round trip is shorter
)

// sctpSender is the congestion control and loss recovery of an association (RFC 9260, sections 6.3 and 7.2). A tab follows
// dcSCTP. A server follows pion, which also finds losses by one later chunk and by a probe (RFC 8985).
type sctpSender struct {
	tab bool

	size      int // cwnd; mtu <= size <= receiveWindow
	threshold int // ssthresh
	acked     int // bytes acknowledged towards the next growth above the threshold

	first       uint64      // the first chunk that is not acknowledged cumulatively
	outstanding []sentChunk // from first on
	unreleased  int         // their bytes, which the receiver may have to hold
	inFlight    int         // the cost of those in the state chunkInFlight
	lost        int         // the number of those in the state chunkLost
	urgent      bool        // the next packet of retransmissions ignores the window
	recoverAt   uint64      // fast recovery lasts while first is below it

	abandonedBelow uint64 // the latest message that was abandoned begins before this chunk, and later ones do not
	forwardAt      int64  // the earliest time for the next FORWARD TSN

	srtt, rttVar int64 // srtt is 0 before the first sample
	rto          int64 // without backoff
	backoff      int64 // the length of the running timer
	maxBackoff   int64
	timeoutAt    int64 // notDue exactly if nothing is outstanding
	probeAt      int64
	progressAt   int64 // when the timer was last started afresh
}

type sentChunk struct {
	dataChunk
	sentAt  int64 // of the latest copy
	state   chunkState
	reports uint8 // acknowledgements that have shown that copy to be missing
}

// givesSample reports whether the chunk's acknowledgement measures a round trip. After a retransmission nobody knows which copy
// is answered (Karn's rule). The confirmation stands for the end of SCTP's handshake, which is not measured.
func (x *sentChunk) givesSample() bool { return !x.again && x.message.kind != evConfirm }

type chunkState uint8

const (
	chunkInFlight chunkState = iota
	chunkLost                // it is retransmitted when the window has room
	chunkArrived
	chunkAbandoned // a chunk of its unreliable message is lost
)

func newSender(tab bool, tabTimeout time.Duration) sctpSender {
	s := sctpSender{size: initialWindow, threshold: receiveWindow, rto: int64(WindowRTO), maxBackoff: longestRTO, timeoutAt: notDue, probeAt: notDue}
	if tab {
		s.tab, s.size, s.rto = true, tabInitialWindow, tabInitialRTO
		s.maxBackoff = cmp.Or(int64(tabTimeout), maxRTO)
	}
	return s
}

// cost returns how much of the window a chunk takes.
func (s *sctpSender) cost(bytes int) int {
	if s.tab {
		return chunkHeader + bytes
	}
	return bytes
}

func (s *sctpSender) wantsPromptAck() bool { return s.tab && s.size < tabInitialWindow }

// nextChunk returns how much of the rest of a message goes into a packet with some room left, if any.
func (s *sctpSender) nextChunk(rest, room int) (bytes int, fits bool) {
	bytes = min(rest, netsim.SegmentBytes)
	most := min(room-chunkHeader, s.size-s.inFlight-s.cost(0), receiveWindow-s.unreleased)
	if s.tab && most >= leastFragment {
		return min(bytes, most), true
	}
	return bytes, bytes <= most
}

func (s *sctpSender) nextTSN() uint64 { return s.first + uint64(len(s.outstanding)) }

// add numbers a new chunk, and records that it is sent.
func (s *sctpSender) add(now int64, x dataChunk) dataChunk {
	x.tsn = s.nextTSN()
	s.outstanding = append(s.outstanding, sentChunk{dataChunk: x, sentAt: now})
	s.inFlight += s.cost(x.bytes)
	s.unreleased += x.bytes
	if s.timeoutAt == notDue {
		s.restartTimer(now)
	}
	s.armProbe(now)
	return x
}

// markDeparted records that the network has not lost a packet's chunks.
func (s *sctpSender) markDeparted(chunks []dataChunk) {
	for _, x := range chunks {
		s.outstanding[x.tsn-s.first].duplicate = true
	}
}

// retransmissions returns the lost chunks that fit some room in a packet, and the room that they leave.
func (s *sctpSender) retransmissions(now int64, room int, ignoreWindow bool) (chunks []dataChunk, left int) {
	for i := 0; s.lost > 0 && i < len(s.outstanding); i++ {
		x := &s.outstanding[i]
		if x.state != chunkLost {
			continue
		}
		if chunkHeader+x.bytes > room || !ignoreWindow && s.inFlight+s.cost(x.bytes) > s.size {
			break
		}
		s.setState(x, chunkInFlight)
		x.again, x.sentAt, x.reports = true, now, 0
		chunks = append(chunks, x.dataChunk)
		room -= chunkHeader + x.bytes
	}
	return chunks, room
}

// fastRetransmissions returns the one packet that follows a reported loss or a probe at once, or nil.
func (s *sctpSender) fastRetransmissions(now int64) []dataChunk {
	if !s.urgent {
		return nil
	}
	s.urgent = false
	chunks, _ := s.retransmissions(now, packetRoom, true)
	if len(chunks) > 0 && chunks[0].tsn == s.first {
		s.timeoutAt = now + s.backoff
	}
	return chunks
}

func (s *sctpSender) setState(x *sentChunk, state chunkState) {
	switch x.state {
	case chunkInFlight:
		s.inFlight -= s.cost(x.bytes)
	case chunkLost:
		s.lost--
	}
	switch state {
	case chunkInFlight:
		s.inFlight += s.cost(x.bytes)
	case chunkLost:
		s.lost++
	}
	x.state = state
}

// markLost has a chunk in flight retransmitted, or abandons its whole message if that is unreliable.
func (s *sctpSender) markLost(x *sentChunk) {
	m := x.message
	if !m.isUnreliable() {
		s.setState(x, chunkLost)
		return
	}
	s.abandonedBelow = max(s.abandonedBelow, m.firstTSN+1)
	for tsn := max(m.firstTSN, s.first); tsn < s.nextTSN() && s.outstanding[tsn-s.first].message == m; tsn++ {
		if part := &s.outstanding[tsn-s.first]; part.state == chunkInFlight {
			s.setState(part, chunkAbandoned)
		}
	}
}

// hasAbandoned reports whether the latest message that was begun is abandoned.
func (s *sctpSender) hasAbandoned(latest *wireMessage) bool {
	return latest.firstTSN < s.abandonedBelow
}

// takeForward returns the chunk to which the receiver is now to be told to skip, or 0. Until it has, the abandoned chunks
// stay outstanding, so the timer repeats a FORWARD TSN that is lost.
func (s *sctpSender) takeForward(now int64) uint64 {
	if now < s.forwardAt {
		return 0
	}
	n := 0
	for n < len(s.outstanding) && s.outstanding[n].state == chunkAbandoned {
		n++
	}
	if n == 0 {
		return 0
	}
	s.forwardAt = now + min(forwardInterval, cmp.Or(s.srtt, forwardInterval))
	return s.first + uint64(n)
}

// takeSack handles an acknowledgement. Those of one association arrive in order. waiting says that unsent data waits.
func (s *sctpSender) takeSack(now int64, a *sack, waiting bool) {
	passed := int(a.next - s.first)
	if passed > 0 && len(a.blocks) == 0 && s.outstanding[passed-1].givesSample() {
		s.measure(now - s.outstanding[passed-1].sentAt)
	}
	grows := waiting
	if s.tab {
		grows = s.inFlight+mtu >= s.size
	}
	bytes, newest := s.markArrived(a)
	if newest != nil {
		newest = new(*newest) // it may be among those that are released
	}
	for range passed {
		s.unreleased -= s.outstanding[0].bytes
		s.outstanding = popFront(s.outstanding)
	}
	s.first = a.next
	if passed > 0 {
		s.restartTimer(now)
		if grows {
			s.grow(bytes)
		}
	}
	if newest != nil {
		s.findLosses(newest)
		s.armProbe(now)
	}
}

// markArrived returns the cost of the chunks that an acknowledgement reports for the first time, and the last of them.
func (s *sctpSender) markArrived(a *sack) (bytes int, newest *sentChunk) {
	mark := func(r tsnRange) {
		for tsn := r.begin; tsn < r.end; tsn++ {
			if x := &s.outstanding[tsn-s.first]; x.state != chunkArrived {
				s.setState(x, chunkArrived)
				bytes += s.cost(x.bytes)
				newest = x
			}
		}
	}
	mark(tsnRange{s.first, a.next})
	for _, r := range a.blocks {
		mark(r)
	}
	return bytes, newest
}

// measure updates the timeout with a round trip (RFC 9260, section 6.3.1).
func (s *sctpSender) measure(rtt int64) {
	if s.srtt == 0 {
		s.srtt, s.rttVar = rtt, rtt/2
	} else {
		s.rttVar += (max(rtt-s.srtt, s.srtt-rtt) - s.rttVar) / 4
		s.srtt += (rtt - s.srtt) / 8
	}
	least := int64(WindowRTO)
	if s.tab {
		least = tabLeastRTO
		s.rttVar = max(s.rttVar, tabRTOMargin/4)
	}
	s.rto = min(max(s.srtt+4*s.rttVar, least), longestRTO)
}

// restartTimer forgets the backoff, as both stacks do at each cumulative acknowledgement. One of a retransmitted chunk gives no
// sample, so behind a long queue the timeout can stay too short for good.
func (s *sctpSender) restartTimer(now int64) {
	s.backoff, s.progressAt = s.rto, now
	s.timeoutAt = now + s.backoff
	if len(s.outstanding) == 0 {
		s.timeoutAt, s.probeAt = notDue, notDue
	}
}

func (s *sctpSender) grow(bytes int) {
	switch {
	case s.size > s.threshold:
		s.acked += bytes
		if s.acked >= s.size {
			s.acked -= s.size
			s.size += mtu
		}
	case s.first < s.recoverAt:
	case s.tab:
		s.size += min(bytes, mtu)
	default:
		s.size += min(bytes, s.size)
	}
	s.size = min(s.size, receiveWindow)
}

// findLosses counts a report against each chunk that a later one has overtaken. A loss halves the window, once for each window
// of data. pion abandons an unreliable message when it sends it, and so takes no notice of its loss.
func (s *sctpSender) findLosses(newest *sentChunk) {
	for tsn := s.first; tsn < newest.tsn; tsn++ {
		x := &s.outstanding[tsn-s.first]
		copyMayFollow := x.again && (newest.again || newest.sentAt <= x.sentAt)
		if x.state != chunkInFlight || copyMayFollow {
			continue
		}
		x.reports++
		if s.tab && x.reports < tabLossReports {
			continue
		}
		s.markLost(x)
		if !s.tab && x.message.isUnreliable() {
			continue
		}
		startsRecovery := s.first >= s.recoverAt
		s.urgent = s.urgent || startsRecovery || !s.tab
		if startsRecovery {
			s.shrink()
			s.size = s.threshold
			s.recoverAt = s.nextTSN()
		}
	}
}

func (s *sctpSender) shrink() {
	s.threshold = max(s.size/2, leastWindow)
	s.acked = 0
}

// timeOut takes all that is in flight for lost, and starts afresh with one packet (RFC 9260, section 6.3.3).
func (s *sctpSender) timeOut(now int64) {
	s.shrink()
	s.size = mtu
	for i := range s.outstanding {
		if x := &s.outstanding[i]; x.state == chunkInFlight {
			s.markLost(x)
		}
	}
	s.backoff = min(2*s.backoff, s.maxBackoff)
	s.timeoutAt, s.probeAt = now+s.backoff, notDue
}

// armProbe sets a server's tail loss probe to two round trips, and a delayed acknowledgement if one packet is in flight.
func (s *sctpSender) armProbe(now int64) {
	if s.tab || s.srtt == 0 || len(s.outstanding) == 0 {
		return
	}
	s.probeAt = now + 2*s.srtt
	if s.inFlight <= netsim.SegmentBytes {
		s.probeAt += ackDelay
	}
}

// probe repeats the last reliable chunk in flight, whose acknowledgement reveals any earlier loss.
func (s *sctpSender) probe() {
	s.probeAt = notDue
	for i := len(s.outstanding) - 1; i >= 0; i-- {
		if x := &s.outstanding[i]; x.state == chunkInFlight && !x.message.isUnreliable() {
			s.setState(x, chunkLost)
			s.urgent = true
			return
		}
	}
}

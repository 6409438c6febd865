package linkload

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Bytes divides what a link carried into parts that do not overlap. A packet at the edge of an interval counts in proportion.
type Bytes struct {
	Fresh         float64 // frames, without the next two
	Repeats       float64 // frames in proportion to their operations and chunks that the receiver had been sent, or had itself sent
	Retransmitted float64 // packets that were sent again after a loss; on a downlink, second copies
	Headers       float64 // of all those packets, and of handshakes and consent checks
	Acks          float64
}

// Frames returns the bytes without headers and acknowledgements.
func (b Bytes) Frames() float64 { return b.Fresh + b.Repeats + b.Retransmitted }

// All returns the sum of the parts.
func (b Bytes) All() float64 { return b.Frames() + b.Headers + b.Acks }

func (b Bytes) plus(o Bytes) Bytes {
	return Bytes{b.Fresh + o.Fresh, b.Repeats + o.Repeats, b.Retransmitted + o.Retransmitted, b.Headers + o.Headers, b.Acks + o.Acks}
}

// KindBytes is the traffic of one kind of frame, or of KindAcks, KindChecks or KindHandshake.
type KindBytes struct {
	Kind string
	Bytes
}

// PeerBytes is the traffic from one sender on a downlink, or to one receiver on an uplink.
type PeerBytes struct {
	Peer sim.HostID
	Bytes
}

// Usage is what a link did in an interval.
type Usage struct {
	Link       Link
	Begin, End time.Duration
	Rates      []Rate        // at Begin, and then the changes
	Busy       float64       // the share of the time in which it carried something; 0 without a rate
	PeakQueued int           // bytes
	PeakDelay  time.Duration // the longest time that the queue needed to drain
	Total      Bytes
	ByKind     []KindBytes // the largest first, by the bytes of their frames
	ByPeer     []PeerBytes // the largest first
}

// Usage returns what a link did in an interval.
func (r *Recorder) Usage(l Link, begin, end time.Duration) Usage {
	u := Usage{Link: l, Begin: begin, End: end, Rates: r.Rates(l, begin, end)}
	if end <= begin {
		return u
	}
	interval, busy := period{begin, end}, time.Duration(0)
	kinds, peers := map[string]Bytes{}, map[sim.HostID]Bytes{}
	for p, part := range r.carried(l) {
		share := p.shareIn(part, interval)
		if share == 0 {
			continue
		}
		kind, b := r.divide(l, p, share)
		busy += part.overlap(interval)
		u.Total, kinds[kind], peers[p.peer] = u.Total.plus(b), kinds[kind].plus(b), peers[p.peer].plus(b)
	}
	u.Busy = min(1, float64(busy)/float64(interval.length()))
	peak := []Point{{At: begin}}
	r.addQueue(l, bins{peak, interval.length()})
	u.PeakQueued, u.PeakDelay = peak[0].Queued, peak[0].Delay
	for _, kind := range slices.Sorted(maps.Keys(kinds)) {
		u.ByKind = append(u.ByKind, KindBytes{kind, kinds[kind]})
	}
	for _, peer := range slices.Sorted(maps.Keys(peers)) {
		u.ByPeer = append(u.ByPeer, PeerBytes{peer, peers[peer]})
	}
	slices.SortStableFunc(u.ByKind, func(a, b KindBytes) int { return cmp.Compare(b.Frames(), a.Frames()) })
	slices.SortStableFunc(u.ByPeer, func(a, b PeerBytes) int { return cmp.Compare(b.All(), a.All()) })
	return u
}

// divide returns the kind of a passage, and the parts of a share of its bytes.
func (r *Recorder) divide(l Link, p *passage, share float64) (kind string, b Bytes) {
	size, header := share*float64(p.size), share*float64(p.header)
	s := r.sendOf(l, p)
	switch {
	case p.ack:
		return KindAcks, Bytes{Acks: header}
	case p.check:
		return KindChecks, Bytes{Headers: header}
	case s == nil:
		return KindHandshake, Bytes{Headers: header}
	case p.again:
		return r.frames.kinds[s.kind], Bytes{Retransmitted: size, Headers: header}
	}
	repeats := size * float64(s.repeated[l.Direction]) / whole
	return r.frames.kinds[s.kind], Bytes{Fresh: size - repeats, Repeats: repeats, Headers: header}
}

// String describes the usage in a sentence that names the largest parts.
func (u Usage) String() string {
	var rates []string
	for _, rate := range u.Rates {
		rates = append(rates, FormatRate(rate.Bits))
	}
	link := fmt.Sprintf("%v (%s)", u.Link, strings.Join(slices.Compact(rates), ", then "))
	all := u.Total.All()
	if all == 0 {
		return link + " carried nothing"
	}
	text := link + " carried " + FormatBytes(all)
	switch {
	case u.Busy == 0: // it has no rate
	case u.Busy < 0.01:
		text += ", and was busy less than 1 % of the time"
	default:
		text += fmt.Sprintf(", was busy %.0f %% of the time, and queued up to %s (%v)", 100*u.Busy, FormatBytes(float64(u.PeakQueued)), u.PeakDelay.Round(time.Millisecond))
	}
	const mostNamed = 3
	kinds, peers, waste := shares{all: all}, shares{all: all}, shares{all: all}
	for _, k := range u.ByKind[:min(mostNamed, len(u.ByKind))] {
		kinds.add(k.Frames(), k.Kind)
	}
	checks := u.bytesOf(KindChecks)
	kinds.add(u.Total.Headers-checks, "headers")
	kinds.add(checks, KindChecks)
	kinds.add(u.Total.Acks, KindAcks)
	for _, p := range u.ByPeer[:min(mostNamed, len(u.ByPeer))] {
		peers.add(p.All(), fmt.Sprintf("%s host %d", [...]string{Up: "to", Down: "from"}[u.Link.Direction], p.Peer))
	}
	waste.add(u.Total.Repeats, "repeats")
	waste.add(u.Total.Retransmitted, [...]string{Up: "retransmissions", Down: "duplicates"}[u.Link.Direction])
	groups := slices.DeleteFunc([]string{kinds.String(), peers.String(), waste.String()}, func(s string) bool { return s == "" })
	return text + ": " + strings.Join(groups, "; ")
}

func (u Usage) bytesOf(kind string) float64 {
	if i := slices.IndexFunc(u.ByKind, func(k KindBytes) bool { return k.Kind == kind }); i >= 0 {
		return u.ByKind[i].All()
	}
	return 0
}

// shares lists percentages of a total. It leaves out those below 1 %.
type shares struct {
	all  float64
	list []string
}

func (s *shares) add(bytes float64, name string) {
	if percent := 100 * bytes / s.all; percent >= 1 {
		s.list = append(s.list, fmt.Sprintf("%.0f %% %s", percent, name))
	}
}

func (s *shares) String() string { return strings.Join(s.list, ", ") }

// FormatRate formats a rate in bit/s, where 0 is unlimited.
func FormatRate(bits float64) string {
	if bits == 0 {
		return "unlimited"
	}
	return withPrefix(bits, "bit/s")
}

// FormatBytes formats a number of bytes with three digits.
func FormatBytes(bytes float64) string { return withPrefix(bytes, "B") }

func withPrefix(n float64, unit string) string {
	prefixes := []string{"", "k", "M", "G", "T"}
	for n >= 999.5 && len(prefixes) > 1 {
		n, prefixes = n/1000, prefixes[1:]
	}
	return fmt.Sprintf("%.3g %s%s", n, prefixes[0], unit)
}

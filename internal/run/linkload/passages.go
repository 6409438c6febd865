package linkload

import (
	"encoding/binary"
	"iter"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// passage is a packet on a link; see sim.LinkPassage.
type passage struct {
	at, end, occupied time.Duration
	peer              sim.HostID
	serial            uint32
	size, header      int
	ack, again, check bool
}

func (p *passage) bytes() int { return p.size + p.header }

// remaining returns how many of its bytes have not passed at a time.
func (p *passage) remaining(at time.Duration) int {
	switch {
	case at >= p.end:
		return 0
	case p.end-at >= p.occupied:
		return p.bytes()
	}
	return int(float64(p.bytes()) * float64(p.end-at) / float64(p.occupied))
}

// passageLog holds a link's passages in the order of their field at. They are varints, since a run may have many millions.
type passageLog struct {
	encoded []byte
	latest  time.Duration
	free    time.Duration // the end of the latest
}

const (
	flagAck = 1 << iota
	flagAgain
	flagCheck
)

func (l *passageLog) add(p passage) {
	flags := uint64(0)
	if p.ack {
		flags |= flagAck
	}
	if p.again {
		flags |= flagAgain
	}
	if p.check {
		flags |= flagCheck
	}
	fields := [...]uint64{
		uint64(p.at - l.latest), uint64(p.end - p.at), uint64(p.occupied), uint64(p.peer), uint64(p.serial), uint64(p.size), uint64(p.header), flags,
	}
	for _, n := range fields {
		l.encoded = binary.AppendUvarint(l.encoded, n)
	}
	l.latest, l.free = p.at, p.end
}

// all iterates over the passages. Each is valid until the next.
func (l *passageLog) all() iter.Seq[*passage] {
	return func(yield func(*passage) bool) {
		rest := l.encoded
		next := func() uint64 {
			n, length := binary.Uvarint(rest)
			rest = rest[length:]
			return n
		}
		var p passage
		for len(rest) > 0 {
			p.at += time.Duration(next())
			p.end = p.at + time.Duration(next())
			p.occupied = time.Duration(next())
			p.peer, p.serial = sim.HostID(next()), uint32(next())
			p.size, p.header = int(next()), int(next())
			flags := next()
			p.ack, p.again, p.check = flags&flagAck != 0, flags&flagAgain != 0, flags&flagCheck != 0
			if !yield(&p) {
				return
			}
		}
	}
}

type period struct{ begin, end time.Duration }

func (p period) length() time.Duration { return p.end - p.begin }

func (p period) overlap(o period) time.Duration {
	return max(0, min(p.end, o.end)-max(p.begin, o.begin))
}

func (p period) has(at time.Duration) bool { return p.begin <= at && at < p.end }

// carried iterates over the periods in which a link carried each passage. On a link without a rate they are empty.
//
// The simulator has one event for a message on a downlink, at its last segment, and fits the earlier segments into the times in
// which the downlink was idle, the latest first. The same is done here. Otherwise messages would overlap, and a downlink would
// seem to exceed its rate.
func (r *Recorder) carried(l Link) iter.Seq2[*passage, period] {
	return func(yield func(*passage, period) bool) {
		var idle []period
		var free time.Duration
		for p := range r.host(l.Host).links[l.Direction].passages.all() {
			if l.Direction == Up || p.occupied == 0 {
				if !yield(p, period{p.end - p.occupied, p.end}) {
					return
				}
				continue
			}
			if p.end > free {
				idle = append(idle, period{free, p.end})
				free = p.end
			}
			for needed := p.occupied; needed > 0; {
				part := period{p.end - needed, p.end} // only a bursty downlink lacks the idle time
				if len(idle) > 0 {
					last := &idle[len(idle)-1]
					part = period{max(last.begin, last.end-needed), last.end}
					last.end = part.begin
					if last.length() == 0 {
						idle = idle[:len(idle)-1]
					}
				}
				needed -= part.length()
				if !yield(p, part) {
					return
				}
			}
		}
	}
}

// shareIn returns the share of a passage's bytes that one of its periods carried within an interval.
func (p *passage) shareIn(part, interval period) float64 {
	switch {
	case p.occupied > 0:
		return float64(part.overlap(interval)) / float64(p.occupied)
	case interval.has(p.end):
		return 1
	}
	return 0
}

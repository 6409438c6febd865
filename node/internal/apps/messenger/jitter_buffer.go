package messenger

import (
	"cmp"
	"slices"
	"time"
)

// Parameters of the jitter buffer. A frame's transit is its arrival less its timestamp.
const (
	playoutMargin  = 80 * time.Millisecond  // a frame's target is this long after the arrival of one with the peak transit
	maxSpread      = 300 * time.Millisecond // the peak transit counts only up to this much above the least
	driftTolerance = 30 * time.Millisecond  // a frame follows its predecessor without a gap, if that is this near its target
	maxBacklog     = 200 * time.Millisecond // a frame is never played longer than this after its target

	transitWindow = 250 // frames; the least and the peak are those of this window and the one before
	framesPerSkip = 5   // at most one of these is skipped to shorten the delay
	maxWaiting    = windowFrames
)

// Reasons for which a frame that has arrived is not played.
const (
	late    = "late"    // its turn has passed
	skipped = "skipped" // it would keep the delay longer than the network needs
)

// voiceFrame is a frame that has arrived. Times are on this node's monotonic clock.
type voiceFrame struct {
	seq, sent uint32
	audio     []byte
	arrived   time.Duration
	target    time.Duration // when it should be played, going by the frames before it

	// Once it has left the buffer, it has one of these.
	turn    time.Duration // when it is to be played
	dropped string
}

// jitterBuffer puts one stream's frames in order and gives each the time at which it is to be played. It releases a frame as
// soon as no earlier one can still make its turn, so the client's own delays are covered by the same margin.
type jitterBuffer struct {
	transits transitRange
	waiting  []voiceFrame // by sequence number, each above last

	started   bool          // a frame has been released
	last      uint32        // its sequence number
	busyUntil time.Duration // the end of the last frame that was played
	sinceSkip int           // frames played
}

// add takes a frame that has not arrived before, and returns those that leave the buffer.
func (b *jitterBuffer) add(f voiceFrame) []voiceFrame {
	f.target = f.arrived + b.transits.add(uint32(f.arrived.Microseconds())-f.sent) + playoutMargin
	if b.started && f.seq <= b.last {
		f.dropped = late
		return append(b.release(f.arrived), f)
	}
	i, _ := slices.BinarySearchFunc(b.waiting, f.seq, func(w voiceFrame, seq uint32) int { return cmp.Compare(w.seq, seq) })
	b.waiting = slices.Insert(b.waiting, i, f)
	return b.release(f.arrived)
}

// release returns the frames that leave the buffer by now.
func (b *jitterBuffer) release(now time.Duration) (left []voiceFrame) {
	for len(b.waiting) > 0 {
		f := b.waiting[0]
		follows := b.started && f.seq == b.last+1
		if !follows && now < b.due() && len(b.waiting) <= maxWaiting {
			break
		}
		turn := b.turnOf(f)
		if turn < now {
			turn = max(f.target, b.busyUntil)
		}
		behind := turn - f.target
		switch {
		case turn < now:
			f.dropped = late
		case behind > maxBacklog || behind > driftTolerance && b.sinceSkip >= framesPerSkip-1:
			f.dropped = skipped
			b.sinceSkip = 0
		default:
			f.turn = turn
			b.busyUntil = turn + frameInterval
			b.sinceSkip++
		}
		b.waiting = b.waiting[1:]
		b.started = true
		b.last = f.seq
		left = append(left, f)
	}
	return left
}

// due returns when the first waiting frame stops waiting for earlier ones: at the turn of its predecessor.
func (b *jitterBuffer) due() time.Duration { return b.turnOf(b.waiting[0]) - frameInterval }

// turnOf returns when a frame would be played if it were released next.
func (b *jitterBuffer) turnOf(f voiceFrame) time.Duration {
	seamless := b.busyUntil + time.Duration(f.seq-b.last-1)*frameInterval
	if b.started && (seamless-f.target).Abs() <= driftTolerance {
		return seamless
	}
	return max(f.target, b.busyUntil)
}

// transitRange follows the least and the peak transit of a stream's recent frames. Only differences between transits have a
// meaning, since the two clocks are unrelated.
type transitRange struct {
	frames          int
	origin          uint32           // the first transit, in microseconds that wrap around
	least, greatest [2]time.Duration // of the current window and of the one before, relative to origin
}

// add records a frame's transit, and returns how much sooner it arrived than the earlier frames make one expect at the latest.
func (t *transitRange) add(micros uint32) (early time.Duration) {
	if t.frames == 0 {
		t.origin = micros
	}
	transit := time.Duration(int32(micros-t.origin)) * time.Microsecond
	least := min(t.least[0], t.least[1], transit)
	peak := min(max(t.greatest[0], t.greatest[1]), least+maxSpread)
	if t.frames%transitWindow == 0 {
		t.least = [2]time.Duration{transit, t.least[0]}
		t.greatest = [2]time.Duration{transit, t.greatest[0]}
	}
	t.frames++
	t.least[0] = min(t.least[0], transit)
	t.greatest[0] = max(t.greatest[0], transit)
	return peak - transit
}

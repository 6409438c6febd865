package messenger

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"testing"
	"time"
)

const ms = time.Millisecond

// playThrough sends frames at their rate through a buffer, each with its own delay, and returns what leaves it. A frame with
// a negative delay is lost. The speaker's clock wraps around after a second.
func playThrough(frames int, delay func(seq int) time.Duration) (left []voiceFrame) {
	var arrivals []voiceFrame
	for seq := range frames {
		sent := time.Duration(seq) * frameInterval
		if delay(seq) >= 0 {
			timestamp := math.MaxUint32 - 1_000_000 + uint32(sent.Microseconds())
			arrivals = append(arrivals, voiceFrame{seq: uint32(seq), sent: timestamp, arrived: time.Hour + sent + delay(seq)})
		}
	}
	slices.SortStableFunc(arrivals, func(a, b voiceFrame) int { return cmp.Compare(a.arrived, b.arrived) })
	var b jitterBuffer
	for _, f := range arrivals {
		for len(b.waiting) > 0 && b.due() <= f.arrived {
			left = append(left, b.release(b.due())...)
		}
		left = append(left, b.add(f)...)
	}
	for len(b.waiting) > 0 {
		left = append(left, b.release(b.due())...)
	}
	return left
}

func TestJitterBuffer(t *testing.T) {
	between := func(from, to int, inside, outside time.Duration) func(int) time.Duration {
		return func(seq int) time.Duration {
			if from <= seq && seq < to {
				return inside
			}
			return outside
		}
	}
	type outcome struct {
		played, late, skipped int
		gaps                  int           // between frames that were played
		lastDelay             time.Duration // from sending to playing
	}
	for _, c := range []struct {
		name  string
		delay func(seq int) time.Duration
		want  outcome
	}{
		{"a steady link", between(0, 0, 0, 50*ms), outcome{played: 1000, lastDelay: 130 * ms}},
		{"every second frame overtakes", func(seq int) time.Duration { return time.Duration(75-25*(seq%2)) * ms }, outcome{played: 1000, lastDelay: 130 * ms}},
		{"three frames are lost", between(100, 103, -1, 50*ms), outcome{played: 997, gaps: 1, lastDelay: 130 * ms}},
		{"the delay rises for good", between(100, 1000, 250*ms, 50*ms), outcome{played: 999, late: 1, gaps: 1, lastDelay: 330 * ms}},
		{"the delay falls for good", between(0, 100, 250*ms, 50*ms), outcome{played: 991, skipped: 9, lastDelay: 150 * ms}},
		{"one frame is a second late", between(100, 101, time.Second, 50*ms), outcome{played: 985, late: 1, skipped: 14, gaps: 2, lastDelay: 150 * ms}},
	} {
		var got outcome
		var busyUntil time.Duration
		for _, f := range playThrough(1000, c.delay) {
			switch f.dropped {
			case late:
				got.late++
			case skipped:
				got.skipped++
			default:
				if got.played > 0 && f.turn != busyUntil {
					got.gaps++
				}
				got.played++
				got.lastDelay = f.turn - time.Hour - time.Duration(f.seq)*frameInterval
				busyUntil = f.turn + frameInterval
			}
		}
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}

// FuzzJitterBuffer gives the buffer any sequence numbers and timestamps, as a Byzantine participant may.
func FuzzJitterBuffer(f *testing.F) {
	f.Add([]byte("\x01\x00\x00\x00\x00\x00\x00\x00\x14\xff\xff\xff\xff\x00\x00\x00\x80\x00\x02\x00\x00\x00\xff\xff\xff\x7f\x01"))
	f.Fuzz(func(t *testing.T, data []byte) {
		var b jitterBuffer
		var r reception
		var now, busyUntil time.Duration
		for ; len(data) >= 9; data = data[9:] {
			now += time.Duration(data[8]) * ms
			frame := voiceFrame{seq: binary.LittleEndian.Uint32(data), sent: binary.LittleEndian.Uint32(data[4:]), arrived: now}
			if !r.add(frame.seq, frame.sent, 0) {
				continue
			}
			for _, left := range b.add(frame) {
				if left.dropped != "" {
					continue
				}
				if left.turn < max(now, busyUntil) || left.turn > left.arrived+maxSpread+playoutMargin+maxBacklog {
					t.Fatalf("at %v, frame %+v follows one that ends at %v", now, left, busyUntil)
				}
				busyUntil = left.turn + frameInterval
			}
			if len(b.waiting) > maxWaiting {
				t.Fatalf("%d frames wait", len(b.waiting))
			}
		}
	})
}

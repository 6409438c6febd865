package flow

import (
	"testing"
	"time"
)

// TestChunksYieldToACall: during a call a slow link queues little more than one chunk, and a fast one is still filled.
func TestChunksYieldToACall(t *testing.T) {
	for _, rate := range []int64{60_000, 125_000, 2_500_000} {
		l := &line{rate: rate, roundTrip: 50 * time.Millisecond}
		l.SetCall(true)
		p := NewPath(&l.Access, 1)
		l.send(p, 0)
		l.answerNext()
		var queue time.Duration
		chunks := int64(0)
		for l.now < 20*time.Second {
			for p.Allows(Chunks, l.now) && len(l.due) < 100 {
				l.free = max(l.free, l.now) + transferTime(chunk, rate)
				l.due = append(l.due, dueAnswer{p, l.free + l.roundTrip})
				p.Send(Key{Kind: Block}, chunk, l.now)
			}
			if l.now > 10*time.Second {
				queue = max(queue, l.free-l.now-transferTime(chunk, rate))
			}
			l.now, l.due = l.due[0].at, l.due[1:]
			p.Answer(Key{Kind: Block}, l.now)
			chunks++
		}
		if used := 100 * chunks * chunk / (20 * rate); queue > callQueue+l.roundTrip || used < 70 {
			t.Errorf("%d B/s (want a short queue and 70 %% of the rate, got %v beyond one chunk and %d %%)", rate, queue, used)
		}
	}
}

// TestDeadPeerLeavesRoomForChunks: a chunk that is never confirmed holds the call's window only until it is overdue.
func TestDeadPeerLeavesRoomForChunks(t *testing.T) {
	var a Access
	a.SetCall(true)
	dead, other := NewPath(&a, 1), NewPath(&a, 2)
	dead.Send(Key{Kind: Block}, chunk, 0)
	if early, late := other.Allows(Chunks, time.Second), other.Allows(Chunks, base); early || !late {
		t.Errorf("room before and after the timeout (want false and true, got %v and %v)", early, late)
	}
}

// TestCaretsPauseForAQueue: carets stop while a probe is late. They pause after it only if no retransmission explains that.
func TestCaretsPauseForAQueue(t *testing.T) {
	const prompt, late = 50 * time.Millisecond, 450 * time.Millisecond
	for name, c := range map[string]struct {
		delays []time.Duration
		pauses bool
	}{
		"one retransmission": {[]time.Duration{prompt, late}, false},
		"a standing queue":   {[]time.Duration{prompt, late, late}, true},
		"one long wait":      {[]time.Duration{prompt, 2 * time.Second}, true},
	} {
		p, now := NewPath(&Access{}, 1), time.Second
		for _, delay := range c.delays {
			p.Send(Key{Kind: Probe}, 0, now)
			now += delay
			if got, want := p.Allows(Carets, now), delay == prompt; got != want {
				t.Errorf("%s: room while a probe has waited for %v (want %v, got %v)", name, delay, want, got)
			}
			p.Answer(Key{Kind: Probe}, now)
		}
		if pauses := !p.Allows(Carets, now+time.Second); pauses != c.pauses || !p.Allows(Carets, now+10*time.Second) {
			t.Errorf("%s: a pause that ends within 10 s (want %v, got a pause: %v)", name, c.pauses, pauses)
		}
	}
}

// TestPollsTakeTurns: a connection carries one poll in a period, or the least number that reaches each space within the longest pause.
func TestPollsTakeTurns(t *testing.T) {
	const longest = 20
	for _, spaces := range []int{1, 3, 20, 50} {
		last := make([]int, spaces)
		for period := 1; period < 5*longest; period++ {
			polls := 0
			for i := range last {
				if IsPollDue(i, spaces, longest, last[i], period) {
					last[i] = period
					polls++
				}
				if waited := period - last[i]; waited >= min(spaces, longest) {
					t.Fatalf("space %d of %d has waited for %d periods", i, spaces, waited)
				}
			}
			if most := (spaces + longest - 1) / longest; polls > most {
				t.Fatalf("polls of %d spaces in period %d (want at most %d, got %d)", spaces, period, most, polls)
			}
		}
	}
}

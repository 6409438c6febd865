package flow

import (
	"testing"
	"time"
)

// pushAll pushes on the paths in turn while the shared window has room, and returns the longest queue in the second half.
func (l *line) pushAll(paths []*Path, frame int, length time.Duration) (used float64, first, later time.Duration) {
	frames := 0
	for l.now < length {
		for ; l.SharedRoom() > 0; frames++ {
			p := paths[frames%len(paths)]
			l.free = max(l.free, l.now) + transferTime(frame, l.rate)
			if p.Push(frame, l.now) || l.SharedRoom() <= 0 {
				l.send(p, 0)
			}
		}
		first = max(first, l.free-l.now)
		if l.now > length/2 {
			later = max(later, l.free-l.now)
		}
		l.answerNext()
	}
	return float64(transferTime(frames*frame, l.rate)) / float64(l.free), first, later
}

func TestPushesOnAllPathsShareAWindow(t *testing.T) {
	for _, rate := range []int64{8_000, 125_000, 1_000_000} {
		l := &line{rate: rate, roundTrip: 200 * time.Millisecond, now: time.Second}
		used, first, later := l.pushAll(l.paths(12), 1<<10, time.Minute)
		if used < 0.9 || first > 5*time.Second || later > 2*time.Second {
			t.Errorf("%d B/s: used %.2f of the rate, with a queue of %v at first and %v later", rate, used, first, later)
		}
	}
}

func TestSharedWindowBlocksOnlyOnceAnAnswerIsOverdue(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 200 * time.Millisecond, now: time.Second}
	paths := l.paths(2)
	paths[0].Push(2*initialWindow, l.now)
	paths[0].Send(Key{}, 0, l.now)
	if l.IsBlocked(l.now+promptDelay/2) || !l.IsBlocked(l.now+time.Second) {
		t.Fatal("a full window does not block from the time at which its answer is overdue")
	}
	paths[1].Send(Key{}, 0, l.now+time.Second)
	if paths[1].Answer(Key{}, l.now+2*time.Second); l.IsBlocked(l.now + 2*time.Second) {
		t.Error("a dead peer blocks the window, although another has answered since")
	}
}

func TestOverdueProbesShowAQueueUnlessNothingIsHeard(t *testing.T) {
	for _, isOutage := range []bool{false, true} {
		l := &line{now: time.Second}
		var probes []Request
		for _, p := range l.paths(3) {
			probes = append(probes, p.Send(Key{}, 0, l.now))
		}
		for ; l.now <= 6*time.Second; l.now += time.Second {
			for i := range probes {
				if !isOutage || l.now == 6*time.Second {
					l.Hear(&probes[i], l.now)
				}
			}
		}
		if l.HasLongQueue(l.now) == isOutage {
			t.Errorf("outage %v: long queue %v", isOutage, isOutage)
		}
	}
}

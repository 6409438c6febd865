package flow

import (
	"testing"
	"time"
)

// TestPushRoomFillsALinkWithAShortQueue pushes while there is room, and probes as the broadcast does.
func TestPushRoomFillsALinkWithAShortQueue(t *testing.T) {
	const frame = 1 << 10
	for _, rate := range []int64{8_000, 125_000, 1_000_000} {
		l := &line{rate: rate, roundTrip: 200 * time.Millisecond, now: time.Second}
		p, frames, queue := l.paths(1)[0], 0, time.Duration(0)
		for l.now < time.Minute {
			for ; p.PushBytes(l.now) > 0; frames++ {
				l.free = max(l.free, l.now) + transferTime(frame, l.rate)
				if p.Push(frame, l.now) || p.PushBytes(l.now) <= 0 {
					l.send(p, 0)
				}
			}
			queue = max(queue, l.free-l.now)
			l.answerNext()
		}
		if used := float64(transferTime(frames*frame, l.rate)) / float64(l.free); used < 0.9 || queue > 5*time.Second {
			t.Errorf("%d B/s: used %.2f of the rate, with a queue of %v", rate, used, queue)
		}
	}
}

func TestSmallPushesOnManyPathsAreProbed(t *testing.T) {
	l := &line{now: time.Second}
	pushed := 0
	for _, p := range l.paths(100) {
		pushed += smallBytes
		if p.Push(smallBytes, l.now) {
			break
		}
	}
	if pushed != initialWindow/2 {
		t.Errorf("a probe is due after %d bytes, want %d", pushed, initialWindow/2)
	}
}

func TestWritesOfALeafShareAWindow(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 200 * time.Millisecond, now: time.Second}
	l.SetMode(Suspect)
	paths := l.paths(2)
	for _, p := range paths {
		if !l.Allows(BacklogWrites, l.now) {
			t.Fatal("no room before the window is full")
		}
		l.send(p, initialWindow/4)
	}
	if l.Allows(BacklogWrites, l.now) {
		t.Error("room although two paths have filled the window")
	}
	l.answerNext()
	if !l.Allows(BacklogWrites, l.now) {
		t.Error("no room after an answer")
	}
}

func TestDeadConnectionDoesNotHoldWritesToBeacons(t *testing.T) {
	for _, c := range []struct {
		name         string
		after, delay time.Duration // of a request on another path
		bytes        int
		hasRoom      bool
	}{
		{"a small request along with its own", 0, 200 * time.Millisecond, smallBytes, false},
		{"a small request that has met a queue", 3 * time.Second, time.Second, smallBytes, false},
		{"a small request on an empty link", 3 * time.Second, 200 * time.Millisecond, smallBytes, true},
		{"a whole window", time.Second, 2 * time.Second, 2 * SlowWindow, true},
	} {
		a, start := &Access{mode: Leaf}, time.Second
		dead, live := NewPath(a, 1), NewPath(a, 2)
		dead.Send(Key{}, smallBytes, start)
		dead.Send(Key{}, 2*SlowWindow, start)
		live.Send(Key{}, c.bytes, start+c.after)
		live.Answer(Key{}, start+c.after+c.delay)
		now := start + 4*time.Second
		if got := a.Allows(Rounds, now); got != c.hasRoom {
			t.Errorf("room after %s has overtaken the silent path (want %v, got %v)", c.name, c.hasRoom, got)
		}
		if live.Send(Key{}, maxWindow, now); a.Allows(Rounds, now) {
			t.Errorf("%s: room although the other path has filled the window", c.name)
		}
	}
}

// A stream of 22 kB/s passes the window of a new path within a second, but a round trip carries only a quarter of it.
// With several paths, the probes that their shared window needs do not reach each of them in time.
func TestSteadyPushesNeverWaitOnAFastLink(t *testing.T) {
	const frame, interval, roundTrip = 440, 20 * time.Millisecond, 200 * time.Millisecond
	l := &line{now: time.Second}
	paths, probes := l.paths(24), 0
	answers := map[time.Duration][]*Path{}
	for now := time.Second; now < 4*time.Second; now += interval {
		for _, p := range answers[now] {
			p.Answer(Key{}, now)
		}
		for i, p := range paths {
			if p.PushBytes(now) <= 0 {
				t.Fatalf("path %d has no room at %v", i, now)
			}
			if p.Push(frame, now) || now == time.Second { // the first stands for any recent request
				p.Send(Key{}, 0, now)
				answers[now+roundTrip] = append(answers[now+roundTrip], p)
				probes++
			}
		}
	}
	if probes > 6*len(paths) {
		t.Errorf("%d probes on %d paths in 3 s", probes, len(paths))
	}
}

func TestOnlyBytesOutrunALink(t *testing.T) {
	l := &line{rate: 10_000_000, roundTrip: 100 * time.Millisecond, now: time.Second}
	l.SetMode(Leaf)
	if l.AddUnstored(SlowWindow / 2); l.isOutrun(l.now) {
		t.Error("writes that fit the slowest link's window count as a backlog")
	}
	if l.AddUnstored(4 * SlowWindow); !l.isOutrun(l.now) {
		t.Error("several windows of writes are no backlog for a link that has shown no rate")
	}
	l.send(l.paths(1)[0], SlowWindow)
	if l.answerNext(); l.isOutrun(l.now) {
		t.Error("they still are after the link has shown that it carries them within a second")
	}
}

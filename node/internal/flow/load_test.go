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
			for ; p.RoomForPushes(l.now) > 0; frames++ {
				l.free = max(l.free, l.now) + transferTime(frame, l.rate)
				if p.Push(frame, l.now) || p.RoomForPushes(l.now) <= 0 {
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
	paths := l.paths(2)
	for _, p := range paths {
		if !l.HasRoomForBacklog(true, l.now) {
			t.Fatal("no room before the window is full")
		}
		l.send(p, initialWindow/4)
	}
	if l.HasRoomForBacklog(true, l.now) {
		t.Error("room although two paths have filled the window")
	}
	l.answerNext()
	if !l.HasRoomForBacklog(true, l.now) {
		t.Error("no room after an answer")
	}
}

package flow

import (
	"testing"
	"time"
)

// windowAfterBurst sends ten small packs at once on a long path, and returns its window when all have been answered.
func windowAfterBurst(rate int64) int {
	const pack = 1200
	l := &line{rate: rate, roundTrip: 500 * time.Millisecond}
	p := l.paths(1)[0]
	l.send(p, 10)
	l.answerNext()
	key, sentAt := Key{Kind: Pack}, l.now
	for range 10 {
		p.Send(key, pack, sentAt)
	}
	for i := range 10 {
		p.Answer(key, sentAt+l.roundTrip+transferTime((i+1)*pack, rate))
	}
	return p.window
}

func TestOneBurstShowsTheRateOfAPath(t *testing.T) {
	if window := windowAfterBurst(2_500_000); window < 144<<10 {
		t.Errorf("a fast path has a window of %d B after one burst", window)
	}
	for _, rate := range []int64{8_000, 16_000, 32_000, 64_000} {
		if window := windowAfterBurst(rate); int64(window) > 2*rate {
			t.Errorf("a path of %d B/s has a window of %d B after one burst", rate, window)
		}
	}
}
